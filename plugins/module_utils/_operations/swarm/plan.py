# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan for the swarm as a whole: create it, or change its settings. A change of one setting keeps all others."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.bridge_subnets import POOLS_SETTING, LocalAddresses
from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Problem, Step
from ..._base.core.table import Difference, differences, merged, write
from ..._base.core.values import overlap
from ..._base.core.wording import describe_change
from ..._cluster.archives.model import OnDisk
from ..._cluster.membership.address_checks import READDRESS, address_differences, address_problems, without_interface_names
from ..._cluster.membership.addresses import Addresses, Interfaces, resolved
from ..._cluster.membership.first_bridge import with_first_bridge
from ..._cluster.membership.leftovers import plan_restart
from ..._cluster.membership.model import Membership
from ..._cluster.membership.plan import wait_for_gossip_port
from ..._cluster.membership.problems import left_state_problems, not_a_live_manager
from ..._networks.definitions.pools import DEFAULT
from . import root_ca
from .model import DEFAULT_SUBNET_SIZE, SWARM
from .recovery import plan_new_cluster

ROTATIONS = {
    "worker_token": "rotateWorkerToken",
    "manager_token": "rotateManagerToken",
    "unlock_key": "rotateManagerUnlockKey",
    "ca": "",
}
"""The secrets that can be rotated, with their flags of POST /swarm/update. The CA has no flag: its counter ForceRotate is increased."""
SIZE_FIX = "This setting is fixed when the swarm is created. Remove it, and set `subnet` on each network that needs another size"
IMMUTABLE_FIX = (
    "This setting is fixed when the swarm is created. Set the current value in the inventory, or remove the swarm and create a new one "
    "(playbooks reset and site), which also removes all services, networks, secrets and configs"
)
SAVE_UNLOCK_KEY = (
    "swarm: Docker creates a new unlock key. Right after this run, read it with `docker swarm unlock-key -q` on a manager, and save it "
    "outside of the swarm as swarm_unlock_key. Without it, the swarm cannot start after all managers were down."
)


@dataclass(frozen=True)
class LocalNode:
    """What the module cluster reads. `swarm` is set on a live manager. `interfaces`, `nodes` and `on_disk` are read only if required.

    `left_state` is the folder with the state of an interrupted recovery. `held` and `local` are only read outside a swarm.
    `stranded` says that another data folder has the state of a swarm.
    """

    membership: Membership
    swarm: Item | None = None
    interfaces: Interfaces = field(default_factory=dict)
    gossip_port_free: bool = True
    nodes: tuple[Item, ...] = ()
    on_disk: OnDisk = field(default_factory=OnDisk)
    left_state: str = ""
    held: Mapping[str, Any] | None = None
    stranded: Problem | None = None
    local: LocalAddresses = field(default_factory=LocalAddresses)


@dataclass(frozen=True)
class RequestedCluster:
    """The requested settings by option name, the addresses of this host, and the secrets to rotate.

    `signing_ca_key` is the key of the value signing_ca_cert. It is only in the body of the call that changes this certificate.
    """

    values: Mapping[str, Any]
    addresses: Addresses = field(default_factory=Addresses)
    availability: str | None = None
    rotate: tuple[str, ...] = ()
    signing_ca_key: str | None = field(default=None, repr=False)
    force_new_cluster: bool = False
    unlock_key: str = field(default="", repr=False)
    restart_docker: bool = True


def plan_cluster(requested: RequestedCluster, found: LocalNode) -> Plan[LocalNode]:
    """Return the plan to create a swarm if this host is in none, and otherwise to change the settings that differ."""
    membership = found.membership
    if requested.force_new_cluster:
        return _force_new_cluster(requested, found)
    if membership.state == "inactive":
        return with_first_bridge(_init(requested, found), found.local)
    if not membership.live_manager or found.swarm is None:
        return Plan(found, found, problems=(not_a_live_manager(membership, "swarm"),))
    return _update(requested, found, found.swarm)


