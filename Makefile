# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.NOTPARALLEL:

COMMA := ,
PYTHON_VERSION := $(file <.python-version)
PYTHON ?= $(or $(shell command -v python$(PYTHON_VERSION)),python3)
# Labs with different names are isolated: `make test` uses the lab "test", the demo "demo", and you "main".
DEMO_LAB := $(or $(LAB_NAME),demo)
TEST_LAB := $(or $(LAB_NAME),test)
BENCH_LAB := $(or $(LAB_NAME),bench)
SOAK_LAB := $(or $(LAB_NAME),soak)
LAB_NAME ?= main
NODES ?= 3
NICS ?= 2
LABS ?= 2
# The processes of the unit tests: one for each core, up to 8. With 0, pytest runs the tests itself.
WORKERS ?= auto
SCENARIO ?= default
SCENARIOS := $(patsubst molecule/%/molecule.yml,%,$(wildcard molecule/*/molecule.yml))
LAB := $(PYTHON) tests/lab/lab --name $(LAB_NAME)

# The names of the stamp files contain a hash of the Python version and the requirements. If it changes, .venv is recreated.
fingerprint = $(shell { $(PYTHON) -V; cat $(1); } 2>&1 | sha256sum | cut -c1-16)
CONTROLLER := .venv/controller-$(call fingerprint,requirements/uv.txt requirements/controller.txt)
DEVELOPMENT := .venv/development-$(call fingerprint,requirements/uv.txt requirements/controller.txt requirements/development.txt)
LINK := .build/collections/ansible_collections/meshwork/swarm
RESULTS := .build/results
PEER := .build/bench/peer
DOCS := .build/docs/venv
DOCS_TOOLS := $(DOCS)/installed-$(call fingerprint,requirements/docs.txt)
RELEASE := .build/release/venv
RELEASE_TOOLS := $(RELEASE)/installed-$(call fingerprint,requirements/release.txt)
MOLECULE_STATE = $(CURDIR)/.build/molecule/$(LAB_NAME)
IN_PARALLEL := --numprocesses $(WORKERS) --maxprocesses 8

export LAB_NAME
# Some containers and CI runners set it. Then each start of Ansible compiles Ansible, which takes a third of its time.
export PYTHONDONTWRITEBYTECODE :=
export PATH := $(CURDIR)/.venv/bin:$(PATH)
export ANSIBLE_CONFIG := $(CURDIR)/ansible.cfg
# Each lab has its own SSH control sockets, since different labs use the same addresses.
export ANSIBLE_SSH_CONTROL_PATH_DIR = $(HOME)/.ansible/cp/$(LAB_NAME)

DAILY := demo test lint unit format generate lab-up lab-down check
describe = for target in $(1); do printf '  make %-16s %s\n' $$target "$$(sed -n "s/^$$target:.*\#\# //p" Makefile)"; done

.PHONY: help
help: ## show this list
	@echo "For daily work:"
	@$(call describe,$(DAILY))
	@echo "Others:"
	@$(call describe,$(filter-out $(DAILY),$(shell sed -n 's/^\([a-z-]*\):.*## .*/\1/p' Makefile)))

# --- requirements of the other targets ---------------------------------------------------------------

.PHONY: python
python:
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < ($(subst .,$(COMMA),$(PYTHON_VERSION))))' 2>/dev/null || { \
	    echo "This project needs Python $(PYTHON_VERSION) or newer, but $(PYTHON) is $$($(PYTHON) -V 2>/dev/null || echo missing)." \
	        "Install it, for example with 'uv python install $(PYTHON_VERSION)', or name it: make PYTHON=/path/to/python$(PYTHON_VERSION)" >&2; exit 2; }

.PHONY: system
system: python ## install missing Debian packages of requirements/debian.txt
	@tests/bin/debian-packages.sh

.PHONY: venv
venv: $(if $(CONTROLLER_ONLY),$(CONTROLLER),$(DEVELOPMENT)) $(LINK) ## create the virtual environment .venv; with CONTROLLER_ONLY=1, only for the playbooks

# uv needs a tenth of the CPU time of pip, but does not read the configuration of pip. If it fails, use pip.
install = .venv/bin/uv pip install --quiet --python .venv/bin/python -r $(1) || \
    .venv/bin/python -m pip install -qq --disable-pip-version-check -r $(1)

$(CONTROLLER): | python
	@echo "Creating .venv with $$($(PYTHON) -V)"
	@rm -rf .venv
	@$(PYTHON) -m venv .venv
	@.venv/bin/python -m pip install -qq --disable-pip-version-check -r requirements/uv.txt
	@$(call install,requirements/controller.txt)
	@touch $@

$(DEVELOPMENT): $(CONTROLLER)
	@echo "Adding the tools of requirements/development.txt to .venv"
	@$(call install,requirements/development.txt)
	@touch $@

.PHONY: lock
lock: $(CONTROLLER) ## update the pinned versions in requirements/*.txt
	@cd requirements && for set in uv development controller docs release; do \
	    ../.venv/bin/uv pip compile --quiet --upgrade --universal --fork-strategy fewest --python-version $(PYTHON_VERSION) --generate-hashes \
	        --custom-compile-command "make lock" $$([[ $$set != controller && $$set != docs ]] || echo --constraints development.txt) \
	        $$set.in --output-file $$set.txt; \
	done

$(LINK):
	@mkdir -p $(dir $@)
	@ln -sfn ../../../.. $@

# --- without a lab -----------------------------------------------------------------------------

.PHONY: lint
lint: venv ## run all linters, and check the changelog and the documentation; with QUICK=1, only ruff and mypy
	@$(if $(QUICK),,hash git shellcheck 2>/dev/null || tests/bin/debian-packages.sh git shellcheck)
	@tests/bin/lint.sh $(if $(QUICK),--quick)

.PHONY: format
format: venv ## fix style, imports and old syntax with ruff
	@ruff check --fix-only --quiet .
	@ruff format --quiet .

.PHONY: generate
generate: venv ## write all generated files again; read the differences before you commit them
	@python tests/bin/variable_tables.py
	@python tests/bin/module_pages.py
	@pytest -q --write-plans tests/unit/site/model/test_schema.py::test_the_schema_is_up_to_date \
	    tests/unit/plans/test_cases.py tests/unit/operations/swarm/test_compare_hosts.py

.PHONY: unit
unit: venv ## run the pure and the simulated tests; with SLOW=1, the tests of playbooks, the complete sweeps, and those with real programs
ifdef SLOW
	@hash restic haproxy psql mariadb 2>/dev/null || tests/bin/debian-packages.sh restic haproxy postgresql mariadb-server-core mariadb-client
	@pytest $(IN_PARALLEL) --dist worksteal tests/unit -m "slow or (playbook and not daily)" --junitxml=$(RESULTS)/unit-playbooks.xml
else
	@hash restic 2>/dev/null || tests/bin/debian-packages.sh restic
	@# Includes the contract tests with a simulated Engine. `make test-release` also runs them with a real one.
	@# The tests of such a file share one Engine, so each file stays in one process. The slow files come first, so that no core idles at the end.
	@pytest $(IN_PARALLEL) --dist loadfile --no-loadscope-reorder tests/plays tests/integration/contract tests/unit \
	    -m "not lab and not slow and (daily or not playbook)" --junitxml=$(RESULTS)/unit.xml
endif

.PHONY: plays
plays: venv ## compare what the plays of tests/plays do with the last release; RECORD=1 records a new release in HEAD, or only PLAYS
	@hash nft iptables-nft ipset restic 2>/dev/null || tests/bin/debian-packages.sh nftables iptables ipset restic
ifdef RECORD
	@PYTHONPATH=tests:.build/collections python -m plays.record $(if $(COMMIT),--commit $(COMMIT)) $(PLAYS)
else
	@pytest $(IN_PARALLEL) --dist worksteal tests/plays --junitxml=$(RESULTS)/plays.xml
endif

.PHONY: check
check: venv ## run what is too slow for test and needs no lab, or only PARTS, such as sanity, browser, properties or fuzz
	@hash git shellcheck chromium 2>/dev/null || tests/bin/debian-packages.sh git shellcheck chromium
	@.venv/bin/python tests/bin/suite.py check $(PARTS)

.PHONY: build
build: venv $(if $(IMPORT),$(RELEASE_TOOLS)) ## build the archive of the collection in .build/; IMPORT=1 tests it with the importer of Ansible Galaxy
	@ansible-galaxy collection build --force --output-path .build
ifdef IMPORT
	@# `make lint` runs ansible-lint.
	@printf '[galaxy-importer]\nRUN_ANSIBLE_LINT = False\n' >.build/release/importer.cfg
	@cd .build/release && PATH="$$PWD/venv/bin:$$PATH" GALAXY_IMPORTER_CONFIG=importer.cfg \
	    python -m galaxy_importer.main ../meshwork-swarm-$$(sed -n 's/^version: //p' ../../galaxy.yml).tar.gz
endif

$(DOCS_TOOLS): TOOLS := requirements/docs.txt
$(RELEASE_TOOLS): TOOLS := requirements/release.txt
$(DOCS_TOOLS) $(RELEASE_TOOLS): | $(CONTROLLER)
	@echo "Installing the tools of $(TOOLS) in $(@D)"
	@rm -rf $(@D)
	@$(PYTHON) -m venv $(@D)
	@.venv/bin/uv pip install --quiet --python $(@D)/bin/python -r $(TOOLS) || \
	    $(@D)/bin/python -m pip install -qq --disable-pip-version-check -r $(TOOLS)
	@touch $@

.PHONY: mutants
mutants: venv $(RELEASE_TOOLS) ## plant bugs in the planners and in the code for data, rollbacks, locks and checks for MINUTES (60), and list those that no test finds
	@$(RELEASE)/bin/python tests/bin/mutants.py --minutes $(or $(MINUTES),60) $(AREAS)

.PHONY: docs
docs: $(DOCS_TOOLS) ## render the manual and the reference of modules, roles and the inventory plugin in .build/docs/html
	@PATH="$(CURDIR)/$(DOCS)/bin:$$PATH" $(DOCS)/bin/python tests/bin/docs_site.py

# --- with the lab ------------------------------------------------------------------------------

.PHONY: lab-up
lab-up: system ## start the lab LAB_NAME (main) with NODES (3) nodes and NICS (2) network cards
	@$(LAB) up --nodes $(NODES) --nics $(NICS)

.PHONY: lab-down
lab-down: python ## stop and remove the lab LAB_NAME (main)
	@$(LAB) down

.PHONY: lab-kernel
lab-kernel: python ## build a faster kernel for new labs; takes about 9 minutes, once
	@tests/bin/debian-packages.sh make gcc libc6-dev flex bison bc xz-utils patch
	@$(LAB) kernel

.PHONY: fault-matrix
fault-matrix: venv lab-up ## inject FAULTS (all of tests/faults/faults.yml) on the lab LAB_NAME, and check the playbooks doctor and mend
	@.venv/bin/python tests/bin/fault_matrix.py $(FAULTS)

.PHONY: soak
soak: venv system ## run STEPS (10) random operations of SEED on an application with a database, on a new lab; FROM continues with a step
	@PYTHONPATH=tests:tests/integration LAB_NAME=$(SOAK_LAB) python -m soak $(if $(SEED),--seed $(SEED)) $(if $(STEPS),--steps '$(STEPS)') $(if $(FROM),--from $(FROM))
	@$(LAB) --name $(SOAK_LAB) down

# The integration tests use the cluster of the scenario default. The others need a new lab of their size.
KEEPS_LAB = $(filter default,$(SCENARIO))

.PHONY: molecule
molecule: venv system $(if $(KEEPS_LAB),lab-up) ## run molecule/SCENARIO (default) on the lab LAB_NAME; the other scenarios replace this lab, and remove it
	@test -f molecule/$(SCENARIO)/molecule.yml || { echo "There is no scenario $(SCENARIO). Use one of: $(SCENARIOS)" >&2; exit 2; }
	@$(if $(KEEPS_LAB),,$(LAB) down)
	@# The state of an earlier run of Molecule can differ from the current state of the lab.
	@rm -rf $(MOLECULE_STATE)/$(SCENARIO)
	@MOLECULE_EPHEMERAL_DIRECTORY=$(MOLECULE_STATE)/$(SCENARIO) PYTEST_ADDOPTS=--junitxml=$(CURDIR)/$(RESULTS)/molecule-$(SCENARIO).xml \
	    molecule --base-config .config/molecule/config.yml test --scenario-name $(SCENARIO) $(if $(KEEPS_LAB),--destroy never)

.PHONY: test
test: venv system ## run the tests of CI: ruff, mypy, unit, molecule and the story of a swarm's life
	@$(MAKE) --no-print-directory LAB_NAME=$(TEST_LAB) lab-down
	@LAB_NAME=$(TEST_LAB) REQUIRE_PROGRAMS=1 .venv/bin/python tests/bin/suite.py test $(PARTS)
	@$(MAKE) --no-print-directory LAB_NAME=$(TEST_LAB) lab-down

.PHONY: test-release
test-release: venv system lab-kernel ## run each test that needs a lab and has not passed with this code, or only PARTS, on LABS (2) labs
	@tests/bin/debian-packages.sh firewalld dbus-daemon iptables qemu-system-x86 qemu-utils
	@LAB_NAME=$(TEST_LAB) .venv/bin/python tests/bin/suite.py test-release --labs $(LABS) $(PARTS)

.PHONY: demo
demo: python ## create and test a swarm on three virtual machines; the lab keeps running
	@LAB_NAME=$(DEMO_LAB) $(PYTHON) tests/bin/demo.py

# Only its collections, so that both tools run with the Python and the ansible-core of .venv.
$(PEER)/installed: | $(CONTROLLER)
	@echo "Installing community.docker in $(PEER)"
	@rm -rf $(PEER)
	@.venv/bin/python -m pip install -qq --disable-pip-version-check --no-deps --no-compile --target $(PEER) ansible
	@touch $@

.PHONY: bench
bench: system $(CONTROLLER) $(LINK) $(PEER)/installed ## compare the playbook site with community.docker, and its controller with two pings
	@LAB_NAME=$(BENCH_LAB) .venv/bin/python tests/bin/bench.py

.PHONY: clean
clean: ## remove .venv and .build
	@rm -rf .venv .build
	@echo "The images of the lab are still there. To remove them: rm -r $${MESHWORK_LAB_CACHE:-/var/cache/meshwork-lab}"
