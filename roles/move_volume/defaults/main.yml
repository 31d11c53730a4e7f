# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
move_volume_service: ""
move_volume_node: ""
move_volume_timeout: 3600
move_volume_wait_timeout: "{{ swarm_wait_timeout | default(300) }}"
