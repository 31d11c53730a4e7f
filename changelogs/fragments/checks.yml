# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
major_changes:
  - >-
    Runs that change something compare the published ports on all nodes with their state before, and fail if one no longer answers after
    ``swarm_compare_timeout`` seconds. ``swarm_compare=false`` turns this off.
minor_changes:
  - >-
    ``swarm_checks`` and the service label ``meshwork.swarm.check`` define HTTP checks. A failed check is a failed update, and the
    playbooks ``verify``, ``doctor`` and ``report`` show the results.
bugfixes:
  - >-
    ``reboot``, ``upgrade`` and changes of ports took the TCP handshake of dockerd for the answer of a task, and so succeeded with a dead port.
  - Operations on nodes did not test ports in host mode, and ``remove_node`` tested neither ports nor containers.
  - Operations on nodes refuse to start while an interrupted ``move_volume`` or ``restore_volume`` has left a service stopped.
