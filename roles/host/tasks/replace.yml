# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The work on a node that the role maintenance has drained.
- name: Recreate docker_gwbridge and restart Docker
  meshwork.swarm.gwbridge:
    _phase: replace_gwbridge
  register: host_member_result
  # Docker disconnects a container from the bridge some seconds after its task has ended. After the restart, a manager can be locked: the
  # module fails then, and succeeds the next time, since the bridge is complete.
  until: host_member_result is succeeded
  retries: 10
  delay: 3
