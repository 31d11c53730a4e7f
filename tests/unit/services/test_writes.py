# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No write of a service loses its pin, and a failed one returns a database to its node."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Verdict
from ansible_collections.meshwork.swarm.plugins.module_utils._services.endpoints.stopped import is_stopped
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.auto_pin import has_auto_pin, pin_of
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.writes import write_service
from fakes import docker_cli
from fakes.published import Killed

from .test_auto_pins import loose_on_node2, service
from .test_data_rule import FREE_DB, NEW_ENV, on
from .test_shared_volumes import Stacks

DB = FREE_DB | {"networks": [{"name": "back"}]}
CUTOVER = DB | {"endpoint_mode": "dnsrr"}
each_binding = pytest.mark.parametrize("binding", [{}, {"pinned": True}, on("node2")], ids=["automatic", "pinned", "constraint"])


@pytest.fixture
def swarm(run_module, tmp_path):
    """Three nodes, with a database without a pin on node2."""
    swarm = Stacks(run_module, tmp_path)
    swarm.run("networks", networks=[{"name": "back"}])
    loose_on_node2(swarm, DB)
    return swarm


def fail_the_start(swarm, error):
    def interfere(call):
        if call.path.startswith("/services/") and is_stopped(service(swarm)["Spec"]):
            swarm.engine.interfere = None
            raise error

    swarm.engine.interfere = interfere


def assert_stayed(swarm):
    assert swarm.homes() == {"db": "node2"}
    assert {start.hostname for start in swarm.engine.starts} == {"node2"}


@each_binding
def test_a_refused_cutover_leaves_a_database_on_its_node(swarm, binding):
    fail_the_start(swarm, EngineError("POST", 400, "invalid spec"))
    assert "It starts again without the change" in swarm.deploy(CUTOVER | binding)
    assert_stayed(swarm)


@each_binding
def test_the_retry_of_a_killed_cutover_leaves_a_database_on_its_node(swarm, binding):
    fail_the_start(swarm, Killed())
    with pytest.raises(Killed):
        swarm.deploy(CUTOVER | binding)
    # Docker deletes the tasks of a service without replicas
    swarm.engine.managed().tasks.clear()
    assert not swarm.deploy(CUTOVER | binding).startswith(("failed", "refused"))
    assert_stayed(swarm)


@each_binding
@pytest.mark.parametrize("entry", [DB, CUTOVER], ids=["update", "cutover"])
def test_on_failure_leaves_a_database_on_its_node(swarm, entry, binding):
    swarm.engine.managed().failing["postgres:17.1"] = 1
    outcome = swarm.deploy(entry | binding | {"image": "postgres:17.1", "on_failure": "rollback"}, wait_timeout=20)
    assert "roll back service db" in outcome
    assert_stayed(swarm)
    assert has_auto_pin(service(swarm)["Spec"])


@each_binding
@pytest.mark.parametrize("state", ["completed", "paused"])
def test_a_rollback_by_docker_leaves_a_database_on_its_node(swarm, state, binding):
    swarm.engine.managed().services[service(swarm)["ID"]]["UpdateStatus"] = {"State": state}
    swarm.create(DB | NEW_ENV | binding)
    docker_cli.service_rollback(swarm.engine, "db")
    assert_stayed(swarm)


@pytest.mark.parametrize("change", [NEW_ENV, {"pinned": True}])
def test_a_spec_without_the_pin_removes_it_only_on_request(swarm, change):
    loose = service(swarm)["Spec"]
    del loose["TaskTemplate"]["Placement"]
    swarm.create(DB | change)
    pinned = service(swarm)
    kept = write_service(pinned, loose, Verdict.JUDGED).body
    assert (pin_of(kept), kept["Labels"]) == ("node.hostname == node2", pinned["Spec"]["Labels"])
    assert write_service(pinned, loose, Verdict.JUDGED, may_unpin=True).body["TaskTemplate"]["Placement"] == {}


def test_a_write_without_a_verdict_starts_no_task(swarm):
    current = service(swarm)
    spec = current["Spec"]
    assert write_service(current, spec | {"Labels": {"team": "shop"}}, Verdict.UNKNOWN).body["Labels"] == {"team": "shop"}
    ports = {"EndpointSpec": {"Ports": [{"TargetPort": 5432}]}}
    for change in ({"Mode": {"Replicated": {"Replicas": 2}}}, {"TaskTemplate": spec["TaskTemplate"] | {"ForceUpdate": 7}}, ports):
        with pytest.raises(SwarmError, match="without the rule for new tasks"):
            write_service(current, spec | change, Verdict.UNKNOWN)
