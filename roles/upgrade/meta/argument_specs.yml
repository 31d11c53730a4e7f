# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Upgrade the packages of the hosts of a swarm in turn
    description:
      - Drains the workers in batches, then the managers one at a time, and upgrades the packages of the system and of the Engine.
      - Reboots only hosts that need it. The first failure stops the run, and the next run continues.
    options:
      upgrade_scope:
        description: Upgrade V(all) packages, or only those of the V(engine).
        type: str
        choices: [all, engine]
        default: all
      upgrade_reboot_policy:
        description: When to reboot a host. V(needed) reboots it only if an update needs that.
        type: str
        choices: [needed, always, never]
        default: needed
      upgrade_package_timeout:
        description: How long each run of apt or dnf can take, in seconds.
        type: int
        default: 3600
      upgrade_batch_size:
        description: How many workers are out of service at once, as a number or as a share such as V(25%).
        type: raw
        default: 1
      upgrade_allow_interruption:
        description: Continue even if the swarm loses its majority meanwhile, as it does with one or two managers.
        type: bool
        default: false
      upgrade_rebalance:
        description: Spread the tasks evenly again at the end.
        type: bool
        default: true
      upgrade_boot_timeout:
        description: How long a host can take to boot and to start Docker, in seconds.
        type: int
        default: 900
      upgrade_wait_timeout:
        description: How long each other step can take, in seconds.
        type: int
        default: 300
