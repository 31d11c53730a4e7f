# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Remove what has no entry, after all other roles
    version_added: 2.0.0
    description:
      - Removes the services, attachments and networks that C(*_exclusive) of an earlier call covers, and that no call has listed.
      - Also removes the networks with C(state=absent) that were still in use.
    options: {}
