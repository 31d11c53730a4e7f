# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
argument_specs:
  main:
    short_description: Find out why a swarm does not work
    description:
      - Reads the state of each host of the play, compares the hosts, and shows the cause of each problem with its impact and its fix.
      - Changes nothing. If there is a problem, the role fails.
    options:
      doctor_fail:
        description: Whether the role fails if it finds a problem.
        type: bool
        default: true
      doctor_report_path:
        description: A file on the controller for the findings, in JSON. Its directory must exist.
        type: path
        default: ""
      doctor_junit_path:
        description: A file on the controller for the findings as JUnit XML. Its directory must exist.
        type: path
        default: ""
        version_added: 1.2.0
      doctor_metrics_path:
        description: A file on the controller for metrics, in the text format of Prometheus. Its directory must exist.
        type: path
        default: ""
        version_added: 1.3.0
      doctor_watch_seconds:
        description: For how long each host watches its tasks. After a finding, it watches five seconds longer. With 0, it does not watch them.
        type: int
        default: 3
        version_added: 1.4.0
