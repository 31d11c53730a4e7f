# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host reports about the overlay networks of its Engine."""

from collections.abc import Mapping
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.read_overlays import overlays

INGRESS = {"Id": "ingress-id", "Name": "ingress", "Driver": "overlay", "Scope": "swarm", "Ingress": True}
PEERS = [{"IP": "10.97.0.11"}, {"IP": "10.97.0.13"}]


class JoinedEngine:
    """An Engine that closes the connection if it is asked for the endpoints, as shortly after a join. `stops` makes it end then."""

    def __init__(self, stops: bool = False) -> None:
        self._stops = stops

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        if path == "/networks":
            return [INGRESS]
        if query or self._stops:
            raise EngineUnreachable("Remote end closed connection without response")
        return {**INGRESS, "Peers": PEERS}


def test_an_engine_that_cannot_list_its_endpoints_yet_reports_its_peers() -> None:
    assert overlays(JoinedEngine()) == {
        "peers": ["10.97.0.11", "10.97.0.13"],
        "encrypted": [],
        "_ingress_mtu": 1450,
        "_ingress_subnets": [],
    }


def test_an_engine_that_has_stopped_is_an_error() -> None:
    with pytest.raises(EngineUnreachable):
        overlays(JoinedEngine(stops=True))


def test_the_addresses_of_a_separate_data_path_are_kept_apart_from_those_of_the_gossip() -> None:
    tasks = [{"Info": {"Host IP": address}} for address in ("10.97.0.11", "10.97.1.13")]

    class Engine(JoinedEngine):
        def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
            return [INGRESS] if path == "/networks" else {**INGRESS, "Peers": PEERS, "Services": {"": {"Tasks": tasks}}}

    found = overlays(Engine())
    assert (found["peers"], found["_only_data_path"]) == (["10.97.0.11", "10.97.0.13", "10.97.1.13"], ["10.97.1.13"])
