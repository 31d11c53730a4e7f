# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
galaxy_info:
  author: The meshwork.swarm contributors
  description: Make a Docker Swarm what its variables define, with one plan
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
    - name: Ubuntu
      versions: [jammy, noble]
  galaxy_tags: [docker, swarm]
# a playbook can have several swarms
allow_duplicates: true
dependencies: []
