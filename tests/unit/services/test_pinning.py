# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `pinned`, and the warnings of an update about local data and Traefik."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import InvalidOption
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import read_node
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.data_steps import DataFacts
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.model import RequestedServices, Services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.plan import plan_services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE, read_service
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.traefik import traefik_gap
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.options import with_stack_options

DB = {"name": "db", "image": "store:1", "mounts": [{"type": "volume", "source": "db", "target": "/data"}]}
PINNED = {**DB, "pinned": True}
NOTE = "io.meshwork.swarm.pinned.db"


class Swarm:
    """Applies the plans to documents of nodes and services."""

    def __init__(self, hostnames=("node1", "node2", "node3"), exact=False):
        self.exact, self.specs, self.running = exact, {}, []
        self.nodes = {
            f"n{number}": {
                "Spec": {"Role": "worker" if number > 1 else "manager"},
                "Description": {"Hostname": name},
                "Status": {"State": "ready"},
            }
            for number, name in enumerate(hostnames, 1)
        }

    def plan(self, *entries):
        version = {"Version": {"Index": 1}}
        tasks = {"db": [{"NodeID": node, "DesiredState": "running", "Status": {"State": "running"}} for node in self.running]}
        found = Services(
            tuple(read_service({"ID": name, "Spec": spec, **version}) for name, spec in self.specs.items()),
            desired_tasks={"db": 1},
            nodes=tuple(read_node({"ID": name, **node, **version}) for name, node in self.nodes.items()),
            tasks=tasks,
            data=DataFacts(tasks),
        )
        exact = frozenset(each["name"] for each in entries if self.exact)
        return plan_services(RequestedServices(parse_items(SERVICE, entries, "services"), exact=exact), found)

    def deploy(self, *entries):
        plan = self.plan(*entries)
        assert not plan.problems
        for step in plan.steps:
            if step.name:
                self.specs[step.name] = step.call.body
            else:
                self.nodes[step.call.path.split("/")[2]]["Spec"] = step.call.body
        assert self.plan(*entries).steps == ()
        return plan

    def constraints(self, name="db"):
        return (self.specs[name]["TaskTemplate"].get("Placement") or {}).get("Constraints") or []

    def noted(self):
        return [name for name, node in self.nodes.items() if NOTE in node["Spec"].get("Labels", {})]


@pytest.fixture(params=[False, True], ids=["entry", "stack"])
def swarm(request):
    """A database that runs on node3."""
    found = Swarm(exact=request.param)
    found.deploy({**DB, "pinned": False})
    del found.specs["db"]["Labels"]["io.meshwork.swarm.pinned"]
    found.running = ["n3"]
    return found


def test_service_is_pinned_to_the_node_of_its_task_without_a_restart(swarm):
    plan = swarm.deploy(PINNED)
    assert (swarm.constraints(), swarm.noted()) == (["node.hostname == node3"], ["n3"])
    assert ([step.impact for step in plan.steps], plan.warnings) == (["", ""], ())


@pytest.mark.parametrize("option", [{"pinned": True}, {}])
def test_pin_survives_other_changes_while_its_node_is_down(swarm, option):
    swarm.deploy(PINNED)
    swarm.running, swarm.nodes["n3"]["Status"]["State"] = [], "down"
    swarm.deploy({**DB, **option, "image": "store:2", "placement": {"constraints": ["node.role == worker"]}})
    assert swarm.constraints() == ["node.hostname == node3", "node.role == worker"]


def test_removed_service_returns_to_its_data(swarm):
    swarm.deploy(PINNED)
    swarm.specs, swarm.running = {}, []
    assert swarm.deploy(PINNED).steps[0].description.endswith("pinned to node3")


def test_another_client_can_pin_the_service_to_another_node(swarm):
    swarm.deploy(PINNED)
    swarm.specs["db"]["TaskTemplate"]["Placement"]["Constraints"] = ["node.hostname==node2"]
    assert [step.item for step in swarm.deploy(PINNED).steps] == ["node node2", "node node3"]
    assert swarm.noted() == ["n2"]


def test_unpinned_service_keeps_nothing(swarm):
    swarm.deploy(PINNED)
    swarm.deploy({**DB, "pinned": False})
    assert (swarm.constraints(), swarm.noted()) == ([], [])


def test_constraint_that_excludes_the_node_with_the_data_is_refused(swarm):
    swarm.deploy(PINNED)
    problem = swarm.plan({**PINNED, "placement": {"constraints": ["node.role == manager"]}}).problems[0]
    assert "pinned to node3, which has its data and does not meet the constraint 'node.role == manager'" in problem.reason


@pytest.mark.parametrize(("running", "reason"), [(["n2", "n3"], "its tasks run on node2, node3"), ([], "it has no task that shows")])
def test_node_with_the_data_is_never_guessed(swarm, running, reason):
    swarm.running = running
    assert swarm.plan(PINNED).problems[0].reason.startswith(reason)


