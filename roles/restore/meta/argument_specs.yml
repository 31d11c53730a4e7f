# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Restore the state of a swarm on one host
    description:
      - Restores an archive of the role C(backup). The host becomes the only manager of the swarm, at its own address.
      - Run the playbook C(site) afterwards, which joins the other hosts.
    options:
      restore_node:
        description: The host that gets the state. Optional with C(--check).
        type: str
        default: ""
      restore_archive:
        description: The archive on the controller. Required.
        type: str
        default: ""
      restore_checksum:
        description: The SHA-256 checksum of the archive. By default from the file C(ARCHIVE.sha256).
        type: str
        default: ""
      restore_advertise_addr:
        description: The address or interface at which the other nodes reach the host. By default C(swarm_address), else C(ansible_host).
        type: str
      restore_data_path_addr:
        description: The address or interface for container traffic. If empty, the advertise address. By default C(swarm_data_path_addr).
        type: str
        default: ""
      restore_listen_addr:
        description: The address on which the manager listens. If empty, Docker chooses it. By default C(swarm_listen_addr).
        type: str
        default: ""
      restore_replace:
        description: If O(restore_node) already has the state of a swarm, repeat its name here to replace this state.
        type: str
        default: ""
      restore_unlock_key:
        description: The unlock key of the swarm. Required if the archive has autolock.
        type: str
        default: ""
      restore_install:
        description: Install O(restore_packages) if O(restore_unlock_key) is set.
        type: bool
        default: true
      restore_packages:
        description: The packages with the Python libraries that decrypt the state, for Debian and Ubuntu.
        type: list
        elements: str
        default: [python3-cryptography, python3-nacl]
      restore_host_path:
        description: The path of the archive on the host during the restore.
        type: str
        default: /root/.meshwork-swarm-restore.tar.gz
      restore_wait_timeout:
        description: How long each step can take, in seconds.
        type: int
        default: 180
