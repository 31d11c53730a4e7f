# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Creates the cluster of inventories/lab on the lab LAB_NAME.
driver:
  name: default
  options:
    managed: false
platforms: []
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/lab
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/containers/inventory.yml
  env:
    LAB_NAME: "${LAB_NAME:-main}"
  playbooks:
    create: create.yml
    converge: ../../playbooks/site.yml
    cleanup: containers/cleanup.yml
    destroy: destroy.yml
verifier:
  name: testinfra
  directory: tests
scenario:
  test_sequence:
    - syntax
    - create
    - converge
    - idempotence
    - verify tests containers
    - cleanup
    - destroy
