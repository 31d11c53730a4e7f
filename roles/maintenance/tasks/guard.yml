# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The guard of an earlier version can miss the encrypted networks of a newer Engine.
- name: Update the guard
  meshwork.swarm._update_guard:
