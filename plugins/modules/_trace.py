#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Documentation of the action plugin trace."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _trace
short_description: "Internal: Show the path of a packet through a swarm"
description:
  - Follows a packet from a container, a host or a client to a service, a task, an address or a published port. Shows each hop with what the
    hosts looked up there, until the packet arrives, or where it ends and why.
  - Reads the results of M(meshwork.swarm._evidence) of all hosts in the play, which must be in their variable C(doctor_evidence).
  - It runs on the controller. Use C(run_once=true).
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  action:
    description: The action plugin does all the work.
    support: full
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  from:
    description:
      - Where the packet starts. A task (V(web.1)), a container by its name or ID, a service (all its running tasks), a host, or V(client)
        for a host outside of the swarm.
    type: str
    default: client
  to:
    description:
      - Where the packet goes. A service (V(api)), its tasks (V(tasks.api)), a task (V(api.1)), a container, a virtual IP or another address
        on an overlay network, each also with a port (V(api:8080)).
      - A published port is V(8080) for all hosts, or V(node2:8080) for one of them. Add V(/udp) for UDP.
    type: str
    required: true
  probe:
    description:
      - V(plan) shows nothing, and returns what M(meshwork.swarm._trace_probe) must do on each host to test the paths.
      - V(results) also shows its results. They must be in the variables C(trace_before), C(trace_answers) and C(trace_after) of the hosts.
    type: str
    choices: [plan, results]
  fail:
    description: Whether to fail if the packet does not arrive on all paths.
    type: bool
    default: true
  path:
    description: A file on the controller for the paths as JSON.
    type: path
"""

EXAMPLES = r"""
- name: Read the evidence of each host
  meshwork.swarm._evidence:
  register: doctor_evidence

- name: Show how web.1 reaches the service api
  meshwork.swarm._trace:
    from: web.1
    to: api:8080
  run_once: true
"""

RETURN = r"""
answers:
  description: The results of the test connections.
  returned: success
  type: list
  elements: dict
arrives:
  description: Whether the packet arrives on all paths, and all test connections were answered.
  returned: success
  type: bool
paths:
  description: One entry for each combination of a source, a host with the published port, and a task behind the destination.
  returned: success
  type: list
  elements: dict
  contains:
    from:
      description: The source.
      type: str
      sample: web.1 on node2
    to:
      description: The destination.
      type: str
      sample: api.1 on node1
    arrives:
      description: Whether the packet arrives.
      type: bool
    hops:
      description:
        - The hops in their order. Each has its C(host), the C(lookup) such as V(DNS) or V(FDB), what was C(found), and whether it is C(ok).
      type: list
      elements: dict
    finding:
      description: The finding of M(meshwork.swarm._diagnosis) that explains why the packet does not arrive. Null without one.
      type: dict
    fix:
      description: How to let the packet arrive. Empty if it does.
      type: str
    hints:
      description: What M(meshwork.swarm._diagnosis) reports about other connections to the published port, in the form of its notes.
      type: list
      elements: dict
      version_added: 1.11.0
probe:
  description: The options of M(meshwork.swarm._trace_probe) for each host.
  returned: if O(probe=plan)
  type: dict
"""
