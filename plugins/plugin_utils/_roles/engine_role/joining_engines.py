# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the Engine of a host that enters the swarm with those of the nodes."""

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ....module_utils._base.core.table import Json
from ....module_utils._hosts.daemon.local_registries import RegistryTrust
from ....module_utils._hosts.daemon.role import SwarmEngines
from ..._members.engine_versions import split_by_join
from ..._members.newer_engines import NextEngine, judge_engines
from ..._model.run import Run
from ..._results.common import ENGINE_MANAGERS, SITE_HOST_PLAN
from ..._results.hosts import ENGINE_CONFIG
from ..services_role.ports import listeners_of, new_ports
from .nftables_needs import ports_elsewhere


def _node_versions(manager: Mapping[str, Any]) -> dict[str, str]:
    """Return the versions by node ID. A node that is down can be the old one of a reinstalled host."""
    nodes = [node for node in manager.get("nodes", ()) if node.get("engine_version")]
    return {node["id"]: node["engine_version"] for node in nodes if node["state"] != "down"}


def swarm_engines(run: Run) -> Json:
    """Return the fields of SwarmEngines. A new swarm follows the host that creates it."""
    live = [report for report in run.result(ENGINE_MANAGERS).get("results", ()) if report.get("nodes")]
    manager = live[0] if live else run.info_of(run.hosts.manager or run.host)
    versions = set(_node_versions(manager).values())
    versions.add(manager.get("membership", {}).get("engine_version", ""))
    engines = SwarmEngines(
        versions=sorted(filter(None, versions)),
        from_docker=bool(manager.get("host", {}).get("_has_docker_ce")),
        encrypted=run.hosts.encrypted or bool(manager.get("overlays", {}).get("encrypted")),
    )
    return asdict(engines)


def after_engine(run: Run, result: Json) -> Json:
    """Add the managers that the role must ask before it chooses the first Engine of this host."""
    chooses = result.get("installed") is False and run.own.value("engine_source") == "auto"
    if not chooses or run.view or run.host not in run.site.groups.hosts:
        return result
    return {**result, "_ask": [name for name in run.site.groups.managers if name != run.host]}


def _engine_results(run: Run, host: str) -> Mapping[str, Any]:
    results = run.site[host].result(ENGINE_CONFIG)
    if run.pending("engine"):
        plans = run.site[host].result(SITE_HOST_PLAN).get("plans", {})
        results = plans.get("engine", {}).get("results", {})
    return results


def version_at_join(run: Run, host: str) -> str:
    """Return the version that a host has after the role engine, "" if it is not known."""
    running = str(run.info_of(host)["membership"].get("engine_version") or "")
    return str(_engine_results(run, host).get("_next_engine") or running)


def newer_engine_messages(run: Run, state: str) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings about the next Engines of the hosts with this state of their membership."""
    engines = []
    for host in run.active:
        membership = run.info_of(host)["membership"]
        if membership["state"] != state:
            continue
        old = membership.get("engine_version", "") if state == "active" else ""
        trust = RegistryTrust(**_engine_results(run, host).get("_trust", {}))
        listeners = listeners_of(run, host)
        elsewhere = ports_elsewhere(run, host) if listeners.nftables else ()
        address = run.info_of(host).get("addresses", {}).get("_mesh_address", "")
        engines.append(NextEngine(listeners, old, version_at_join(run, host), trust, elsewhere, address))
    manager = run.hosts.manager or run.host
    swarm = run.info_of(manager)
    # the plan of the services knows only the current versions
    deploys = run.changes_swarm and run.pending("services") and run.pending("stacks")
    added = new_ports(run.site[manager], swarm) if deploys else []
    ports = [f"{port.published}/{port.protocol}" for port in added if port.mode == "ingress"]
    return judge_engines(engines, swarm, bool(run.own.value("engine_allow_incompatible")), ports)


def joins_with_taken_port(run: Run) -> bool:
    """Return whether a published port was in use on a host outside of the swarm when it was read."""
    published = run.info_of(run.hosts.manager or run.host).get("_published", ())
    outside = [name for name in run.active if run.info_of(name).get("membership", {}).get("state") == "inactive"]
    return any(any(map(listeners_of(run, name).foreign_user, published)) for name in outside)


def engine_messages(run: Run) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings about the Engines of the hosts that join."""
    splits, mixes = _split_messages(run)
    problems, warnings = newer_engine_messages(run, "inactive")
    return [*splits, *problems], [*mixes, *warnings]


def _split_messages(run: Run) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings if a join would split encrypted networks."""
    manager = run.hosts.manager or run.host
    members = _node_versions(run.info_of(manager))
    joining = {}
    for host in run.active:
        membership, version = run.info_of(host)["membership"], version_at_join(run, host)
        if version and membership["state"] == "inactive":
            joining[host] = version
        elif version:
            members[membership["node_id"]] = version
    problem = split_by_join(members.values(), joining)
    # all versions hash an IPv6 address in the same way
    uses_ipv6 = run.hosts.peers and all(":" in address for address in run.hosts.peers)
    if not problem or uses_ipv6:
        return [], []
    is_accepted = run.own.value("engine_allow_incompatible") or "EngineVersions" in run.own.preflight_ignore
    if is_accepted or not run.hosts.encrypted:
        return [], [str(problem)]
    return [f"{problem} To join anyway, set engine_allow_incompatible: true."], []
