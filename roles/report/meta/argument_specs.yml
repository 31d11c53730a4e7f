# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
argument_specs:
  main:
    short_description: Draw a swarm and its state as one HTML page
    version_added: 1.2.0
    description:
      - Runs the checks of the roles C(doctor) and C(verify), and writes their results and a picture of the swarm to one file.
      - Changes nothing. Problems of the swarm are on the page, and do not fail the role.
    options:
      report_path:
        description: The file on the controller. Its directory must exist.
        type: path
        default: swarm.html
      report_title:
        description: The heading of the page.
        type: str
        default: Docker Swarm
      report_verify:
        description: Whether to run the traffic tests of the role C(verify).
        type: bool
        default: true
