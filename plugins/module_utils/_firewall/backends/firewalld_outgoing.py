# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The second policy of firewalld, which lets a host reach its peers if a policy of the administrator filters its output. Pure.

firewalld itself accepts the replies. A rich rule cannot name an interface.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from ..._base.core.commands import Action, RemoveFile, WriteFile
from ..rules.model import Desired, Entry, Layer
from . import firewalld_policy
from .firewalld_policy import Listing

POLICY = "meshwork-swarm-to"
"""The name of a policy has at most 17 characters."""
FILE = f"/etc/firewalld/policies/{POLICY}.xml"
ATTRIBUTES = {"priority": "-20000", "target": "CONTINUE", "ingress-zones": "HOST", "egress-zones": "ANY"}


def render(desired: Desired, family: int) -> tuple[Entry, ...] | None:
    """Return the rich rules for one address family. None if the host needs none."""
    if not desired.opens_output:
        return None
    rules = [firewalld_policy.allow_peers(rule, family, "destination", opening.address) for rule, opening in desired.opened(family)]
    return firewalld_policy.sort_entries(rules) or None


def has_output_policy(policies: Listing) -> bool:
    """Return whether any policy applies to the packets that the host sends."""
    return any("HOST" in policy.get("ingress-zones", ()) for policy in policies.values())


def with_runtime(layers: Mapping[int, Layer], policies: Listing) -> tuple[dict[int, Layer], bool]:
    """Add the rules in force to the layers. Also return whether firewalld has loaded the policy."""
    found, is_loaded = firewalld_policy.read_runtime(policies.get(POLICY, {}), tuple(layers), ATTRIBUTES)
    return _with_entries(layers, found if is_loaded else {}), is_loaded


def with_file(layers: Mapping[int, Layer], text: str | None) -> dict[int, Layer]:
    """Add the permanent rules to the layers. Raises CommandFailed."""
    if text is None:
        return dict(layers)
    found, is_valid = firewalld_policy.read_policy_xml(text, tuple(layers), FILE, ATTRIBUTES)
    return _with_entries(layers, found if is_valid else {})


def _with_entries(layers: Mapping[int, Layer], found: Mapping[int, tuple[Entry, ...]]) -> dict[int, Layer]:
    return {family: replace(layer, outgoing=found.get(family) or None) for family, layer in layers.items()}


def entries(layers: Mapping[int, Layer]) -> tuple[Entry, ...]:
    """Return the rules of all address families."""
    return firewalld_policy.sort_entries([entry for layer in layers.values() for entry in layer.outgoing or ()])


def file_actions(found: Mapping[int, Layer], requested: Mapping[int, Layer]) -> list[Action]:
    """Return the actions that change the permanent policy."""
    wanted = entries(requested)
    if entries(found) == wanted:
        return []
    return [WriteFile(FILE, firewalld_policy.policy_xml(wanted, ATTRIBUTES)) if wanted else RemoveFile(FILE)]
