# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
upgrade_scope: all
upgrade_reboot_policy: needed
upgrade_package_timeout: 3600
upgrade_batch_size: 1
upgrade_allow_interruption: "{{ swarm_allow_interruption | default(false) }}"
upgrade_rebalance: true
upgrade_boot_timeout: 900
upgrade_wait_timeout: "{{ swarm_wait_timeout | default(300) }}"
