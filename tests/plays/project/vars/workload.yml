# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The service db has its data on node2. One backup saves its files, and the other one a dump.
firewall_backend: "{{ 'auto' if inventory_hostname == 'node1' else 'nftables' }}"
swarm_labels: {zone: "{{ inventory_hostname }}"}
swarm_services:
  - {name: web, image: "web:1", replicas: 2, publish: ["8080:80"]}
  - {name: db, image: "db:1", pinned: true, mounts: [{source: db, target: /data}]}
swarm_published: [{port: 8080, sources: [peers]}]
swarm_backups:
  - {<<: &repository {repository: /mnt/backups, password: hunter22, local_repository: true, restore_on_create: false},
     name: files, service: db, volumes: [db], test_command: [grep, started, /data/rows]}
  - {<<: *repository, name: dump, service: db, command: [cat, /data/rows], restore_command: [tee, /data/rows]}
