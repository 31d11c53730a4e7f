# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Reboot the hosts of a swarm in turn
    description:
      - Drains and reboots the workers in batches, then the managers one at a time, and the leader last.
      - The first failure stops the run. The next run continues with the remaining hosts.
    options:
      reboot_batch_size:
        description: How many workers are out of service at once, as a number or as a share such as V(25%).
        type: raw
        default: 1
      reboot_allow_interruption:
        description: Continue even if the swarm loses its majority meanwhile, as it does with one or two managers.
        type: bool
        default: false
      reboot_rebalance:
        description: Spread the tasks evenly again at the end.
        type: bool
        default: true
      reboot_boot_timeout:
        description: How long a host can take to boot and to start Docker, in seconds.
        type: int
        default: 900
      reboot_wait_timeout:
        description: How long each other step can take, in seconds.
        type: int
        default: 300
