# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The run that `site` would plan if all hosts were new."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, replace
from typing import Any

from ...module_utils._base.core.bridge_subnets import GWBRIDGE, ipv4
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from ...module_utils._base.core.values import host_part
from ...module_utils._cluster.membership.model import Membership, show_membership
from .._model.run import Hosts, Run
from .._model.site import Site
from .._model.variables import Variables
from .._results.common import LIVE_MANAGER_HOSTS, LIVE_MANAGER_INFO, LIVE_MANAGER_VIEW
from .._roles.live_manager_role.tasks import compare_reports
from .report import Report
from .unknown import tolerant_template

ANY_PEER = "192.0.2.1"
"""The options of the firewall need one peer."""
HOST_KEYS = (
    *("address_here", "address_interface", "certificate", "clock", "clock_offset"),
    *("manager_addr", "manager_addr_here", "routing_mesh"),
)


def assumed_run(site: Site, templar: Any, report: Report) -> Run:
    """Return the run for all hosts of the swarm, whatever the play, `--limit` and `--tags` select. Raises SwarmError."""
    variables: list[Json] = []

    def as_new(own: Variables) -> Variables:
        raw = {**own.raw, LIVE_MANAGER_INFO.name: _new_host(), "live_manager_host": "", "live_manager_needs": ["swarm"]}
        variables.append(raw)
        return Variables(raw, tolerant_template(templar, raw, report), strict=True)

    names = site.groups.hosts
    run = Run(site.changed(as_new), names[0], names, names, check_mode=True, planning=True)
    results = _compared(run, report)
    for raw in variables:
        raw.update(results)
    return replace(run, host=site.groups.managers[0])


def used_subnets(run: Run) -> list[Json]:
    """Return the option of the same name, with what the inventory alone says about the hosts."""
    used: dict[str, str] = {}
    for name in run.active:
        own = run.site[name]
        for address in ipv4([host_part(run.configured_address(name)), own.cluster_data_path_addr or ""]):
            used.setdefault(str(address), f"address of {name}")
        gwbridge = own.host_gwbridge or {}
        for subnet in ipv4(pool["subnet"] for pool in gwbridge.get("subnets", ())):
            used.setdefault(str(subnet), f"network {GWBRIDGE} of {name}")
    return [{"subnet": subnet, "used_by": user} for subnet, user in used.items()]


def _new_host() -> Json:
    """Return the result of cluster_info for a host of which nothing is known."""
    membership = show_membership(Membership(state="inactive"))
    host = dict.fromkeys(HOST_KEYS)
    return {"membership": membership, "host": host, "nodes": [], "_listeners": None}


def _compared(run: Run, report: Report) -> Mapping[str, Any]:
    """Return the variables that the role live_manager would set."""
    compared = compare_reports(run)
    if not run.site.groups.managers:
        raise SwarmError("\n".join(compared["problems"]))
    hosts = Hosts(**compared["hosts"])
    results: Json = {LIVE_MANAGER_VIEW.name: compared["view"]}
    if hosts.address_problems:
        report.skip("The addresses of the hosts: only a host knows the address of an interface or of its name.")
        results["networks_skip_encryption_check"] = True
    hosts = replace(hosts, address_problems=(), join_problems=(), peers=hosts.peers or [ANY_PEER])
    return {**results, LIVE_MANAGER_HOSTS.name: {"hosts": asdict(hosts)}}
