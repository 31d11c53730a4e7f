# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
options:
  from:
    description: Where the packet starts. A task such as V(web.1), a container, a service, a host, or V(client) for a host outside of the swarm.
    type: str
    default: client
  to:
    description: Where the packet goes, such as V(api:8080), V(10.20.1.7), or the published port V(8080) or V(node2:8080).
    type: str
    required: true
  probe:
    description: Also open TCP connections along the paths, and count their packets at each hop.
    type: bool
    default: false
