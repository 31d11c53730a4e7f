# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
__restore_volume_results:
  - "{{ restore_volume_finished }}"
  - "{{ restore_volume_proved }}"
  - "{{ restore_volume_loaded }}"
  - "{{ move_volume_replaced }}"
  - "{{ restore_volume_downloaded }}"
__restore_volume_lines: "{{ __restore_volume_results | map(attribute='lines', default=[]) | flatten }}"
