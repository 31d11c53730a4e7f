# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role preflight, and its checks on the results that they have registered."""

import time
from collections.abc import Collection, Mapping
from typing import Any

from ....module_utils._base.core.table import Json
from ....module_utils._diagnosis.preflight.peers import read_peers
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._model.variables import Variables
from ..._results.common import SITE_HOST_PLAN
from ..._results.diagnosis import PREFLIGHT_HOST, PREFLIGHT_JOB
from ..cluster_role.ipsec_addresses import encryption_problems
from ..firewall_role.limits import RUN_THE_ROLE
from ..networks_role.requested import requested_ingress, swarm_networks
from ..nodes_role.availability import drained_hosts
from .checks import run_checks, site_messages
from .encryption import member_options, unrelated_checks, untested_hosts
from .model import Preflight, Result

REGISTERED = (PREFLIGHT_HOST, PREFLIGHT_JOB)
"""The file of tasks in which the test packets share the module run of the plan."""


@module_task(problems=lambda run: run.hosts.address_problems, only_reads=True)
def exchange_test_packets(run: Run) -> Json:
    """Return the options with which a host exchanges test packets with all others."""
    seconds = run.own.preflight_seconds or 30 + 2 * len(run.active)
    options = {"own": run.host, "encrypted": run.hosts.encrypted, "seconds": seconds, "reference_clock": time.time()}
    return {**_preflight(run), **options, **member_options(run)}


@module_task()
def judge_preflight(run: Run) -> Json:
    """Return the options for the checks of all hosts together. `--limit` can exclude the managers."""
    acting = run.site[run.hosts.manager or run.host]
    ignored = [*run.own.preflight_ignore, *unrelated_checks(run)]
    if run.limited:
        ignored.append("ManagerCount")
    return {
        **_preflight(run),
        **preflight_networks(run),
        "default_addr_pool": acting.cluster_settings.get("default_addr_pool") or [],
        "ignore": ignored,
    }


@decision()
def collect_preflight_messages(run: Run) -> Json:
    """Return the problems and warnings of the test before a change. Raises SwarmError."""
    runs_firewall = run.pending("firewall")
    opened = [name for name in run.active if runs_firewall and _changes_firewall(run.site[name])]
    variables = {name: run.site[name].raw for name in run.active}
    results = check_hosts(judge_preflight(run), variables, run.hosts.addresses, opened, drained_hosts(run))
    problems, warnings = site_messages(results)
    is_closed = any(result.name == "PortReachable" and result.state == "error" for result in results)
    if is_closed and run.hosts.newly_encrypted and not runs_firewall:
        problems = [*problems, f"This run does not open ESP in the firewalls of the hosts. To do so, first run {RUN_THE_ROLE}."]
    return {"problems": [*problems, *encryption_problems(run)], "warnings": [*warnings, *untested_hosts(run)]}


def _changes_firewall(own: Variables) -> bool:
    """Return whether the run writes rules on a host. If ours are in place already, what they cannot open stays closed."""
    plan = own.result(SITE_HOST_PLAN).get("plans", {}).get("firewall")
    return own.value("firewall_state") != "absent" and (plan is None or any(step["action"] != "guard" for step in plan["steps"]))


def _preflight(run: Run) -> Json:
    return {"peers": run.hosts.preflight_peers, "data_path_port": run.own.preflight_data_path_port or run.hosts.data_path_port}


def preflight_networks(run: Run) -> Json:
    """Return the networks that the preflight compares with the hosts. An ingress network that exists keeps its MTU."""
    acting = run.site[run.hosts.manager or run.host]
    mtu = run.info_of(run.live_manager).get("overlays", {}).get("_ingress_mtu") if run.live_manager else None
    existing = [] if requested_ingress(acting) else [{"name": "ingress", "mtu": mtu}]
    return {"networks": [*existing, *swarm_networks(acting)], "encrypted": run.hosts.encrypted}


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
