# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The intended differences between this tree and the last release. Each row has these fields:
#   changelog: words of its entry in the changelog
#   plays:     the plays that must show it
#   lines:     regular expressions for whole lines, as a failed test prints them
- changelog: without ``replicas`` in its Compose file keeps its number of replicas
  plays: [site-exclusive, site-limit, tag-stacks, stack, rollback, roles-when, roles-exclusive, roles-limit, entry-points-by-host, modules-exclusive,
          manual-import, molecule-ha]
  lines:
    - 'node1 Engine services shop_api > (Mode\.Replicated\.Replicas=1|another order)'
    # the record no longer needs the number for its way back
    - 'node1 Engine configs meshwork\.swarm\.release\.HEX\.[23] [<>] Data=.*"stack": "shop".*'

- changelog: a label that another program has changed no longer goes with its line
  plays: [site-new, modules-converged, modules-exclusive, modules-check, modules-serial, manual-import, molecule-ha, workload-site]
  lines:
    - 'node\d Engine nodes node\d [<>] Labels\.io\.meshwork\.swarm\.labels=(\["zone"\]|\{"zone": "HEX"\})'
    - 'node\d nodes_result [<>] nodes\.\d\.labels\.io\.meshwork\.swarm\.labels=(\["zone"\]|\{"zone": "HEX"\})'

- changelog: has the digest that the run has chosen
  plays: [modules-exclusive, modules-check]
  lines: ['node1 services_result [<>] services\.\d\.image=web:2(@sha256:HEX)?']

- changelog: the role fails if it must keep an object
  plays: [roles-limit]
  lines: [run < exit code 0, run > exit code 2, run > node1 failed, 'node\d facts < (live_manager_\S+|nodes_demoted=false)']

- changelog: The manifest of a new archive has the names of the services and secrets
  plays: [backup-and-restore]
  lines: ['archive > services=\["db", "web"\]']
