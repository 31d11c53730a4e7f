# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A node that is down would lack the limits of these ports.
swarm_services:
  - {name: "{{ team }}", image: "web:2", networks: [back], secrets: [key], configs: [page], publish: ["8080:80", "9090:90"]}
  - {name: tick, image: "web:2", mode: replicated-job, labels: {meshwork.swarm.schedule: "03:00"}}
swarm_containers: [{name: agent, image: "agent:2", publish: ["9000:80"]}]
swarm_published:
  - {port: 8080, sources: [192.0.2.0/24]}
  - {port: 9000, sources: [10.1.0.0/24]}
  - {port: 9090, sources: [peers]}
