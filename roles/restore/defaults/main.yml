# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
restore_node: ""
restore_archive: ""
restore_checksum: ""
# the role live_manager chooses an address for a host that has only a name
restore_advertise_addr: >-
  {{ __live_manager_hosts.hosts.addresses[inventory_hostname] | default(swarm_address) | default(ansible_host) | default(inventory_hostname) }}
restore_data_path_addr: "{{ swarm_data_path_addr | default('') }}"
restore_listen_addr: "{{ swarm_listen_addr | default('') }}"
restore_replace: ""
restore_unlock_key: ""
restore_install: true
restore_packages: [python3-cryptography, python3-nacl]
restore_host_path: /root/.meshwork-swarm-restore.tar.gz
restore_wait_timeout: "{{ swarm_wait_timeout | default(180) }}"
