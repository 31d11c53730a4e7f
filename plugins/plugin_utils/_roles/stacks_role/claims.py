# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a deploy claims in the lock of the swarm. Deploys without a common claim run together."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ....module_utils._base.core.deploy_queue import EVERYTHING
from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ..._inventory.playbooks import playbook_variables
from ..._inventory.variables import parse_variable
from ..._model.variables import Variables
from ..networks_role.requested import stack_networks

TIMEOUT = "deploy_queue_timeout"
CLAIMED_KINDS = ("stack", "service", "secret", "config")
"""Not networks and volumes: a deploy creates a missing one, and leaves a shared one as it is."""
IDLE_SECONDS = 120.0
"""How long a deploy keeps its place while no module renews it. A busy CI runner can need a minute."""
PULL_SECONDS = 300.0
"""The same for a deploy that lets the nodes pull images first."""


def deploy_ticket(variables: Variables, selection: Mapping[str, Any]) -> Json:
    """Return the `claims` of a deploy, and for how many `seconds` they last between two modules."""
    claims = []
    for kind in CLAIMED_KINDS:
        claims += [f"{kind} {name}" for name in selection.get(kind, ())]
    if _reaches_other_stacks(variables):
        claims = [EVERYTHING]
    return {"claims": claims, "seconds": PULL_SECONDS if variables.source("swarm_images") else IDLE_SECONDS}


def _reaches_other_stacks(variables: Variables) -> bool:
    """Return whether the deploy can remove the new image of another one, or recreate its network."""
    if variables.value("images_prune") or (variables.swarm_images or {}).get("prune"):
        return True
    return any(network.get("replace", "never") != "never" for network in stack_networks(variables))


def queue_timeout(variables: Variables) -> int:
    """Return how many seconds a deploy waits for earlier ones. Raises SwarmError."""
    spec = playbook_variables("stack")[TIMEOUT]
    parsed = parse_variable(TIMEOUT, variables.raw.get(TIMEOUT), variables.template, spec)
    if parsed.problems:
        raise SwarmError("\n".join(parsed.problems))
    seconds = int(spec["default"] if parsed.value is None else parsed.value)
    if seconds < 0:
        raise SwarmError(f"{TIMEOUT} is {seconds}. Set a number of seconds, or 0 to fail without a wait.")
    return seconds
