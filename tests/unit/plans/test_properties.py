# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Properties of all plans: after a run, the next plan has no steps, and no step costs the majority of the managers."""

from dataclasses import replace
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item, parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import parse
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.addresses import Addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership, majority
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.plan import (
    HostMembership,
    RequestedMembership,
    plan_membership,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.quorum import tolerance
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import NODE, Nodes, reachable, read_node, ready
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.plan import RequestedNodes, plan_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.check import check_network
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import (
    NETWORK,
    Networks,
    RequestedNetworks,
    read_network,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.plan import (
    Ingress,
    RequestedIngress,
    plan_ingress,
    read_publisher,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.plan import plan_networks
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.model import SWARM, check_swarm, read_swarm
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.plan import LocalNode, RequestedCluster, plan_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.model import RequestedServices, Services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.plan import plan_services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secret_rotation.plan import (
    Contents,
    RequestedContents,
    plan_contents,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets import use
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.model import CONFIG, config_data, generations
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.check import check_service
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.suspended_ports import suspend_ports
from fakes import documents
from fakes.engine import FakeEngine
from fakes.written import nested, options, sensible
from hypothesis import HealthCheck, assume, example, given, settings
from hypothesis import strategies as st

few = settings(max_examples=settings().max_examples * 2 // 5, suppress_health_check=list(HealthCheck))
NAMES = ("front", "back", "store")
OVERLAY_OPTIONS = ("subnets", "ipam_driver", "ipam_opts", "mtu", "driver_opts")
INTERFACES = {"eth0": ("10.0.0.11",), "eth1": ("10.1.0.11", "fd00::11")}
ADDRESSES = st.builds(Addresses, st.sampled_from([None, "eth0", "10.0.0.11", "10.0.0.11:2377"]), st.none(), st.sampled_from([None, "eth0"]))


def accepted(check: Any, *arguments: Any) -> bool:
    """Whether a check accepts its arguments."""
    try:
        check(*arguments)
    except SwarmError:
        return False
    return True


def lists(name: str) -> st.SearchStrategy[list[dict[str, Any]]]:
    """Lists of entries with a name and any options."""
    entry = st.tuples(st.sampled_from(NAMES), st.sampled_from(["present", "present", "absent"]), options(name))
    return st.lists(entry, unique_by=lambda each: each[0], max_size=3).map(
        lambda entries: [{"name": name, "state": state, **nested(sensible(flat))} for name, state, flat in entries]
    )


def requested_networks(entries: list[dict[str, Any]]) -> tuple[Item, ...]:
    """The entries as swarm-wide networks, without the options that these do not support. Ignores examples that are not valid."""
    for entry in entries:
        overlay = entry.get("driver", "overlay") == "overlay"
        unsupported = [
            "config_only",
            "enable_ipv6",
            "config_from" if overlay else "vnis",
            *(() if overlay else ("encrypted", *OVERLAY_OPTIONS)),
        ]
        for option in unsupported:
            entry.pop(option, None)
        for pool in entry.get("subnets") or ():
            pool["aux_addresses"] = None
        if "vnis" in entry:
            entry["vnis"] = entry["vnis"][: len(entry.get("subnets") or ("",))]
        if entry.get("config_from"):
            entry.pop("labels", None)
        entry["scope"] = "swarm"
    items = parse_items(NETWORK, entries, "networks")
    assume(all(accepted(check_network, item) for item in items))
    return items


@few
@given(lists("network"), lists("network"), st.booleans())
def test_a_second_plan_for_networks_has_no_steps(first: list[dict[str, Any]], second: list[dict[str, Any]], exclusive: bool) -> None:
    created = plan_networks(RequestedNetworks(requested_networks(first)), Networks())
    assume(not created.problems)
    found = created.after
    requested = RequestedNetworks(requested_networks(second), exclusive)
    plan = plan_networks(requested, found)
    assume(not plan.problems)
    again = plan_networks(requested, plan.after)
    assert (again.steps, again.problems) == ((), ())
    assert plan.steps or plan.after == plan.before
    names = {item.name for item in plan.after.items}
    assert {item.name for item in requested.items if item.state == "present"} <= names
    assert not {item.name for item in requested.items if item.state == "absent"} & names


@few
@given(lists("service"), lists("service"), st.booleans())
def test_a_second_plan_for_services_has_no_steps(first: list[dict[str, Any]], second: list[dict[str, Any]], exclusive: bool) -> None:
    existing = Services(
        networks=frozenset(NAMES),
        secrets={"key": ("1", "key-2"), "token": ("2", "token")},
        configs={"site": ("3", "site"), "rules": ("4", "rules-2"), "account": ("5", "account")},
    )
    created = plan_services(RequestedServices(_requested_services(first)), existing)
    assume(not created.problems)
    requested = RequestedServices(_requested_services(second), exclusive)
    plan = plan_services(requested, created.after)
    assume(not plan.problems)
    again = plan_services(requested, plan.after)
    assert (again.steps, again.problems) == ((), ())
    assert plan.steps or plan.after == plan.before


@st.composite
def configs(draw: st.DrawFn) -> list[dict[str, Any]]:
    """Entries of configs with contents. The name site-2 is also that of the second object of site."""
    chosen = draw(st.lists(st.sampled_from(["site", "site-2", "rules"]), unique=True, max_size=3))
    state = st.sampled_from(["present", "present", "absent"])
    return [{"name": name, "state": draw(state), "content": draw(st.sampled_from("abc")), **draw(options("config"))} for name in chosen]


def written(*names: str) -> list[dict[str, Any]]:
    """Entries of configs with these names."""
    return [{"name": name, "state": "present", "content": "a"} for name in names]


@few
@example(entries=[written("site", "site-2"), written("site")], exclusive=False, used=set())
@given(st.lists(configs(), min_size=2, max_size=4), st.booleans(), st.sets(st.sampled_from(["site", "site-2", "rules"])))
def test_a_second_plan_for_configs_and_their_services_has_no_steps(
    entries: list[list[dict[str, Any]]], exclusive: bool, used: set[str]
) -> None:
    found = Contents()
    for written in entries:
        items = parse_items(CONFIG.table, written, "configs")
        requested = RequestedContents(items, {each["name"]: each["content"].encode() for each in written}, exclusive=exclusive)
        plan = plan_contents(CONFIG, requested, found)
        if plan.problems:
            continue
        again = plan_contents(CONFIG, requested, plan.after)
        assert (again.steps, again.problems) == ((), ())
        assert plan.steps or plan.after == plan.before
        newest = {name: objects[-1] for name, objects in generations(plan.after.items).items()}
        present = {each["name"]: each["content"].encode() for each in written if each["state"] == "present"}
        assert {name: config_data(newest[name]) for name in present} == present
        assert len({item.name for item in plan.after.items}) == len(plan.after.items)
        assert all(item in newest.values() or item.id in str(plan.after.services) for item in plan.after.items), "kept for a rollback"
        # services use only the newest objects
        held = {identity for service in plan.after.services for identity in use.used(service["Spec"], "config")}
        assert held <= {item.id for item in newest.values()}
        found = replace(plan.after, services=plan.after.services or tuple(_user(newest[name]) for name in sorted(used & set(newest))))


def _user(item: Item) -> dict[str, Any]:
    reference = {"ConfigID": item.id, "ConfigName": item.name, "File": {"Name": "/etc/file"}}
    spec = {"Name": f"user-{item.name}", "Mode": {"Global": {}}, "TaskTemplate": {"ContainerSpec": {"Configs": [reference]}}}
    return {"ID": f"of {item.name}", "Spec": spec}


def _requested_services(entries: list[dict[str, Any]]) -> tuple[Item, ...]:
    for entry in entries:
        entry.setdefault("image", "nginx:1.27")
    items = parse_items(SERVICE, entries, "services")
    assume(all(accepted(check_service, item) for item in items))
    return items


@few
@given(st.data())
def test_a_second_plan_for_the_ingress_network_has_no_steps(data: st.DataObject) -> None:
    flat = data.draw(options("network"))
    values = parse(NETWORK, {key: value for key, value in flat.items() if key in ("subnets", "encrypted", "mtu", "labels")}, "ingress")
    requested = Item(data.draw(st.sampled_from(["ingress", "mesh"])), values, where="ingress_network")
    assume(accepted(check_network, requested))
    engine = FakeEngine()
    engine.do(_init())
    for _read in range(3):
        existing = [read_network(each) for each in engine.get("/networks") if each["Ingress"]]
    services = tuple(
        _publisher(name, data.draw(st.sampled_from(["publishes", "suspended", "both"]))) for name in data.draw(st.sets(SERVICES))
    )
    network = data.draw(st.sampled_from([None, *existing]))
    users = data.draw(st.sampled_from([(), ("web on node1 (running)",)])) if network else ()
    found = Ingress(network, services=services, users=users)
    allowed = RequestedIngress(requested, in_use=True)
    plan = plan_ingress(allowed, found)
    assert not [problem for problem in plan.problems if "usable addresses" not in problem.reason]
    again = plan_ingress(allowed, plan.after)
    assert again.steps == ()
    actions = [step.action for step in plan.steps]
    if "remove" in actions:
        before = plan.steps[: actions.index("remove")]
        assert {step.item for step in before if step.action == "unpublish"} == {f"service {each.name}" for each in found.publishing}
        assert [step.awaits for step in before if step.awaits] == (["unused"] if found.publishing or users else [])
        assert actions[-len(services) :] == ["publish"] * len(services) or not services
    refused = plan_ingress(RequestedIngress(requested), found).problems
    assert bool(set(refused) - set(plan.problems)) == ("unpublish" in actions), "only services that publish ports require in_use"


SERVICES = st.sampled_from(["agent", "dns", "web"])


def _publisher(name: str, state: str) -> Item:
    """A service with published ports, with suspended ports, or with both."""
    spec: dict[str, Any] = {"Name": name, "EndpointSpec": {"Ports": [{"TargetPort": 80, "PublishedPort": 8080, "PublishMode": "ingress"}]}}
    suspended = suspend_ports(spec)
    both = {**suspended, "EndpointSpec": spec["EndpointSpec"]}
    return read_publisher({"ID": name, "Version": {"Index": 1}, "Spec": {"publishes": spec, "suspended": suspended, "both": both}[state]})


def _init() -> Call:
    return Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24})


@few
@given(options("swarm"), ADDRESSES, st.booleans())
def test_a_second_plan_for_the_swarm_has_no_steps(flat: dict[str, Any], addresses: Addresses, is_member: bool) -> None:
    values = parse(SWARM, nested(flat), "cluster")
    assume(accepted(check_swarm, values))
    engine = FakeEngine()
    engine.do(_init())
    member = Membership("active", "n1", "10.0.0.11", "c1", True, managers=(("n1", "10.0.0.11:2377"),))
    found = LocalNode(member, read_swarm(engine.get("/swarm")), INTERFACES) if is_member else LocalNode(Membership(), None, INTERFACES)
    requested = RequestedCluster(values, addresses, signing_ca_key="the key of signing_ca_cert")
    plan = plan_cluster(requested, found)
    if plan.problems:
        fixed = {"data_path_port", "default_addr_pool", "subnet_size"}
        assert is_member and fixed & set(values), "only the fixed settings of an existing swarm can be a problem"
        return
    again = plan_cluster(requested, plan.after)
    assert (again.steps, again.problems) == ((), ())


@few
@given(st.sampled_from(["joined", "left"]), st.sampled_from(["manager", "worker"]), ADDRESSES, st.sampled_from(["", "manager", "worker"]))
def test_a_second_plan_for_the_membership_has_no_steps(state: str, role: str, addresses: Addresses, current_role: str) -> None:
    managers = (("n1", "10.0.0.11:2377"),) if current_role == "manager" else (("n9", "10.0.0.19:2377"),)
    member = Membership("active", "n1", "10.0.0.11", control=current_role == "manager", managers=managers) if current_role else Membership()
    requested = RequestedMembership(state, role, ("10.0.0.19:2377",), "token", addresses, force=True)
    plan = plan_membership(requested, HostMembership(member, INTERFACES))
    if plan.problems:
        assert current_role not in ("", role) and state == "joined"
        return
    again = plan_membership(requested, plan.after)
    assert (again.steps, again.problems) == ((), ())


@st.composite
def swarms(draw: st.DrawFn) -> Nodes:
    """Up to 7 nodes. The leader and a majority of the managers are reachable."""
    documents_ = []
    for number in range(draw(st.integers(1, 7))):
        role = "manager" if number == 0 else draw(st.sampled_from(["manager", "worker"]))
        up = number == 0 or draw(st.booleans())
        engine = FakeEngine(f"10.0.0.{11 + number}", f"node{number + 1}")
        engine.node_id = f"n{number + 1}"
        document = documents.node(engine, role, draw(st.sampled_from(["active", "drain"])), leader=number == 0)
        document["Status"]["State"] = "ready" if up else "down"
        if role == "manager" and not up:
            document["ManagerStatus"]["Reachability"] = "unreachable"
        documents_.append(document)
    managers = [document for document in documents_ if "ManagerStatus" in document]
    alive = [document for document in managers if document["ManagerStatus"]["Reachability"] == "reachable"]
    assume(len(alive) >= majority(len(managers)))
    return tuple(read_node(document) for document in documents_)


@settings(max_examples=settings().max_examples * 3 // 2, suppress_health_check=list(HealthCheck))
@given(swarms(), st.data())
def test_no_step_costs_the_majority(found: Nodes, data: st.DataObject) -> None:
    other = {"manager": "worker", "worker": "manager"}
    entries = []
    for node in found:
        change = data.draw(st.sampled_from(["none", "role", "any"]))
        if change != "none":
            requested = {"role": other[node.values["role"]]} if change == "role" else data.draw(options("node"))
            entries.append({"id": node.id, **requested})
    plan = plan_nodes(RequestedNodes(parse_items(NODE, entries, "nodes", key="id")), found)
    if plan.problems:
        return
    # the members of Raft, the reachable members, and the nodes that are ready
    members = {node.id for node in found if node.values["role"] == "manager"}
    alive = {node.id for node in found if reachable(node)}
    ready_nodes = {node.id for node in found if ready(node)}
    for step in plan.steps:
        node_id = step.call.path.split("/")[2]
        if step.action == "promote" and node_id in ready_nodes:
            members.add(node_id)
            alive.add(node_id)
        if step.action == "demote":
            members.discard(node_id)
            alive.discard(node_id)
        assert len(alive) >= majority(len(members)) and members, f"the majority is lost after: {step.description}"
    again = plan_nodes(RequestedNodes(parse_items(NODE, entries, "nodes", key="id")), plan.after)
    assert (again.steps, again.problems) == ((), ())


@given(st.integers(1, 50))
def test_a_majority_survives_as_many_failures_as_are_tolerated(managers: int) -> None:
    assert managers - tolerance(managers) >= majority(managers) > managers - tolerance(managers) - 1
