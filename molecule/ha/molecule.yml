# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Three managers and two workers in three zones. A manager is lost and replaced, all roles are swapped, and the majority is lost and recovered.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/lab
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/zones.yml
  env:
    LAB_NODES: "5"
    LAB_MANAGERS: "3"
  playbooks:
    converge: ../../playbooks/site.yml
    side_effect: lost.yml
verifier:
  env:
    LAB_MANAGERS: "3"
scenario:
  test_sequence:
    - syntax
    - create
    - converge
    - idempotence
    - verify ../default/tests
    - verify tests/built
    - side_effect lost.yml
    - verify tests/lost
    - side_effect swapped.yml
    - verify tests/swapped
    - side_effect recovered.yml
    - verify tests/recovered
    - destroy