def _init(requested: RequestedCluster, found: LocalNode) -> Plan[LocalNode]:
    restart, problems = plan_restart(found.held, "swarm", requested.restart_docker)
    problems += address_problems(requested.addresses, found.interfaces, found.membership.engine_version, "swarm")
    problems += left_state_problems(found.left_state, "swarm")
    if found.stranded:
        problems += (found.stranded,)
    # Pools without a size stop the allocator permanently ("invalid pools size: 0", seen with Engine 20.10).
    addresses = without_interface_names(requested.addresses, found.interfaces)
    base = {"Spec": {"Name": "default"}, "SubnetSize": DEFAULT_SUBNET_SIZE, **addresses.body()}
    if root_ca.OPTION in requested.values:
        external = requested.values.get("external_cas") or ()
        problems += tuple(root_ca.signer_problems(requested.values[root_ca.OPTION], requested.signing_ca_key, external))
    body = write(SWARM, requested.values, base)
    body.pop("TLSInfo", None)
    # Docker ignores a size without a pool (swarmkit manager/manager.go)
    if body["SubnetSize"] != DEFAULT_SUBNET_SIZE and not body.get("DefaultAddrPool"):
        body["DefaultAddrPool"] = [DEFAULT]
    body["Spec"] = _with_key(body["Spec"], requested)
    if requested.availability:
        body["Availability"] = requested.availability
    at = f" at {requested.addresses.advertise_addr}" if requested.addresses.advertise_addr else ""
    step = Step("init", "swarm", f"create a swarm on this host{at}", Call("POST", "/swarm/init", body=body))
    defaults = {row.option: row.absent for row in SWARM}
    after = LocalNode(
        replace(
            found.membership, state="active", control=True, node_addr=resolved(requested.addresses.advertise_addr or "", found.interfaces)
        ),
        Item("swarm", merged(SWARM, requested.values, defaults)),
        found.interfaces,
    )
    step = replace(step, impact=_shared_pools(body.get("DefaultAddrPool") or [DEFAULT], found.local))
    return Plan(found, after, (*restart, *wait_for_gossip_port(found.gossip_port_free), step), problems)


def _shared_pools(pools: Sequence[str], host: LocalAddresses) -> str:
    """Return the impact if the swarm and the Engine take subnets from the same range. Neither knows those of the other."""
    fix = "Set another `default_addr_pool` in swarm_settings (module cluster) now: it cannot change later"
    effect = "Docker rejects the tasks of an overlay network that gets the subnet of a bridge"
    shared = {pool: ", ".join(base for base, _size in host.pools if overlap(pool, base)) for pool in pools}
    overlaps = [f"its pool {pool} overlaps {POOLS_SETTING} of the Engine ({own})" for pool, own in shared.items() if own]
    return ". ".join((*overlaps, effect, fix)) if overlaps else ""


def _force_new_cluster(requested: RequestedCluster, found: LocalNode) -> Plan[LocalNode]:
    """Plan a new cluster from the state of this host. The settings are part of this state, and are not compared in the same run."""
    steps, problems = plan_new_cluster(
        requested.addresses, found.membership, found.interfaces, found.on_disk, has_key=bool(requested.unlock_key)
    )
    if not steps:
        return Plan(found, found, problems=problems)
    address = resolved(requested.addresses.advertise_addr or found.membership.node_addr, found.interfaces)
    only_manager = replace(found.membership, state="active", control=True, error="", node_addr=address, managers=())
    return with_first_bridge(Plan(found, replace(found, membership=only_manager), steps, problems), found.local)


