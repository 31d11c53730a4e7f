#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Documentation of the action plugin diagnosis."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _diagnosis
short_description: "Internal: Find the causes of problems in the evidence of all hosts"
description:
  - Compares the results of M(meshwork.swarm._evidence) of all hosts in the play, which must be in their variable C(doctor_evidence).
  - Shows each cause once, with its impact and its fix. If there is none, it shows one line.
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
  _plan_checks:
    description: Private. Only return whether there are checks to send, and from which manager.
    type: bool
    default: false
    version_added: 1.4.0
  confirm:
    description:
      - The RV(findings) of an earlier diagnosis. Only findings that both have are shown. So tasks that start or stop cause no findings.
      - Without this option, a diagnosis with findings returns them and shows nothing.
    type: list
    elements: dict
  fail:
    description: Whether to fail if there are findings.
    type: bool
    default: true
  junit:
    description: A file on the controller for the findings as JUnit XML.
    type: path
    version_added: 1.2.0
  last:
    description: With V(false), the module returns its findings for another diagnosis if none of them is in O(confirm), and shows nothing.
    type: bool
    default: true
  metrics:
    description: A file on the controller for the findings and the state of the swarm, in the text format of Prometheus.
    type: path
    version_added: 1.3.0
  path:
    description: A file on the controller for the findings as JSON.
    type: path
"""

EXAMPLES = r"""
- name: Read the evidence of each host
  meshwork.swarm._evidence:
  register: doctor_evidence

- name: Compare the hosts
  meshwork.swarm._diagnosis:
  register: diagnosis
  run_once: true
"""

RETURN = r"""
confirmed:
  description: Whether the findings are shown. If false, read the evidence again, and set O(confirm).
  returned: always
  type: bool
findings:
  description: One entry for each cause.
  returned: always
  type: list
  elements: dict
  contains:
    id:
      description: The row in docs/diagnosis/findings.md.
      type: str
      sample: F28
    host:
      description: The host with the problem, or V(swarm).
      type: str
      sample: node2
    subject:
      description: The object with the problem.
      type: str
      sample: net/ipv4/ip_forward
    seen:
      description: What the host reported.
      type: str
    expected:
      description: What it should report.
      type: str
    cause:
      description: Why it differs. Without evidence, it begins with "not known".
      type: str
    impact:
      description: What does not work.
      type: str
    fix:
      description: A command for the host, or an option of this collection.
      type: str
    commands:
      description: The commands of the fix, in their order. Each has a C(line) for a shell, and its C(hosts), or none for the controller.
      type: list
      elements: dict
      version_added: 1.9.0
    repair:
      description: The C(commands) of the fix and of its C(undo). Null if no command is safe. Without commands, restart Docker.
      type: dict
    explains:
      description: Other observations with the same cause.
      type: list
      elements: str
    evidence:
      description: Errors on the hosts of the finding, and how these hosts differ from those that work. The most important line is first.
      type: list
      elements: str
      version_added: 1.3.0
    outside_docker:
      description: True if a restart of Docker cannot replace the commands of the repair.
      type: bool
      version_added: 1.2.0
    may_interrupt:
      description: True if the repair may restart Docker, because a test fails on the host, or because packets are not encrypted.
      type: bool
      version_added: 1.11.0
notes:
  description: What was not checked, and hints. They do not fail the task.
  returned: success
  type: list
  elements: dict
  version_added: 1.2.0
  contains:
    kind:
      description: V(not_checked) or V(hint).
      type: str
    host:
      description: One or several hosts, or V(swarm).
      type: str
    subject:
      description: What the note is about.
      type: str
    text:
      description: Why it was not checked, or the hint.
      type: str
"""
