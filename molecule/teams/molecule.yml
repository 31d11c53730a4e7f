# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The example project, and the application roles of two more teams. The side effect swaps their publishing modes.
ansible:
  executor:
    args:
      ansible_playbook:
        # the lab replaces the addresses and the user of the example
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/own-project/inventory/hosts.yml
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/common/hosts
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory.yml
  env:
    ANSIBLE_VAULT_PASSWORD_FILE: ${MOLECULE_PROJECT_DIRECTORY}/examples/own-project/example-vault-password
    LAB_NODES: "2"
    LAB_NICS: "1"
scenario:
  test_sequence: [create, converge, idempotence, verify tests/built, side_effect, verify tests/swapped, destroy]
