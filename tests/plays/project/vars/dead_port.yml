# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# No program listens on the target port 81.
swarm_services: [{name: web, image: "web:1", networks: [back], secrets: [key], configs: [page], publish: ["8080:80", "8081:81"]}]
