# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
argument_specs:
  main:
    short_description: Show the path of a packet through a swarm
    description:
      - Shows each hop of a packet with what the hosts looked up there, until it arrives, or where it ends and why.
      - Changes nothing. If the packet does not arrive, the role fails.
    options:
      trace_from:
        description:
          - Where the packet starts. It takes the values of C(from) of the playbook.
        type: str
        default: client
      trace_to:
        description:
          - Where the packet goes. It takes the values of C(to) of the playbook.
        type: str
        required: true
      trace_probe:
        description:
          - Whether to open real TCP connections along the paths, and to count their packets at each hop. They send no data.
        type: bool
        default: false
      trace_fail:
        description: Whether the role fails if the packet does not arrive on all paths.
        type: bool
        default: true
      trace_report_path:
        description: A file on the controller for the paths, in JSON. Its directory must exist.
        type: path
        default: ""
