# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The intended differences between this tree and the last release. Each row has these fields:
#   changelog: words of its entry in the changelog
#   plays:     the plays that must show it
#   lines:     regular expressions for whole lines, as a failed test prints them
- changelog: record where their entry is written
  plays: [manual-readme, manual-roles, molecule-teams, roles-exclusive, roles-limit, site-exclusive, entry-points-new]
  lines:
    - 'node\d Engine (services|containers) \S+ [<>] Labels\.io\.meshwork\.swarm\.defined-by=(inventory|(entry|stack):(file|role) \S+)'
    # the record of a deploy has the earlier label, for a rollback
    - 'node1 Engine configs meshwork\.swarm\.release\.HEX\.\d (< Data=.*|> Data=.*"io\.meshwork\.swarm\.defined-by": "(inventory|stack)".*)'
- changelog: Ansible notifies no handler, even after a change of a secret
  plays: [role-rescued]
  lines: ['output < +"msg": "The swarm has changed\."', run < node1 changed]
