# The one entry point. `make` alone lists what there is; each verb calls cargo or `cargo xtask`.

# Where Cargo builds; it may be moved by the variable that Cargo itself reads.
TARGET := $(or $(CARGO_TARGET_DIR),target)
GUEST := wasm32-wasip1
POLICIES := $(patsubst policies/%/Cargo.toml,%,$(wildcard policies/*/Cargo.toml))
GUESTS := $(addprefix --package quorate-,$(POLICIES))
MODULES := $(TARGET)/policies
CHECKER := $(TARGET)/quick/quorate
XTASK := $(TARGET)/quick/xtask
# The checker of a release is optimised as a whole. That takes about twice as long, so `cargo install` and `make build` leave it out.
LTO := CARGO_PROFILE_RELEASE_LTO=fat CARGO_PROFILE_RELEASE_CODEGEN_UNITS=1
ADMIT := $(TARGET)/quick/examples/admit
# The checker in the browser, and the page around it.
BROWSER := $(TARGET)/$(GUEST)/guest/quorate-browser.wasm
PAGE := crates/browser/page
DEMO := test-data/demo
BROKEN := test-data/ensembles/zookeeper-broken.yaml
# The tests that lack a program add their names to this file.
NOT_RUN := $(abspath $(TARGET))/not-run.txt
ACTIONLINT ?= actionlint
# With another choice of packages or features, Cargo would build some crates again. So all verbs but `build`, `bench` and `dist` use these.
CARGO_NATIVE = --profile quick --workspace --features quorate/wasm --locked
# The checker of `make run` runs no modules of others, so it needs no CEL. All that it depends on is the same as for CARGO_NATIVE.
CARGO_DEMO = $(filter-out --features quorate/wasm,$(CARGO_NATIVE))

# The chores, the template of a policy, and the data of tests.
UNPUBLISHED = --exclude xtask --exclude quorate-browser --exclude quorate-new-policy --exclude 'written-with-*'

# A workspace of its own, with a Kubernetes client.
PROOF = cargo run --quiet --locked --manifest-path proof/Cargo.toml

say = @printf '\n== %s\n' '$(1)'

# With CI=true, a step that lacks its program fails.
REQUIRE = $(if $(filter true,$(CI)),--require)
not_run = echo 'DID NOT RUN: $(1)'; $(if $(REQUIRE),exit 1,true)

# Runs the checker, which must find errors.
fails = @$(CHECKER) $(1); code=$$?; \
	if [ $$code -ne 1 ]; then echo "make run: expected errors and exit code 1, not $$code" >&2; exit 1; fi

.DEFAULT_GOAL := help
.PHONY: help run test lint build modules page reproducible bench e2e prove record chart fuzz mutants generate docs dist image push push-trial clean toolchain
.PHONY: xtask

help: ## list the verbs
	@sed -n 's/^\([a-z0-9-]*\):[^#]*## \(.*\)/  make \1\t\2/p' $(firstword $(MAKEFILE_LIST)) | expand -t 18

run: xtask ## send admission requests through three modules, then check and map a broken ZooKeeper
	$(call say,building three modules for $(GUEST); make modules builds all)
	@$(XTASK) modules odd-replicas anti-affinity disruption-budget
	$(call say,building a Wasm engine for the modules)
	cargo build $(CARGO_NATIVE) --example admit
	$(call say,three admission requests for the modules in $(MODULES))
	@$(ADMIT) \
		$(MODULES)/odd-replicas.wasm $(DEMO)/denied.yaml \
		$(MODULES)/anti-affinity.wasm $(DEMO)/mutated.yaml \
		$(MODULES)/disruption-budget.wasm $(DEMO)/accepted.yaml
	$(call say,building the checker; it has the same rules for files)
	@cargo build $(CARGO_DEMO) --bin quorate --quiet
	$(call say,quorate check $(BROKEN))
	$(call fails,check $(BROKEN))
	$(call say,quorate map $(BROKEN))
	@$(CHECKER) map $(BROKEN)
	$(call say,Now check your own manifests: $(CHECKER) check FILE...)
	@echo 'For an optimised checker on your PATH: cargo install --locked --path crates/quorate'

# TESTS="--test checker map::" runs a part: one test program, and in it the tests of one file.
test: modules ## all tests, native and Wasm
	$(call say,building and running the tests)
	@rm -f "$(NOT_RUN)"
	QUORATE_NOT_RUN="$(NOT_RUN)" cargo test $(CARGO_NATIVE) $(TESTS)
	@if [ -f "$(NOT_RUN)" ]; then sort "$(NOT_RUN)"; \
		echo "$$(grep -c . "$(NOT_RUN)") tests did not run, although Cargo counts them as passed. With CI=true, they fail."; fi

lint: modules ## formatting, clippy for both targets, documentation, generated files
	$(call say,formatting)
	cargo fmt --all --check
	$(call say,clippy for this machine)
	cargo clippy $(CARGO_NATIVE) --all-targets -- -D warnings
	$(call say,clippy for the guests)
	cargo clippy --profile guest --locked --target $(GUEST) $(GUESTS) -- -D warnings
	$(call say,clippy for the proof; the first time this takes some minutes)
	cargo fmt --manifest-path proof/Cargo.toml --check
	cargo clippy --locked --manifest-path proof/Cargo.toml --all-targets -- -D warnings
	$(call say,documentation)
	RUSTDOCFLAGS='-D warnings' cargo doc $(CARGO_NATIVE) --no-deps --lib
	$(call say,generated files)
	@$(XTASK) generate --check
	$(call say,the packages for Artifact Hub)
	@$(XTASK) artifacthub --lint
	$(call say,the crates for crates.io)
	@cargo package --offline --quiet --no-verify --allow-dirty --workspace $(UNPUBLISHED) && echo 'they can be published'
	$(call say,one version everywhere)
	@$(XTASK) versions
	$(call say,the workflows)
	@if command -v "$(ACTIONLINT)" >/dev/null; then "$(ACTIONLINT)" && echo 'nothing to say'; \
	else $(call not_run,actionlint is not found; set ACTIONLINT or put it on PATH); fi

build: modules ## the modules, in target/policies, and the optimised checker, target/release/quorate
	$(call say,building the checker)
	cargo build --release --workspace --locked --bin quorate

modules: toolchain xtask ## the modules alone
	$(call say,building the modules for $(GUEST))
	@$(XTASK) modules
	@$(XTASK) policies-yml

page: toolchain ## the checker as one HTML file for the browser, target/page/index.html (needs node and npm)
	@node -e 'process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)' 2>/dev/null && command -v npm >/dev/null \
	|| { echo 'make page: needs node 20 or newer with npm: https://nodejs.org' >&2; exit 1; }
	$(call say,building the checker for $(GUEST) and for this machine)
	cargo build --profile guest --locked --target $(GUEST) --package quorate-browser
	cargo build $(CARGO_NATIVE) --bin quorate
	$(call say,writing the page)
	@mkdir -p "$(TARGET)/page"
	npm ci --prefix $(PAGE) --ignore-scripts --no-audit --no-fund
	node $(PAGE)/build.js "$(BROWSER)" "$(TARGET)/page/index.html"
	$(call say,testing it)
	PROGRAM="$(abspath $(BROWSER))" QUORATE="$(abspath $(CHECKER))" node --test --test-reporter=spec $(PAGE)/test.js
	@echo "open $(TARGET)/page/index.html in a browser; $$(gzip -c "$(TARGET)/page/index.html" | wc -c) bytes compressed"

reproducible: modules ## build the modules again in another folder with another home of Cargo, and compare the bytes
	$(call say,building the modules once more from nothing)
	@$(XTASK) reproducible $(ARGS)

# KUBEWARDEN_MODULES is a folder with probes.wasm and user-group-psp.wasm of Kubewarden.
bench: build ## measure the checker that cargo install builds and the modules, as ratios from one run
	@$(XTASK) bench $(ARGS)
	@if [ -z "$(KUBEWARDEN_MODULES)" ]; then echo '| time of the modules | not measured: set KUBEWARDEN_MODULES | |'; \
	else cargo build $(CARGO_NATIVE) --quiet --example race && $(TARGET)/quick/examples/race $(MODULES) "$(KUBEWARDEN_MODULES)"; fi

# The programs of a control plane are in the folder QUORATE_CLUSTER_BIN, policy-server and kwctl are POLICY_SERVER and KWCTL, or all on PATH.
# ARGS="--part never" or ARGS="--only TEXT" tries a part.
e2e: modules ## run the modules in the real policy-server and kwctl, asked by a real control plane
	$(call say,building the proof: proof/)
	@$(PROOF) -- e2e $(ARGS)

# ARGS="drains" records one file; ARGS="--case TEXT" prints the cases whose names contain this.
record: toolchain ## record what a real Kubernetes control plane and real databases do, for make test (QUORATE_CLUSTER_BIN)
	$(call say,building the recorder: proof/)
	@$(PROOF) -- record $(ARGS)

prove: record

chart: xtask ## try the Helm chart with helm, where it is installed; ARGS="--require --kubeconfig FILE" tries it in a cluster
	@$(XTASK) chart $(sort $(REQUIRE) $(filter --require,$(ARGS))) $(filter-out --require,$(ARGS))
	$(call say,reading the result with the types of Kubewarden)
	QUORATE_RENDERED="$(abspath $(TARGET))/chart" cargo test --locked --manifest-path proof/Cargo.toml --test crd

# SECONDS=N: how long each target runs; TARGETS="read settings": only these; RUNS=0: only the files of test-data, without a search for more
# input. A failure leaves its input in target/fuzz.
SECONDS ?= 600
TARGETS ?= read settings validate kubectl fix config shell
FUZZ := $(abspath $(TARGET))/fuzz
# What cargo-fuzz sets, without a sanitizer: those need a nightly compiler.
INSTRUMENTS = -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
	-Cllvm-args=-sanitizer-coverage-pc-table -Ccodegen-units=1 --cfg fuzzing
# Without a search, optimising would take longer than running.
UNOPTIMISED = $(if $(filter 0,$(RUNS)),--config profile.release.opt-level=0 --config profile.release.debug=0)

fuzz: ## give arbitrary input to what reads the input of strangers (needs a C++ compiler, and go for one target)
	$(call say,building the fuzz targets: fuzz/)
	RUSTFLAGS="$(INSTRUMENTS)" cargo build --release $(UNOPTIMISED) --locked --manifest-path fuzz/Cargo.toml \
		--target "$$(rustc --print host-tuple)" --target-dir "$(FUZZ)"
	@if command -v go >/dev/null; then cd fuzz/kubectl && go build -o "$(FUZZ)/reader" .; fi
	@for target in $(TARGETS); do \
		if [ "$$target" = kubectl ] && [ ! -x "$(FUZZ)/reader" ]; then $(call not_run,the target kubectl needs go); continue; fi; \
		printf '\n== %s for %s seconds\n' "$$target" "$(SECONDS)"; \
		mkdir -p "$(FUZZ)/corpus/$$target"; \
		QUORATE_KUBECTL_READER="$(FUZZ)/reader" "$(FUZZ)/$$(rustc --print host-tuple)/release/$$target" \
			-max_total_time=$(SECONDS) $(if $(RUNS),-runs=$(RUNS)) -timeout=10 -max_len=8192 -print_final_stats=1 -verbosity=0 \
			-artifact_prefix="$(FUZZ)/$$target-" "$(FUZZ)/corpus/$$target" test-data/*/ || exit 1; \
	done

mutants: ## whether the cases notice each change of a rule (needs cargo-mutants)
	@cargo mutants --version >/dev/null || { echo 'cargo install --locked cargo-mutants' >&2; exit 1; }
	cargo mutants $(GUESTS)

generate: xtask ## write what is derived from other files
	@$(XTASK) generate
	$(call say,pages and reports that the tests compare)
	QUORATE_BLESS=1 cargo test $(CARGO_NATIVE) --quiet --test checker --test workload --test operators -- pages:: operators:: map:: catalogue:: models::

docs: xtask ## the documentation as a site with search, target/site/index.html (needs mdbook)
	@$(XTASK) site

dist: modules ## what a release has for this machine, in target/dist, and the container image; ARGS=--require fails if a part is absent
	$(call say,putting a release together; the checker may be built anew for it)
	@$(LTO) $(XTASK) dist $(ARGS)
	$(call say,the container image)
	@$(LTO) $(XTASK) image $(ARGS)

image: modules ## the container image of the checker, where podman, docker or buildah is (or CONTAINER names it)
	@$(LTO) $(XTASK) image $(ARGS)

push: ## build the policies and the chart, and push them: make push REGISTRY=HOST/PATH (needs kwctl, helm)
	@test -n "$(REGISTRY)" || { echo 'make push REGISTRY=HOST/PATH, such as ghcr.io/quorate/quorate' >&2; exit 2; }
	@$(MAKE) --no-print-directory modules
	@$(LTO) $(XTASK) dist --policies
	@$(XTASK) push "$(REGISTRY)" $(ARGS)

push-trial: dist ## try that with a registry on loopback (needs kwctl, helm, docker-registry)
	@$(XTASK) push-trial $(TRIAL_ARGS)

clean: ## remove what was built
	cargo clean
	cargo clean --manifest-path proof/Cargo.toml

# A fresh machine may have rustup without this compiler, or the compiler without this target.
toolchain:
	@rustc --version >/dev/null 2>&1 || rustup toolchain install --profile minimal --component clippy --component rustfmt \
		"$$(sed -n 's/^channel = "\(.*\)"/\1/p' rust-toolchain.toml)"
	@test -d "$$(rustc --print target-libdir --target $(GUEST))" || rustup target add $(GUEST)

xtask: toolchain
	$(call say,building the chores of this workspace: crates/xtask)
	cargo build $(CARGO_NATIVE) --bin xtask

