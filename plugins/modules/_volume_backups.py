#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_volume_backups`. Its code is in module_utils/_backups/schedules."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _volume_backups
short_description: "Internal: Manage the timers that back up volumes and folders"
description:
  - Internal, for the role P(meshwork.swarm.volume_backups#role).
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  is_preview:
    description: Whether the user runs Ansible with C(--check). A backup that has failed is then only a warning.
    type: bool
    default: false
  backups:
    description: The backups of volumes and folders. A systemd timer runs restic on the node that has the data.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The name of the backup, of its timer, and in the tags of its snapshots.
        type: str
        required: true
      state:
        description: V(absent) removes the timer and the credentials from the host. The snapshots stay.
        type: str
        choices: [present, absent]
        default: present
      service:
        description:
          - The service that has the data, with the prefix of its stack. Only a node that runs a task of it makes the backup.
          - By default, each host on which the volumes and folders are not empty makes its own backup.
        type: str
      volumes:
        description: The names of volumes, with the prefix of their stack.
        type: list
        elements: str
      folders:
        description: The absolute paths of folders of the host.
        type: list
        elements: str
      pause:
        description: Freeze the tasks of the service on the node while restic reads the files. They always continue afterwards.
        type: bool
        default: false
      database:
        description: Save all databases and roles of this server, which the service runs, in place of volumes and folders.
        type: str
        choices: [mariadb, postgres]
        version_added: 1.4.0
      command:
        description: A command that runs in a task of the service, such as pg_dump. Its output is saved in place of volumes and folders.
        type: list
        elements: str
      restore_command:
        description:
          - A command that reads the saved output in a temporary task of the service, such as psql. Required with a command.
          - With a database, it loads only the snapshots that an earlier command has made.
        type: list
        elements: str
      restore_on_create:
        description:
          - When the playbook site creates the service on a node without data, it first restores the latest snapshot.
          - With V(false), the service starts empty. Without a value, it starts only if the repository has no snapshot.
        type: bool
        version_added: 1.4.0
      external_database:
        description: Whether O(backups[].restore_command) writes to another server. If not, a restore that changes no file fails.
        type: bool
        default: false
        version_added: 2.0.0
      local_repository:
        description: Accept a repository on the disk of each host, in a swarm with several nodes. It is lost with its host.
        type: bool
        default: false
        version_added: 2.0.0
      restore_only:
        description: Restore from the repository, and never save to it. This is for staging, and for the rehearsal of a total loss.
        type: bool
        default: false
        version_added: 1.5.0
      restore_from:
        description: The name of the backup whose snapshots an entry with restore_only restores. By default its own name.
        type: str
        version_added: 1.5.0
      saved_as:
        description: For a volume or a folder of this entry, the name or the path that it has in snapshots that lack its own.
        type: dict
        version_added: 1.5.0
      repository:
        description: The repository of restic, which all nodes must reach. It is created if it does not exist. Required unless absent.
        type: str
      password:
        description: The password of the repository. Required unless absent.
        type: str
      env:
        description: Environment variables for restic, such as the credentials of the storage.
        type: dict
      ssh_key:
        description: The contents of the private key for an SFTP repository, without a passphrase. By default, ssh uses the keys of root.
        type: str
        version_added: 1.5.0
      ssh_known_hosts:
        description: The host keys of the SFTP server, as lines of a known_hosts file. By default, ssh uses the file of root.
        type: str
        version_added: 1.5.0
      schedule:
        description: A calendar event of systemd.time(7), in the time zone of the node.
        type: str
        default: daily
      keep:
        description: How many snapshots restic keeps. By default the last 3, 7 daily, 4 weekly and 6 monthly ones. V({}) keeps all.
        type: dict
        suboptions:
          last: {description: The number of latest snapshots., type: int}
          hourly: {description: The number of hours with one snapshot each., type: int}
          daily: {description: The number of days with one snapshot each., type: int}
          weekly: {description: The number of weeks with one snapshot each., type: int}
          monthly: {description: The number of months with one snapshot each., type: int}
          yearly: {description: The number of years with one snapshot each., type: int}
      forget_without_origin:
        description: Forget old snapshots also on a file system without extended attributes, where new data can displace them.
        type: bool
        default: false
        version_added: 1.4.0
      test_schedule:
        description: When a drill checks the repository and restores the last snapshot beside the data. By default never.
        type: str
        version_added: 1.4.0
      test_command:
        description: A command that judges the result of a drill by its exit status. It runs in the temporary task.
        type: list
        elements: str
        version_added: 1.4.0
      test_read_percent:
        description: How much of the data in the repository a drill reads, in percent.
        type: int
        default: 10
        version_added: 1.4.0
      timeout:
        description: How long a backup or a drill can take, in seconds. It is overdue this long after its time in the schedule.
        type: int
        default: 3600
      healthchecks_url:
        description: The URL of a check of Healthchecks, which each backup calls at its end. One that fails adds C(/fail) to it.
        type: str
        version_added: 1.6.0
      test_healthchecks_url:
        description: The same for the scheduled drill. Without it, a drill reports only its failure, to the check of the backup.
        type: str
        version_added: 1.6.0
      ntfy_url:
        description: The URL of a topic of ntfy, which gets a message if a backup or a scheduled drill fails.
        type: str
        version_added: 1.6.0
"""

EXAMPLES = r"""
- name: Remove a backup
  meshwork.swarm._volume_backups:
    backups:
      - {name: db, state: absent}
"""

RETURN = r"""
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.apply import BackupsWork, options
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), BackupsWork)


if __name__ == "__main__":
    main()
