# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
dependencies:
  - role: meshwork.swarm.services
    vars:
      services_exclusive: true
      services_exclusive_team: metrics
      services_list:
        - name: exporter
          team: metrics
          image: meshwork-lab:1
          mode: global
          networks: [shared]
          endpoint_mode: "{{ metrics_endpoint_mode }}"
          publish:
            - {published_port: 9100, target_port: 8080, mode: "{{ metrics_publish_mode }}"}
