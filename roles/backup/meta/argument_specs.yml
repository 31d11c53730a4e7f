# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Back up the state of the swarm to the controller
    description:
      - Stops Docker on one manager, writes its swarm state to an archive, starts Docker again, and stores the archive in Ansible Vault.
      - Run the role for all hosts of the swarm.
    options:
      backup_folder:
        description:
          - The directory on the controller for the archives, created with mode 0700. Required in AWX.
          - By default C(swarm-backups) in the current directory.
        type: str
      backup_node:
        description: The manager to back up. By default a live manager without local data of services, if possible not the leader.
        type: str
        default: ""
      backup_allow_interruption:
        description: Continue even if the swarm loses its majority meanwhile, as it does with one or two managers.
        type: bool
        default: false
      backup_drain:
        description: Move the tasks of the manager to other nodes first. With V(false), they stop with Docker.
        type: bool
        default: true
      backup_encrypt:
        description:
          - Encrypt the archive with the vault password of the run.
          - V(false) accepts an archive with the secrets and the CA key in cleartext.
        type: bool
        default: true
      backup_host_path:
        description: The path of the archive on the host until the role has fetched it.
        type: str
        default: /root/.meshwork-swarm-backup.tar.gz
      backup_wait_timeout:
        description: How long the drain can take, and the stop and the start of Docker, in seconds.
        type: int
        default: 180
