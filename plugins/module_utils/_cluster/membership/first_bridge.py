# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""docker_gwbridge of a host that enters a swarm. Docker creates it then, unless it exists."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TypeVar

from ..._base.core.bridge_subnets import (
    ADDRESS_OPTION,
    GWBRIDGE,
    NAME_OPTION,
    UNBIND,
    LocalAddresses,
    choose_subnet,
    needs_choice,
    no_subnet_problem,
)
from ..._base.core.plan import Call, Plan, Problem, Step

State = TypeVar("State")

DOCKER_OPTIONS = {
    NAME_OPTION: GWBRIDGE,
    "com.docker.network.bridge.enable_icc": "false",
    "com.docker.network.bridge.enable_ip_masquerade": "true",
}
"""The driver options that Docker itself uses (moby libnetwork/default_gateway_linux.go)."""
SUBNET_OPTION = "swarm_gwbridge (module gwbridge)"


def binding_warnings(host: LocalAddresses, options: Mapping[str, str]) -> tuple[str, ...]:
    """Warn if a new bridge with these driver options would inherit an address. Docker's own bridge inherits nothing."""
    if not host.default_binding or ADDRESS_OPTION in options:
        return ()
    reason = (
        f"it inherits the address {host.default_binding} from default-network-opts in daemon.json. "
        "Ports in host mode answer only there, and from Engine 29.8 on also those of the routing mesh"
    )
    return (str(Problem(GWBRIDGE, reason, f"for all addresses, {UNBIND}")),)


def with_first_bridge(plan: Plan[State], host: LocalAddresses) -> Plan[State]:
    """Create the bridge before the steps of a plan, if Docker could choose a harmful subnet."""
    if GWBRIDGE in host.bridges or host.gwbridge_is_planned or not needs_choice(host):
        return plan
    subnet = choose_subnet(GWBRIDGE, host)
    if not subnet:
        problem = no_subnet_problem(GWBRIDGE, host, SUBNET_OPTION)
        return replace(plan, problems=(*plan.problems, problem))
    body = {
        "Name": GWBRIDGE,
        "CheckDuplicate": True,
        "Driver": "bridge",
        "Options": DOCKER_OPTIONS,
        "IPAM": {"Config": [{"Subnet": subnet}]},
    }
    description = f"create {GWBRIDGE} {subnet}, outside of the addresses that this host must reach"
    step = Step("create", f"network {GWBRIDGE}", description, Call("POST", "/networks/create", body=body))
    return replace(plan, steps=(step, *plan.steps), warnings=(*plan.warnings, *binding_warnings(host, DOCKER_OPTIONS)))
