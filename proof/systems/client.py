"""Calls the functions of NAME.py for the recorder.

Usage: client.py NAME HOST...
Each line of the input is a JSON list: a function and its arguments. Each line of the output is its result or its error.
"""
import json
import os
import runpy
import signal
import sys

SECONDS = 12

# A file such as redis.py must not hide the library of the same name.
folder = sys.path.pop(0)
name, *hosts = sys.argv[1:]
functions = runpy.run_path(f"{folder}/{name}.py", {"HOSTS": hosts, "set_up": lambda: None})

for line in sys.stdin:
    function, *arguments = json.loads(line)

    # Each call has a process of its own, so that no call hangs, and none has the connections of an earlier one.
    if os.fork() == 0:
        signal.alarm(SECONDS)
        try:
            answer = {"Ok": functions[function](*arguments)}
        except Exception as error:
            answer = {"Err": f"{type(error).__name__}: {error}"}
        signal.alarm(0)
        print(json.dumps(answer), flush=True)
        os._exit(0)

    if os.wait()[1] != 0:
        print(json.dumps({"Err": f"no answer within {SECONDS} seconds"}), flush=True)
