# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
restore_volume_backup: ""
restore_volume_node: ""
restore_volume_snapshot: latest
restore_volume_test: false
restore_volume_test_command: ""
restore_volume_empty: false
restore_volume_leave_data: false
restore_volume_replaced: ""
restore_volume_timeout: 3600
restore_volume_wait_timeout: "{{ swarm_wait_timeout | default(300) }}"