def test_new_services_are_spread_over_the_workers_first():
    swarm = Swarm()
    swarm.deploy(*({**PINNED, "name": name, "mounts": [{**DB["mounts"][0], "source": name * 2}]} for name in "abc"))
    assert [swarm.constraints(name) for name in "abc"] == [[f"node.hostname == node{number}"] for number in (2, 3, 1)]


def test_hostname_of_two_nodes_is_not_used():
    swarm = Swarm(("node1", "twin", "twin"))
    swarm.deploy(PINNED)
    assert swarm.constraints() == ["node.id == n2"]


def test_placement_of_a_service_that_waits_for_its_node_stays(swarm):
    swarm.specs["db"]["Labels"]["io.meshwork.swarm.hold"] = "{}"
    swarm.specs["db"]["TaskTemplate"]["Placement"] = {"Constraints": ["node.id==n3"]}
    plan = swarm.deploy({**DB, "image": "store:2", "placement": {"constraints": []}})
    assert swarm.constraints() == ["node.id==n3"] and "waits for the node with its data" in plan.warnings[0]


def test_label_that_names_no_mount(swarm):
    assert "has 'cache', which is no mount" in swarm.plan({**DB, "labels": {"meshwork.swarm.disposable": "cache"}}).problems[0].reason


@pytest.mark.parametrize(
    ("labels", "fix"),
    [
        ({"traefik.http.routers.web.rule": "Host(`a`)"}, "traefik.swarm.lbswarm=true"),
        ({"traefik.enable": "true", "traefik.docker.network": "public"}, "traefik.docker.lbswarm=true"),
        ({"traefik.enable": "true", "traefik.swarm.lbswarm": "true"}, ""),
        ({"traefik.enable": "true", "traefik.docker.LBSwarm": "True"}, ""),
        ({"traefik.enable": "false", "traefik.http.routers.web.rule": "Host(`a`)"}, ""),
        ({}, ""),
    ],
)
def test_labels_of_traefik(labels, fix):
    gap = traefik_gap({"Name": "web", "Labels": labels})
    assert fix in gap and bool(gap) == bool(fix)


def roll_back_to_stopped(swarm, hostname):
    """Return to the spec with which a move has stopped the service on its old node."""
    spec = swarm.specs["db"]
    spec["Labels"]["io.meshwork.swarm.stopped"] = '{"replicas": 1}'
    spec["Mode"] = {"Replicated": {"Replicas": 0}}
    spec["TaskTemplate"]["Placement"]["Constraints"] = [f"node.hostname == {hostname}"]
    swarm.running = []


@pytest.mark.parametrize("entry", [PINNED, {"name": "db"}], ids=["deploy", "scale"])
def test_a_rollback_after_a_move_does_not_start_the_service_on_its_old_node(swarm, entry):
    swarm.deploy(PINNED)
    roll_back_to_stopped(swarm, "node2")
    swarm.exact = swarm.exact and "image" in entry
    (problem,) = swarm.plan({**entry, "replicas": 1}).problems
    assert "pinned to node2, but a restore or a move has put its data on node3" in problem.reason
    assert "docker service rollback db" in problem.fix


@pytest.mark.parametrize(("hostname", "labels", "noted"), [("node3", {}, "n3"), ("node2", {"meshwork.swarm.abandon": "node3"}, "n2")])
def test_a_stopped_service_starts_with_its_data_or_with_consent(swarm, hostname, labels, noted):
    swarm.deploy(PINNED)
    roll_back_to_stopped(swarm, hostname)
    swarm.deploy({**PINNED, "replicas": 1, "labels": labels})
    assert swarm.noted() == [noted]


def test_a_stopped_service_without_local_data_starts_on_its_old_node(swarm):
    entry = {**PINNED, "mounts": [], "labels": {"meshwork.swarm.abandon": "db"}}
    swarm.deploy(entry)
    roll_back_to_stopped(swarm, "node2")
    swarm.deploy({**entry, "replicas": 1})
    assert swarm.noted() == ["n2"]


def test_stack_pins_the_services_that_it_names():
    services = [{"name": "shop_db"}, {"name": "shop_web"}]
    entry = {"name": "shop", "pinned": ["db"], "service_labels": {"web": {"a": "b"}}}
    assert with_stack_options(services, entry) == [{"name": "shop_db", "pinned": True}, {"name": "shop_web", "labels": {"a": "b"}}]
    assert with_stack_options(services, {"name": "shop", "unpinned": ["db"]})[0]["pinned"] is False
    assert with_stack_options(services, {"name": "shop", "pinned": None}) == services
    with pytest.raises(InvalidOption, match="db, web"):
        with_stack_options(services, {"name": "shop", "pinned": ["bd"]})
