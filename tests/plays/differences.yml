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
  lines: ['node\d .+ < .+', 'run < (exit code 4|node\d changed)', 'run > (exit code 2|node1 failed)']
