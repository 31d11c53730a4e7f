# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the last lines of a run have named a fault."""

import re
from typing import NamedTuple

RESULT = re.compile(r"^(?:Result: |Nothing to do).*\n", re.MULTILINE)
OF_ANSIBLE = re.compile(r"^(?:ok: |changed: |TASK |PLAY )", re.MULTILINE)
FIX = re.compile(r"(?:playbook |meshwork\.swarm\.)(?!verify|meshwork)\w+")


class Fault(NamedTuple):
    text: str
    nodes: tuple[str, ...] = ()


def last_lines(output: str) -> str:
    """Return what a run prints below its result. The result itself names the nodes on which all went well."""
    _before, *results = RESULT.split(output)
    return OF_ANSIBLE.split(results[-1])[0] if results else ""


def is_named(fault: Fault, output: str) -> bool:
    """Return whether the last lines have a node of the fault, and a fix."""
    lines = last_lines(output)
    return bool(FIX.search(lines)) and any(re.search(rf"\b{node}\b", lines) for node in fault.nodes)
