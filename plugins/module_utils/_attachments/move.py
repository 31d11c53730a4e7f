# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The attachments that move the containers of a host from one network to another, while a network is recreated.

All containers first connect to the target. They leave the source in a later run, when the containers of all hosts are on the target.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from .._core.table import Json
from .model import Container, read_attachment

SAVED_ADDRESS = "meshwork-swarm-address-"
"""The prefix of an alias on the parallel network that holds the fixed address of a container. So an interrupted run can restore it."""


def moved_attachments(move: Mapping[str, Any], containers: Iterable[Container]) -> Iterator[Json]:
    """The entries of the option `attachments` for a move, as the module `networks` has returned it."""
    source, target = move["source"], move["target"]
    for container in containers:
        if source not in container.networks or container.task:
            continue
        if move["action"] == "connect":
            yield {"container": container.name, "network": target, **_options(read_attachment(container, source).values, move)}
        elif target in container.networks:
            yield {"container": container.name, "network": source, "state": "absent"}


def _options(values: Mapping[str, Any], move: Mapping[str, Any]) -> Json:
    """The aliases stay. A fixed address stays if the new network has it."""
    aliases = [alias for alias in values["aliases"] if not alias.startswith(SAVED_ADDRESS)]
    if move["to_parallel"]:
        return {"aliases": [*aliases, *([SAVED_ADDRESS + values["ipv4_address"].replace(".", "-")] if values["ipv4_address"] else [])]}
    saved = [alias.removeprefix(SAVED_ADDRESS).replace("-", ".") for alias in values["aliases"] if alias not in aliases]
    fitting = [each for each in saved for subnet in move["subnets"] if ipaddress.ip_address(each) in ipaddress.ip_network(subnet)]
    return {"aliases": aliases, **({"ipv4_address": fitting[0]} if fitting else {})}
