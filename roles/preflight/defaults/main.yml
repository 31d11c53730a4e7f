# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
preflight_ignore: []
preflight_data_path_port: "{{ __preflight_swarms_port or (swarm_settings | default({}, true)).data_path_port | default(4789) }}"
preflight_seconds: "{{ 30 + 2 * ansible_play_hosts | length }}"
