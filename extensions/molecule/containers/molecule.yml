# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Tests a swarm on containers, one for each host in inventory/. See docs/start/test-your-roles.md of meshwork.swarm.
prerun: false
ansible:
  env:
    SWARM_TEST_IMAGE: ${SWARM_TEST_IMAGE:-debian:13}
    # Two runs at the same time on one Docker each need their own name and subnet.
    SWARM_TEST_NAME: ${SWARM_TEST_NAME:-molecule-swarm}
    SWARM_TEST_SUBNET: ${SWARM_TEST_SUBNET:-198.18.0.0/24}
  cfg:
    defaults:
      callback_result_format: yaml
      collections_path: ${MOLECULE_PROJECT_DIRECTORY}/collections:~/.ansible/collections:/usr/share/ansible/collections
      display_included_hosts: false
      display_skipped_hosts: false
      # for a project with a folder roles, for one that is a role, and for installed roles
      roles_path: ${MOLECULE_PROJECT_DIRECTORY}/roles:${MOLECULE_PROJECT_DIRECTORY}/..:~/.ansible/roles
      timeout: 60
    inventory:
      any_unparsed_is_failed: true
    ssh_connection:
      pipelining: true
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/hosts.yml
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/outside.yml
        - --extra-vars=@${MOLECULE_SCENARIO_DIRECTORY}/vars/overrides.yml
verifier:
  name: testinfra
scenario:
  create_sequence: [create]
  converge_sequence: [create, converge]
  destroy_sequence: [destroy]
  test_sequence: [destroy, create, converge, idempotence, verify, destroy]
