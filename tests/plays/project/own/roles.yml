# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The play of docs/start/roles.md. A play with `serial` leaves out the tasks with the tag all_at_once.
- {import_role: {name: meshwork.swarm.engine}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.host}}
- {import_role: {name: meshwork.swarm.firewall}}
- {import_role: {name: meshwork.swarm.cluster}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.nodes}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.images}, when: swarm_images is defined}
- {import_role: {name: meshwork.swarm.ingress}}
- {import_role: {name: meshwork.swarm.networks}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.volumes}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.services}}
- {import_role: {name: meshwork.swarm.stacks}}
- {import_role: {name: meshwork.swarm.containers}}
- {import_role: {name: meshwork.swarm.attachments}}
- {import_role: {name: meshwork.swarm.volume_backups}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.floating}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.prune}, tags: [all_at_once]}
