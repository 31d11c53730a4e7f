# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
argument_specs:
  main:
    short_description: Test a running swarm with real traffic
    description:
      - Tests the swarm with real traffic from every host of the play. If a test fails, the role fails and lists each failure with its fix.
      - Changes nothing. M(meshwork.swarm._probe) describes the tests.
    options:
      verify_tcp_ports:
        description: The TCP ports to test for services that publish no port. Each key is the name of a service, and its value is a list of ports.
        type: dict
        default: {}
      verify_outside_hosts:
        description:
          - Hosts of the inventory that are not in the swarm. They test that the ports of the swarm and limited ports are closed.
          - They need Python, but neither Docker nor root. An empty list turns these tests off.
          - The default is the first outside host that SSH reaches, or none with C(--limit).
        type: list
        elements: str
        version_added: 1.2.0
      verify_retry_for:
        description: For how many seconds failed tests are repeated.
        type: int
        default: 10
      verify_deadline:
        description: After how many seconds a host stops its tests. Unfinished tests count as failed.
        type: int
        default: 60
      verify_report_path:
        description: A file on the controller for the report, in JSON. Its directory must exist.
        type: path
        default: ""
      verify_junit_path:
        description: A file on the controller for the results as JUnit XML. Its directory must exist.
        type: path
        default: ""
        version_added: 1.2.0
