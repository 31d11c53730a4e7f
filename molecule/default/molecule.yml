# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Creates the cluster of inventories/lab on the lab LAB_NAME.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/lab
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/containers/inventory.yml
  env:
    LAB_NODES: "3"
  playbooks:
    prepare: leave.yml
    converge: ../../playbooks/site.yml
    cleanup: containers/cleanup.yml
scenario:
  test_sequence:
    - syntax
    - create
    - prepare
    - converge
    - idempotence
    - verify tests containers
    - cleanup
    - destroy
