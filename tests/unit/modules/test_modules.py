# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All modules: their options and documentation, their messages for invalid input, and secrets in their results."""

import importlib
import json
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import docker.errors
import pytest
import requests
import yaml
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable, MissingLibrary
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Table, argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.read import own_membership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import NODE
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.attachments.model import ATTACHMENT
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import NETWORK
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.model import SWARM
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.model import CONFIG, SECRET
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.module_options import long_forms
from fakes.engine import FakeEngine
from fakes.module import Runner

CHECKOUT = Path(__file__).resolve().parents[3]
FRAGMENTS = "ansible_collections.meshwork.swarm.plugins.doc_fragments."
PACKAGE = "ansible_collections.meshwork.swarm.plugins.modules."
UTILITIES = "ansible_collections.meshwork.swarm.plugins.module_utils."
ALL = sorted(path.stem for path in (CHECKOUT / "plugins" / "modules").glob("*.py"))
EACH = pytest.mark.parametrize("name", ALL)
ON_CONTROLLER = (
    "_decide",
    "_show",
    "_diagnosis",
    "stacks",
)
"""Modules whose action plugin does all the work."""
EACH_ON_HOSTS = pytest.mark.parametrize("name", [name for name in ALL if name not in ON_CONTROLLER])
TABLES: dict[str, tuple[Table, str]] = {
    "cluster": (SWARM, ""),
    "nodes": (NODE, "nodes"),
    "networks": (NETWORK, "networks"),
    "services": (SERVICE, "services"),
    "secrets": (SECRET.table, "secrets"),
    "configs": (CONFIG.table, "configs"),
    "attachments": (ATTACHMENT, "attachments"),
}


class Spec(Exception):
    """Raised in place of AnsibleModule, with its arguments."""

    def __init__(self, **arguments: Any) -> None:
        super().__init__()
        self.arguments = arguments


