# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The intended differences between this tree and the recorded releases. Each row has these fields:
#   changelog: words of its entry in the changelog
#   releases:  the records from which this tree differs
#   plays:     the plays that show it
#   lines:     regular expressions for whole lines, as a failed test prints them

# The run stops before its first change.
- changelog: a new limited port was open to any client on a node that was down during the run
  releases: [1.8.0]
  plays: [site-new-port-on-lost-node]
  lines: ['node\d .+ < .+', 'run < node\d changed', 'run > node1 failed']

# `tasks_from: removed` also removes the absent local networks. Until 1.9.0, only the role itself did.
- changelog: one run removes a service, its macvlan network and the config-only network
  releases: [1.8.0, 1.9.0]
  plays: [entry-points-by-host]
  lines: [node2 Engine networks legacy > REMOVE]

# The other rows are defects of 1.9.0. The record of 1.8.0 has the exact lines of their plays.
- changelog: took the only call of the role for another one
  releases: [1.9.0]
  plays: [role-exclusive, roles-exclusive]
  lines: [node1 Engine (services retired|networks unused) > REMOVE]

- changelog: only the first host got the limit of a new port
  releases: [1.9.0]
  plays: [entry-points-changed, entry-points-by-host]
  lines: ['node2 (rules|\S+/rules\.nft) > .* 900[01] .*', node2 /var/log/units > stop meshwork-swarm-firewall-rollback\.service]

- changelog: a run can start at the task for kernel modules and sysctls again
  releases: [1.9.0]
  plays: [role-start-inside]
  lines: ['run < (exit code 2|node\d failed)', 'run > (exit code 0|node\d changed)', 'node\d \S+(sysctl\.d|nf_conntrack_max)\S* > .+']

- changelog: later tasks can read ``host_gwbridge_result`` and ``engine_waiting`` again
  releases: [1.9.0]
  plays: [role-results]
  lines: ['run < (exit code 2|node\d failed)', run > exit code 0]

- changelog: ran in place of a role's own file of the same name
  releases: [1.9.0]
  plays: [role-beside-task-files]
  lines: ['node1 Engine (services (web|tick)|configs meshwork\.swarm\.release\.\S+) > .+']
