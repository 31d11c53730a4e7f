# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Check an inventory and its Compose files without hosts
    version_added: 1.7.0
    description:
      - Reports each mistake with its file and line, and connects to no host.
      - Lists what needs facts, a vault password or an object of the swarm as not checked.
    options: {}
