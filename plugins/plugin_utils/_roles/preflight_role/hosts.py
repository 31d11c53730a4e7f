# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the preflight checks on the results that the role `preflight` has registered."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ....module_utils._diagnosis.preflight.peers import read_peers
from ..._results.diagnosis import PREFLIGHT_HOST, PREFLIGHT_JOB
from .checks import run_checks
from .model import Preflight, Result

REGISTERED = (PREFLIGHT_HOST, PREFLIGHT_JOB)


def check_hosts(
    options: Mapping[str, Any],
    hosts: Mapping[str, Mapping[str, Any]],
    chosen: Collection[str] = (),
    opened: Collection[str] = (),
    drained: Collection[str] = (),
) -> tuple[Result, ...]:
    """Return the results of all checks.

    `options` are those of the module `preflight`, `hosts` the variables of each host. Raises SwarmError.
    """
    facts = {}
    for host, variables in hosts.items():
        for result in REGISTERED:
            if "facts" in result.of(variables):
                facts[host] = result.of(variables)["facts"]
    preflight = Preflight(
        peers=read_peers(options["peers"]),
        facts=facts,
        data_path_port=int(options.get("data_path_port") or 4789),
        networks=tuple(filter(_is_overlay, options.get("networks") or ())),
        pools=tuple(options.get("default_addr_pool") or ()),
        swarm_encrypts=bool(options.get("encrypted")),
        chosen=chosen,
        opened=opened,
        drained=drained,
    )
    return run_checks(preflight, options.get("ignore") or ())


def route_mtu(variables: Mapping[str, Any]) -> int:
    """Return the smallest MTU of the kernel's routes from a host to the others; 0 if the preflight has not run on it."""
    sent = [route for result in REGISTERED for route in result.of(variables).get("facts", {}).get("sent", {}).values()]
    return min((int(route["mtu"]) for route in sent if route.get("mtu")), default=0)


def _is_overlay(network: Mapping[str, Any]) -> bool:
    return network.get("state") != "absent" and (network.get("driver") or "overlay") == "overlay"
