# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Extra variables of each run. They win over your inventory and your roles, and keep the test away from production.
# Add your own, such as the URL of a test database. isolate.yml has the values that depend on the host.
scenario_name: "{{ lookup('ansible.builtin.env', 'SWARM_TEST_NAME') }}"

# SSH reaches only containers. These names win over the shorter ones, such as ansible_user.
ansible_ssh_executable: ssh
ansible_ssh_args: -F {{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') | quote }}/ssh_config
ansible_ssh_common_args: ""
ansible_ssh_extra_args: ""
ansible_ssh_transfer_method: piped
ansible_ssh_user: root
ansible_ssh_password: ""
ansible_ssh_private_key_file: ""

# A container has one interface. isolate.yml sets ansible_host to its address.
swarm_address: "{{ ansible_host }}"
swarm_listen_addr: ""
swarm_data_path_addr: ""
cluster_advertise_addr: "{{ ansible_host }}"
cluster_listen_addr: ""
cluster_data_path_addr: ""
swarm_floating_addresses: []
edge_addresses: {}

# No backup, no restore, and no request to a URL.
swarm_backups: []
volume_backups_list: []
swarm_job_notifications: []
swarm_checks: []

# Only the real swarm has the containers of other tools, and the host with its images.
swarm_attachments: []
attachments_list: []
images_copy_from: localhost

# The containers lack the users of your hosts.
engine_users: []