def _update(requested: RequestedCluster, found: LocalNode, swarm: Item) -> Plan[LocalNode]:
    rotating = root_ca.rotates_to_requested(requested.values, swarm)
    changes = tuple(
        change for change in differences(SWARM, requested.values, swarm.values) if not (rotating and change.option == root_ca.OPTION)
    )
    fixed = [change for change in changes if not change.mutable]
    ignored = [change for change in fixed if _is_ignored_size(change, requested, swarm)]
    problems = [Problem("swarm", str(change), IMMUTABLE_FIX) for change in fixed if change not in ignored]
    problems += [Problem("swarm", str(change), SIZE_FIX) for change in ignored]
    problems += [
        Problem("swarm", str(difference), READDRESS)
        for difference in address_differences(requested.addresses, found.membership, found.interfaces)
    ]
    problems += root_ca.rotation_problems(requested.values, requested.rotate)
    warnings = tuple(root_ca.blocking_nodes(swarm, found.nodes))
    mutable = tuple(change for change in changes if change.mutable)
    if not mutable and not requested.rotate:
        return Plan(found, found, problems=tuple(problems), warnings=warnings)
    values: dict[str, Any] = {change.option: requested.values[change.option] for change in mutable}
    document = write(SWARM, values, swarm.document)
    result = merged(SWARM, values, swarm.values)
    problems += _unlock_key_problems(requested, values, swarm)
    if root_ca.OPTION in values:
        problems += root_ca.signer_problems(values[root_ca.OPTION], requested.signing_ca_key, result["external_cas"])
    if "ca" in requested.rotate or root_ca.OPTION in values:
        problems += root_ca.stale_node_problems(found.nodes)
    if "ca" in requested.rotate:
        ca_config = document["Spec"].setdefault("CAConfig", {})
        ca_config["ForceRotate"] = int(ca_config.get("ForceRotate") or 0) + 1
        result[root_ca.OPTION] = ""  # the new certificate is not known yet
    query = {"version": swarm.version, **{ROTATIONS[secret]: True for secret in requested.rotate if ROTATIONS[secret]}}
    call = Call("POST", "/swarm/update", query, _with_key(document["Spec"], requested))
    after = replace(swarm, values=result, document=document)
    return Plan(found, replace(found, swarm=after), (_update_step(mutable, requested.rotate, call),), tuple(problems), warnings)


def _is_ignored_size(change: Difference, requested: RequestedCluster, swarm: Item) -> bool:
    """Return whether the swarm can be from `docker swarm init` or a version before 1.7.0, with a size and no pool."""
    has_default = swarm.values["subnet_size"] == DEFAULT_SUBNET_SIZE
    return change.option == "subnet_size" and has_default and not requested.values.get("default_addr_pool")


def _with_key(spec: Mapping[str, Any], requested: RequestedCluster) -> Mapping[str, Any]:
    """Return the spec with the key of a new root certificate."""
    ca_config = spec.get("CAConfig") or {}
    if "SigningCACert" not in ca_config or not requested.signing_ca_key:
        return spec
    return {**spec, "CAConfig": {**ca_config, "SigningCAKey": requested.signing_ca_key}}


def _unlock_key_problems(requested: RequestedCluster, values: Mapping[str, Any], swarm: Item) -> list[Problem]:
    autolock = values.get("autolock_managers", swarm.values["autolock_managers"])
    if "unlock_key" not in requested.rotate or autolock:
        return []
    fix = "Set autolock_managers: true, or remove unlock_key from rotate"
    return [Problem("swarm", "there is no unlock key to rotate, because autolock_managers is false", fix)]


def _update_step(changes: tuple[Difference, ...], rotate: tuple[str, ...], call: Call) -> Step:
    roots = [change for change in changes if change.option == root_ca.OPTION]
    settings = [
        describe_change(change.option, root_ca.with_fingerprints(change.found), root_ca.with_fingerprints(change.requested))
        for change in changes
        if change.option != root_ca.OPTION
    ]
    parts = []
    if settings:
        parts.append(f"update the swarm: {', '.join(settings)}")
    parts += [root_ca.describe_rotation(change.requested, change.found) for change in roots]
    if rotate:
        parts.append("rotate the " + ", ".join(_secret(secret) for secret in rotate))
    action = "rotate" if rotate or roots else "update"
    return Step(action, "swarm", "; ".join(parts), call, root_ca.IMPACT if roots or "ca" in rotate else "")


def _secret(name: str) -> str:
    return "root CA" if name == "ca" else name.replace("_", " ")


def new_key_warnings(before: Item | None, after: Item | None, rotate: Collection[str]) -> tuple[str, ...]:
    """Warn if Docker creates a key.

    It does each time that autolock is turned on, so a saved one does not help (swarmkit: UpdateCluster).
    Only an unlocked manager shows the unlock key. If all managers restart before the user has saved it, the swarm is lost.
    """
    if _has_autolock(after) and (not _has_autolock(before) or "unlock_key" in rotate):
        return (SAVE_UNLOCK_KEY,)
    return ()


def _has_autolock(swarm: Item | None) -> bool:
    return bool(swarm and swarm.values.get("autolock_managers"))
