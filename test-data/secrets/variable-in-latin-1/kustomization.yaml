secretGenerator: [{ name: own, envs: [db.env] }]