@pytest.fixture
def spec_of(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Returns the argument spec of a module."""

    def read(name: str) -> dict[str, Any]:
        def stop(**arguments: Any) -> None:
            raise Spec(**arguments)

        module = importlib.import_module(PACKAGE + name)
        monkeypatch.setattr(module, "AnsibleModule", stop)
        with pytest.raises(Spec) as raised:
            module.main()
        assert raised.value.arguments["supports_check_mode"] is True
        found: dict[str, Any] = raised.value.arguments["argument_spec"]
        return found

    return read


def documented(name: str) -> dict[str, Any]:
    """The documented options of a module, including those of its fragments."""
    documentation = yaml.safe_load(importlib.import_module(PACKAGE + name).DOCUMENTATION)
    found: dict[str, Any] = dict(documentation.get("options") or {})
    for fragment in documentation.get("extends_documentation_fragment") or ():
        file, _dot, section = fragment.removeprefix("meshwork.swarm.").partition(".")
        texts = importlib.import_module(FRAGMENTS + file).ModuleDocFragment
        found.update(yaml.safe_load(getattr(texts, section.upper() or "DOCUMENTATION")).get("options") or {})
    return found


def flattened(options: Mapping[str, Any], suboptions: str, above: str = "") -> Iterator[tuple[str, str, Any, Any, Any, bool]]:
    """Each option with the properties that the argument spec and the documentation have in common."""
    for name, option in options.items():
        inner = option.get(suboptions)
        yield (
            above + name,
            option.get("type", "str"),
            option.get("elements"),
            tuple(option.get("choices") or ()),
            option.get("default"),
            bool(option.get("required")),
        )
        if inner:
            yield from flattened(inner, suboptions, f"{above}{name}.")


@EACH_ON_HOSTS
def test_the_documentation_matches_the_argument_spec(name: str, spec_of: Any) -> None:
    assert sorted(flattened(documented(name), "suboptions")) == sorted(flattened(spec_of(name), "options"))


@pytest.mark.parametrize("name", ON_CONTROLLER)
def test_the_documentation_matches_the_action_plugin(name: str) -> None:
    plugin = importlib.import_module(f"ansible_collections.meshwork.swarm.plugins.action.{name}")
    assert set(documented(name)) == plugin.ActionModule._VALID_ARGS


@pytest.mark.parametrize("name", TABLES)
def test_the_options_match_the_option_table(name: str, spec_of: Any) -> None:
    table, option = TABLES[name]
    spec = spec_of(name)
    options = spec[option]["options"] if option else spec
    rows = argument_spec(table)
    options = {key: value for key, value in options.items() if (name, key) != ("attachments", "team")}
    own = (
        {
            "name",
            "state",
            "id",
            "force",
            "exact",
            "recreate",
            "stack",
            "on_failure",
            "failure_timeout",
            "check_image",
            "_defined_by",
            "_unasked",
            "_deploy",
            "_earlier_release",
            "_vault_base64",
            "keep_previous",
            "_away",
            "container",
            "network",
            "replace",
            "replace_order",
            "parallel_subnet",
            "allowed_teams",
            "allowed_stacks",
            "content",
            "content_base64",
            "src",
            "digest",
        }
        if option
        else {
            *client.argument_spec(),
            *client.address_options(),
            *client.wait_option(),
            "rotate",
            "signing_ca_key",
            "force_new_cluster",
            "restart_docker",
            "unlock_key",
        }
    )
    assert {key: value for key, value in options.items() if key not in own} == rows
    assert {row.option.partition(".")[0] for row in table} == set(rows)


def test_the_role_cluster_supports_every_setting_of_the_module() -> None:
    role = CHECKOUT / "roles" / "cluster"
    specs = yaml.safe_load((role / "meta" / "argument_specs.yml").read_text())["argument_specs"]["main"]["options"]
    settings = {name: (option["type"], option.get("elements")) for name, option in specs["cluster_settings"]["options"].items()}
    assert settings == {name: (option["type"], option.get("elements")) for name, option in argument_spec(SWARM).items()}


@EACH_ON_HOSTS
def test_the_argument_spec_is_valid(name: str, spec_of: Any) -> None:
    spec = spec_of(name)
    empty = {"list": [], "dict": {}, "str": "", "path": ""}
    required = {option: entry.get("choices", [empty[entry["type"]]])[0] for option, entry in spec.items() if entry.get("required")}
    assert ArgumentSpecValidator(spec).validate(required).error_messages == []
    assert ArgumentSpecValidator(spec).validate({**required, "nonesuch": 1}).error_messages


@EACH
def test_return_values_and_examples_are_documented(name: str) -> None:
    module = importlib.import_module(PACKAGE + name)
    returned = yaml.safe_load(module.RETURN)
    assert returned
    assert all(entry["description"] for entry in returned.values())
    examples = yaml.safe_load(module.EXAMPLES)
    assert any(f"meshwork.swarm.{name}" in task for task in examples)


@EACH_ON_HOSTS
def test_examples_are_valid(name: str, spec_of: Any) -> None:
    validator = ArgumentSpecValidator(spec_of(name))
    for task in yaml.safe_load(importlib.import_module(PACKAGE + name).EXAMPLES):
        options = task.get(f"meshwork.swarm.{name}") or {}
        if f"meshwork.swarm.{name}" not in task or "{{" in json.dumps(options):
            continue
        assert validator.validate(long_forms(name, options)).error_messages == [], task["name"]


def test_the_action_group_has_every_module_that_uses_an_engine() -> None:
    """Other modules would fail with the defaults of the group, such as docker_host."""
    runtime = yaml.safe_load((CHECKOUT / "meta" / "runtime.yml").read_text())
    modules = [name for name in ALL if "docker_host" in documented(name)]
    assert sorted(runtime["action_groups"]["swarm"]) == modules
    # restore reads its archive before it connects to an Engine, stacks runs other modules, and for evidence a stopped Engine is no error
    assert {
        *ENGINE_MODULES,
        "_data_manager",
        "_drain_impact",
        "_answers",
        "_engine_documents",
        "_exec",
        "_config_users",
        "_job_timers",
        "_lock",
        "_traffic",
        "_ingress_bypass",
        "_maintenance_host",
        "_maintenance_swarm",
        "_node_addresses",
        "_phases",
        "_rebalance",
        "_status",
        "_wait",
        "_evidence",
        "restore",
        "stacks",
    } == set(modules)


# --- invalid input

ENGINE_MODULES = {
    "attachments": {"attachments": []},
    "containers": {"containers": []},
    "volumes": {"volumes": []},
    "backup": {"path": "/nonesuch/swarm.tar.gz"},
    "cluster": {},
    "cluster_info": {},
    "membership": {"state": "left"},
    "nodes": {"nodes": []},
    "networks": {"networks": []},
    "ingress_network": {},
    "gwbridge": {},
    "services": {"services": []},
    "secrets": {"secrets": []},
    "configs": {"configs": []},
    "_probe": {"facts": {}},
    "_images": {"images": []},
    "_image_references": {"images": []},
}
EACH_ENGINE_MODULE = pytest.mark.parametrize(("name", "options"), ENGINE_MODULES.items())


@EACH_ENGINE_MODULE
def test_a_missing_docker_sdk_is_reported(
    name: str, options: dict[str, Any], run_module: Runner, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setitem(sys.modules, "docker", None)
    result = run_module.ended(name, {**options, "docker_host": f"unix://{tmp_path}/docker.sock"})
    assert result["failed"]
    assert result["msg"] == (
        "The Python library docker is not installed on this host. Install the package python3-docker, or run `pip install docker` for the "
        "Python interpreter that Ansible uses on the host."
    )


@EACH_ENGINE_MODULE
def test_a_stopped_engine_is_reported(name: str, options: dict[str, Any], run_module: Runner, tmp_path: Path) -> None:
    socket = f"unix://{tmp_path}/docker.sock"
    result = run_module.ended(name, {**options, "docker_host": socket})
    assert result["failed"]
    assert result["msg"] == f"No Engine answers at {socket}. Start it (`systemctl start docker`), or set docker_host to its address."


REFUSED = [
    (
        docker.errors.DockerException(
            "Error while fetching server API version: ('Connection aborted.', PermissionError(13, 'Permission denied'))"
        ),
        "No permission to access unix:///x. Run the task with `become: true`, or add the user to the group docker and log in again.",
    ),
    (
        requests.exceptions.ConnectionError("('Connection aborted.', ConnectionRefusedError(111, 'Connection refused'))"),
        "No Engine answers at unix:///x. Start it (`systemctl start docker`), or set docker_host to its address.",
    ),
    (
        requests.exceptions.ReadTimeout("Read timed out. (read timeout=60)"),
        "The Engine at unix:///x did not answer: Read timed out. (read timeout=60)",
    ),
]


@pytest.mark.parametrize(("error", "message"), REFUSED)
def test_a_failed_connection_is_reported_with_a_fix(
    error: Exception, message: str, run_module: Runner, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(**_arguments: Any) -> None:
        raise error

    monkeypatch.setattr("docker.APIClient", refuse)
    result = run_module.ended("cluster", {"docker_host": "unix:///x"})
    assert (result["failed"], result["changed"], result["msg"]) == (True, False, message)


def test_an_old_engine_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    class Old:
        api_version = "1.40"

        def __init__(self, **_arguments: Any) -> None:
            """Accept all arguments."""

    monkeypatch.setattr("docker.APIClient", Old)
    with pytest.raises(
        EngineUnreachable, match=r"only supports API 1\.40\. Upgrade Docker: API 1\.41 \(Engine 20\.10\) or newer is required"
    ):
        client.Engine("unix:///x", 1)


@pytest.mark.parametrize(("offered", "used"), [("1.41", "1.41"), ("1.51", "1.51"), ("1.55", "1.51")])
def test_no_newer_api_is_used_than_the_tested_one(offered: str, used: str, monkeypatch: pytest.MonkeyPatch) -> None:
    urls: list[str] = []

    def request(_method: str, url: str, **_arguments: Any) -> SimpleNamespace:
        urls.append(url)
        return SimpleNamespace(status_code=200, text="{}", json=dict)

    answers = SimpleNamespace(api_version=offered, base_url="http://x", timeout=1, request=request)
    monkeypatch.setattr("docker.APIClient", lambda **_arguments: answers)
    client.Engine("unix:///x", 1).get("/info")
    assert urls == [f"http://x/v{used}/info"]


def test_the_tested_api_has_every_option() -> None:
    for name, (table, _option) in TABLES.items():
        assert max(row.since for row in table) <= (client.SERVICES_API if name == "services" else client.TESTED_API)


def test_a_missing_library_is_named_with_its_package(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    def missing() -> None:
        raise MissingLibrary("pyroute2", "python3-pyroute2")

    engine = FakeEngine()
    assert not run_module("cluster", engine, {})["failed"]
    monkeypatch.setattr(importlib.import_module(UTILITIES + "_operations.swarm.apply"), "interfaces", missing)
    monkeypatch.setattr(client, "Engine", lambda _host, _timeout: engine)
    result = run_module.ended("cluster", {"advertise_addr": "10.0.0.11"})
    assert result["msg"].startswith("The Python library pyroute2 is not installed on this host. Install the package python3-pyroute2")


INVALID = [
    (
        "networks",
        {"networks": [{"name": "a", "subnets": [{"subnet": "10.0.1.1/24"}]}]},
        "networks[0] (a).subnets[0].subnet: '10.0.1.1/24' is not valid. Use a subnet without",
    ),
    (
        "services",
        {"services": [{"name": "a", "image": "x", "limits": {"memory": "lots"}}]},
        "services[0] (a).limits.memory: 'lots' is not valid. Use a size",
    ),
    ("cluster", {"data_path_port": 80}, "data_path_port: 80 is not valid. Use a port from 1024 to 49151."),
    ("cluster", {"advertise_addr": "10.9.9.9"}, "swarm: advertise_addr 10.9.9.9 is not an address of this host"),
    (
        "membership",
        {"remote_addrs": ["10.0.0.11"], "join_token": "x", "advertise_addr": "eth7"},
        "membership: advertise_addr eth7 is neither an address",
    ),
    ("networks", {"networks": [{"name": "a"}]}, "networks: this host is not in a swarm. Run meshwork.swarm.cluster on it first"),
    (
        "services",
        {"services": [{"name": "a", "image": "x"}]},
        "services: this host is not in a swarm. Run meshwork.swarm.cluster on it first",
    ),
    ("nodes", {"nodes": []}, "nodes: this host is not in a swarm. Run meshwork.swarm.cluster on it first"),
    ("ingress_network", {}, "ingress_network: this host is not in a swarm. Run meshwork.swarm.cluster on it first"),
]


@pytest.mark.parametrize(("name", "options", "message"), INVALID)
def test_invalid_input_gives_one_message_and_changes_nothing(name: str, options: dict[str, Any], message: str, run_module: Runner) -> None:
    engine = FakeEngine()
    result = run_module(name, engine, options)
    assert (result["failed"], result.get("changed"), engine.done) == (True, False, [])
    assert result["msg"].startswith(message)
    assert "\n" not in result["msg"]


# --- secrets


def _tokens(engine: FakeEngine) -> tuple[str, str]:
    tokens = engine.managed().cluster["JoinTokens"]
    return tokens["Worker"], tokens["Manager"]


def test_join_tokens_are_in_no_result(run_module: Runner, caplog: pytest.LogCaptureFixture) -> None:
    manager = FakeEngine()
    results = [run_module("cluster", manager, {"advertise_addr": "eth0"})]
    worker, admin = _tokens(manager)
    for address, role, token in (("10.0.0.12", "worker", worker), ("10.0.0.13", "manager", admin)):
        host = FakeEngine(address, "other", hosts=manager.hosts)
        options = {"role": role, "remote_addrs": ["10.0.0.11:2377"], "join_token": token}
        results += [run_module("membership", host, options, check=check) for check in (True, False, False)]
        wrong = FakeEngine("10.0.0.14", "wrong", hosts=manager.hosts)
        results.append(run_module("membership", wrong, {**options, "join_token": token + "x"}))
    results += [run_module("cluster", manager, {"task_history_retention_limit": number}) for number in (2, 2)]
    gather = ["swarm", "nodes", "networks", "services", "tasks"]
    results.append(run_module("cluster_info", manager, {"gather": gather}))
    assert [result["failed"] for result in results].count(True) == 2, "only the runs with a wrong token fail"
    output = json.dumps(results) + caplog.text
    assert worker not in output
    assert admin not in output
    assert "SWMTKN" not in output


@pytest.mark.parametrize("address", ["0.0.0.0", "127.0.0.1", "::", ""])
def test_the_address_of_a_leader_can_come_from_raft(run_module: Runner, address: str) -> None:
    """With 0.0.0.0, a proxy would connect to itself."""
    manager = FakeEngine()
    run_module("cluster", manager, {})
    manager.node["Status"]["Addr"] = address
    (node,) = run_module("cluster_info", manager, {"gather": ["nodes"]})["nodes"]
    assert node["address"] == "10.0.0.11"


def test_join_tokens_are_returned_if_gathered(run_module: Runner) -> None:
    manager = FakeEngine()
    run_module("cluster", manager, {})
    worker, admin = _tokens(manager)
    result = run_module("cluster_info", manager, {"gather": ["join_tokens"]})
    assert result["join_tokens"] == {"worker": worker, "manager": admin}


def test_plans_and_steps_do_not_show_tokens() -> None:
    module = importlib.import_module(UTILITIES + "_cluster.membership.apply")
    manager = FakeEngine()
    manager.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    requested = module.RequestedMembership(remote_addrs=("10.0.0.11:2377",), join_token=_tokens(manager)[0])
    plan = module.plan_membership(requested, module.HostMembership(own_membership(FakeEngine())))
    assert plan.steps[0].call.body["JoinToken"] == _tokens(manager)[0]
    cluster = importlib.import_module(UTILITIES + "_operations.swarm.apply")
    found = cluster.LocalNode(own_membership(manager), cluster.read_swarm(manager.get("/swarm")))
    change = cluster.plan_cluster(cluster.RequestedCluster({"snapshot_interval": 1}), found)
    step = plan.steps[0]
    for shown in (requested, plan, plan.table(), step, step.call, step.shown(), found, change, change.steps[0].call.body):
        assert "SWMTKN" not in f"{shown} {shown!r}"


def test_cluster_info_works_outside_a_swarm(run_module: Runner) -> None:
    result = run_module("cluster_info", FakeEngine(), {"gather": ["swarm", "nodes"]})
    assert (result["failed"], result["changed"], result["membership"]["state"]) == (False, False, "inactive")
    assert "nodes" not in result
