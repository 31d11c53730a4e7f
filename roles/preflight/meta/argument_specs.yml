# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
argument_specs:
  main:
    short_description: Check all hosts before they join a swarm
    description:
      - Checks the network between the hosts, their kernels, clocks, addresses and versions of Docker. Shows all problems in one table.
      - Changes nothing. If a check has an error, the role fails.
    options:
      preflight_ignore:
        description: The names of checks whose errors do not stop the run.
        type: list
        elements: str
        default: []
      preflight_data_path_port:
        description: The UDP port of the overlay networks. Default is the port of the swarm, else C(data_path_port) in C(swarm_settings), else 4789.
        type: int
      preflight_seconds:
        description: How long each host waits for the packets of the others. Default is 30, and 2 more for each host.
        type: int
