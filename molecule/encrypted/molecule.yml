# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# firewalld, standalone containers on an encrypted network, and an ingress network with its own subnet.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/common/hosts
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory.yml
  env:
    LAB_NODES: "2"
    LAB_NICS: "1"
scenario:
  test_sequence: [create, converge, idempotence, verify, destroy]
