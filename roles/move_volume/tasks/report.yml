# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report the failure
  meshwork.swarm._fail:
    msg: >-
      {{ ansible_failed_result.msg | default('') }}
      {{ move_volume_returned.whereabouts | default('') }}
      {{ move_volume_returned.msg | default('') }}
      {{ move_volume_reverted.whereabouts | default('') }}
      {{ __move_volume_advice | default('') }}
