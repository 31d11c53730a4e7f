# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
dependencies:
  - role: meshwork.swarm.services
    vars:
      swarm_services:
        - {name: shop, image: "shop:1.4", team: shop}
  - role: meshwork.swarm.stacks
    vars:
      swarm_stacks:
        - {name: search, files: [compose.yml]}
