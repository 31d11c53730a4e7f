# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The upgrades and joins that break encrypted networks (moby/moby#51798), or those with an IPv6 subnet (moby/moby#52469)."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ...module_utils._base.core.engine_changes import EngineVersion, has_other_spi
from ...module_utils._base.core.plan import Problem
from ...module_utils._hosts.daemon.versions import upstream
from ...module_utils._networks.definitions.plan import FIRST_WITHOUT_SUBNETS


def broken_encryption(nodes: Sequence[Mapping[str, Any]], new: Mapping[str, str]) -> list[Problem]:
    """Return a problem if nodes that can talk now could not during or after an upgrade. `new` has the new versions, by node ID.

    An upgrade that ends a mix of the two kinds is the repair.
    """
    current = {node["id"]: str(node["engine_version"]) for node in nodes if node["engine_version"]}
    after = {node_id: new.get(node_id) or version for node_id, version in current.items()}
    changing = [node for node in nodes if node["id"] in current and has_other_spi(after[node["id"]]) != has_other_spi(current[node["id"]])]
    mixed_before = len({has_other_spi(version) for version in current.values()}) > 1
    mixed_after = len({has_other_spi(version) for version in after.values()}) > 1
    if not changing or len(current) < 2 or (mixed_before and not mixed_after):
        return []
    old, target = current[changing[0]["id"]], new[changing[0]["id"]]
    reason = f"encrypted networks pass no traffic between Docker {old} and {target} (moby/moby#51798)"
    accept = "set engine_allow_incompatible: true to accept an outage of these networks until all nodes are upgraded"
    fix = f"set engine_version to 29.2.1 or newer, or to 25.0.15 or newer for 25.0. Or {accept}" if has_other_spi(target) else accept
    return [Problem(", ".join(str(node["hostname"]) for node in changing), reason, fix)]


def split_by_join(members: Collection[str], joining: Mapping[str, str]) -> Problem | None:
    """Return the problem of new hosts whose IPsec works with no member, or in a new swarm not with each other.

    `members` are versions of the Engine, and `joining` has that of each new host.
    """
    others = sorted(members or [version for version in joining.values() if not has_other_spi(version)], key=EngineVersion.parse)
    kinds = set(map(has_other_spi, others))
    isolated = {host: version for host, version in joining.items() if has_other_spi(version) not in kinds}
    if not others or not isolated:
        return None
    hosts = ", ".join(f"{host} (Docker {version})" for host, version in isolated.items())
    reason = f"encrypted networks would pass no traffic to the nodes with Docker {others[-1]} (moby/moby#51798)"
    if has_other_spi(others[-1]):
        fix = f"set `engine_version: {upstream(others[-1])}` and an engine_source that has it, or first upgrade all nodes"
    else:
        fix = "set `engine_source: docker` and an engine_version of 29.2.1 or newer for these hosts"
    return Problem(hosts, reason, fix)


def broken_ipv6(
    networks: Sequence[Mapping[str, Any]], nodes: Sequence[Mapping[str, Any]], new: Mapping[str, str]
) -> tuple[list[Problem], list[Problem]]:
    """Return the certain and the possible harm of an upgrade to overlay `networks` with an IPv6 subnet.

    `new` has the new versions, by node ID.

    A new leader allocates each existing network again. If that fails, it only logs the error, and new tasks on this network stay in the
    state New (swarmkit, manager/allocator: allocateNetworks, allocateTask). The version of a worker does not matter.
    """
    managers = [node for node in nodes if node["role"] == "manager"]
    before = {node["id"]: EngineVersion.parse(str(node["engine_version"])).major for node in managers}
    after = {node: EngineVersion.parse(new.get(node, "")).major or major for node, major in before.items()}
    crossing = [node for node in before if 0 < before[node] < FIRST_WITHOUT_SUBNETS <= after[node]]
    if not crossing:
        return [], []
    # under a newer leader, these networks are broken already
    works_now = any(node["leader"] and node["id"] in crossing for node in managers)
    no_leader_can = all(major >= FIRST_WITHOUT_SUBNETS for major in after.values())
    certain = []
    possible = []
    for network in networks:
        services = network.get("services") or ()
        tasks = f"new task of {', '.join(services)}" if services else "task on this network"
        reason = (
            f"Docker {FIRST_WITHOUT_SUBNETS} and newer cannot allocate its IPv6 subnet {', '.join(network['subnets'])} "
            f"(moby/moby#52469). Under a leader with such a version, no {tasks} starts, and the upgrade installs {new[crossing[0]]}"
        )
        fix = "before the upgrade, remove this subnet, set `enable_ipv6: false` and `replace: rolling`, and run site"
        where = f"network {network['name']}"
        if services and works_now and no_leader_can:
            certain.append(Problem(where, reason, f"{fix}. Or set engine_allow_incompatible: true to accept the outage"))
        else:
            possible.append(Problem(where, reason, fix))
    return certain, possible
