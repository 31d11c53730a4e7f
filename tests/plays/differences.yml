# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The intended differences between this tree and the last release. Each row has these fields:
#   changelog: words of its entry in the changelog
#   plays:     the plays that must show it; without this field, each play may show it
#   lines:     regular expressions for whole lines, as a failed test prints them
- changelog: defines the whole service or container
  lines:
    - 'node\d Engine (services|containers) \S+ > Labels\.io\.meshwork\.swarm\.defined-by=.*'
    # an exact update leaves out the defaults that the Engine has filled in
    - 'node1 Engine services \S+ (> - |[<>] )TaskTemplate\.(ContainerSpec\.Isolation=default|Runtime=container)'

- changelog: An unverified release is tested until it passes
  lines: ['node1 Engine configs meshwork\.swarm\.release\.\S+ [<>] .*']

- changelog: A service gets the digest of its tag when a run creates or replaces its tasks
  lines:
    - 'node1 Engine services \S+ [<>] (- )?Labels\.io\.meshwork\.swarm\.deployed-image=.*'
    - 'node1 Engine services \S+ < TaskTemplate\.ContainerSpec\.Image=[^@]+'
    - 'node1 Engine services \S+ > TaskTemplate\.ContainerSpec\.Image=\S+@sha256:HEX'

- changelog: A service gets the digest of its tag when a run creates or replaces its tasks
  plays: [modules-converged, modules-serial, status, rollback]
  lines:
    - 'node1 services_result [<>] services\.\d\.image=\w+:1(@sha256:HEX)?'
    - 'output [<>] \w+ \d/\d never \w+:1(@sha256:HEX)?'
    - 'node1 Engine services shop_api [<>] Labels\.com\.docker\.stack\.image=api:1(@sha256:HEX)?'

- changelog: The old names of options and return values are gone
  lines:
    - 'node\d \w+_result < (manifest\.taken|put_back|recorded|recorded_node|confirmation_awaited|features\.\d+\.works)=.*'
    - 'node\d \w+_result < (docker_lacks\S*|docker_serves\S*|restart\S*|gap_seconds|\S+\.older\S*)=.*'

- changelog: The report of ``verify`` has lost the old names
  plays: [verify, verify-faults]
  lines: ['report verify\.json [<>] (results|proof): .*']

- changelog: limits the logs of each container to five files of 20 MB
  lines:
    - 'node\d /etc/docker/daemon\.json > (mode=600|[{}],?|"log-opts": \{|"max-size": "20m",|"max-file": "5")'
    - 'node\d /var/log/units (< reload|> restart) docker\.service'

- changelog: are removed when their line is deleted
  lines:
    - 'node\d /var/lib/meshwork-swarm/daemon-keys\.json > .*'
    - 'node1 Engine nodes \S+ > (- )?Labels\.io\.meshwork\.swarm\.labels=.*'

- changelog: and removes nothing with ``--tags`` or ``--limit``
  plays: [roles-limit]
  lines: ['node1 Engine (networks unused|services retired) < REMOVE']

- changelog: A run fails with \"port ... does not answer\"
  plays: [service-dead-port]
  lines: [run < exit code 0, run > exit code 2, run > node1 failed]

- changelog: The role ``drain`` is gone
  plays: [manual-maintenance, maintenance-at-once]
  lines: ['node1 Engine nodes node\d < (UPDATE|Availability=\w+)']

- changelog: "set ``external_database: true`` in the entry"
  plays: [workload-site, tag-volume_backups]
  lines: ['node\d /etc/meshwork-swarm/backups/\w+\.json [<>] \{"command": .*']
