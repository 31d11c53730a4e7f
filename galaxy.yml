---
namespace: meshwork
name: swarm
version: 3.1.0
readme: README.md
authors:
  - The meshwork.swarm contributors
description: >-
  Docker Swarm clusters and their overlay networks, declared in an inventory, applied by one playbook and tested with real traffic
license_file: LICENSE
tags:
  - docker
  - swarm
  - overlay
  - networking
  - infrastructure
dependencies: {}
repository: https://git.example.org/meshwork-swarm  # a placeholder, since Galaxy demands an address
build_ignore:
  - .git
  - .github
  - .venv
  - .build
  - .cache
  - .ci
  - .mypy_cache
  - .ruff_cache
  - .pytest_cache
  - .hypothesis
  - tests
  - molecule
  - .config
  - Makefile
  - ansible.cfg
  - pyproject.toml
  - .python-version
  - requirements
  - inventories/lab/nodes.py
  - "*.tar.gz"
