# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
reboot_batch_size: 1
reboot_allow_interruption: "{{ swarm_allow_interruption | default(false) }}"
reboot_rebalance: true
reboot_boot_timeout: 900
reboot_wait_timeout: "{{ swarm_wait_timeout | default(300) }}"
