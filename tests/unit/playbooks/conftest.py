# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the playbooks of the collection with simulated hosts.

The roles, playbooks and filters are real. The Python interpreter of each host is replaced by a program that runs no module. It logs the
module with its options, and returns a prepared result. So a test sees what a run would change, and on which host.
"""

import json
import sys
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import returned_effects
from fakes.playing import Ansible

CHECKOUT = Path(__file__).resolve().parents[3]
STUBBED = ("_images", "stacks")
READING = (
    "_answers",
    "_drain_impact",
    "_wait",
    "_maintenance_host",
    "_maintenance_swarm",
    "_node_state",
    "_traffic",
    "_status",
    "cluster_info",
    "_host_plan",
    "_preflight_host",
    "stat",
    "find",
)
"""Modules that only read."""
PYTHON = """#!{python}
import json, os, sys
name = os.path.basename(sys.argv[1]).removeprefix("AnsiballZ_").removesuffix(".py")
# modules with WANT_JSON get the path of their options; the modules of Ansible contain them
options = json.load(open(sys.argv[2])) if len(sys.argv) > 2 else {{}}
options.update(options.pop("_context", {{}}))
answers = json.load(open({answers!r}))
with open({log!r} + ".runs", "a") as log:
    log.write(json.dumps([{host!r}, name]) + "\\n")

def run(name, options):
    with open({log!r}, "a") as log:
        private = ("_ansible", "_run", "_progress", "_inventory", "_by_name")
        given = {{key: value for key, value in options.items() if not key.startswith(private)}}
        log.write(json.dumps([{host!r}, name, given, bool(options.get("_ansible_check_mode"))]) + "\\n")
    answer = answers.get(name, {{}})
    if name == "cluster_info" and "_ports" in options.get("gather", ()) and "failed" not in answer:
        answer = {{"_listeners": {{"programs": {{}}, "ssh": []}}, **answer}}
    if name == "_answers" and "health_of" in options["request"]:
        answer = {{"health": "health check `true` has not passed: exit code 1"}}
    elif name == "_answers" and "failed" not in answer:
        state = answer["port"][bool(options["request"]["before"])]
        port = {{"name": "port 80/tcp of service web", "service": "web", "node": {host!r}, "state": state, "detail": "reset"}}
        port["is_check"] = False
        ports = [port] if options["request"]["ports"] else []
        results = {{"answers": ports, "remote_checks": [], "fingerprints": {{"web": "1"}}, "warnings": []}}
        answer = {{"check_results": {{**results, "verified": all(port["state"] == "passed" for port in ports)}}}}
    if name == "_host_plan" and "failed" not in answer:
        empty = {{"steps": [], "problems": [], "warnings": [], "pending": [], "results": {{}}, "diff": []}}
        answer = {{"plans": {{entry["name"]: {{**empty, **answer.get(entry["name"], answer["*"])}} for entry in options["plans"]}}}}
    if "_swarm" in answers:
        import simulated_swarm
        return simulated_swarm.answer(answers["_swarm"], {host!r}, name, options, answer)
    return {{"changed": False, **answer}}

sys.path[:0] = {paths!r}
if name == "_phases":
    from simulated_phases import serve
    print(json.dumps(serve(options, run)))
else:
    print(json.dumps(run(name, options)))
"""
PATHS = [str(CHECKOUT / ".build" / "collections"), str(Path(__file__).parent)]
CHANGED = {"steps": [{"action": "update", "description": "apply what the inventory defines"}]}
"""A plan with a change."""

IMAGE = {"name": "nginx:1.27", "reference": "nginx:1.27@sha256:1"}
"""An image that the module image_references returns."""


@dataclass(frozen=True)
class Node:
    """A host. `swarm` is the ID of its swarm, or empty. A host that is not `up` is unreachable. `variables` are in the inventory.

    With an `error`, the module cluster_info fails on the host. `missing` are images that must be copied to it. `answering` are the managers
    that a manager without a leader reaches. `node_id` is that of another host if the inventory has the address of this one twice.
    The module that the host is `refusing` fails. It has no data in the volumes and folders that are `empty`.
    """

    role: str = "worker"
    swarm: str = "swarm1"
    up: bool = True
    leader: bool = True
    group: str = ""
    port: int = 4789
    error: str = ""
    missing: Sequence[str] = ()
    answering: Sequence[str] | None = None
    node_id: str = ""
    refusing: str = ""
    empty: Sequence[str] = ()
    answers: tuple[str, str] = ("passed", "passed")
    """The state of a published port before and after the changes of a run."""
    variables: Mapping[str, Any] = field(default_factory=dict)
    results: Mapping[str, Any] = field(default_factory=dict)
    """The results of further modules. `_swarm` is the file of a swarm that remembers its state: see simulated_swarm.py."""


@dataclass(frozen=True)
class Called:
    """A module that ran on a host."""

    host: str
    module: str
    options: Mapping[str, Any]
    check_mode: bool = False


@dataclass(frozen=True)
class Played:
    """How a run ended."""

    returncode: int
    output: str
    calls: Sequence[Called]
    runs: Sequence[tuple[str, str]]
    """The host and the module of each module run. A run of `_phases` can have several `calls`."""

    @property
    def changes(self) -> list[tuple[str, str]]:
        """The modules that can change something, with their hosts."""
        return [(call.host, call.module) for call in self.calls if call.module not in (*READING, "_lock", "_unlock")]

    def of(self, module: str) -> dict[str, Mapping[str, Any]]:
        """The last options of a module on each host."""
        return {call.host: call.options for call in self.calls if call.module == module}

    @property
    def text(self) -> str:
        """The output without its line breaks."""
        return " ".join(self.output.split())


Play = Callable[..., Played]


def address(name: str, nodes: Mapping[str, Node]) -> str:
    return f"10.97.0.{11 + list(nodes).index(name)}"


def hostname(name: str) -> str:
    """A provider chooses the hostname, so it differs from the name in the inventory."""
    return f"ip-{name[::-1]}"


def listed(name: str, node: Node, nodes: Mapping[str, Node]) -> dict[str, Any]:
    """A node as the swarm lists it."""
    return {
        "id": f"id-{name}",
        "hostname": hostname(name),
        "role": node.role,
        "address": address(name, nodes),
        "state": "ready" if node.up else "down",
        "availability": "active",
        "labels": {},
        "leader": name == next((other for other, each in nodes.items() if each.role == "manager" and each.swarm == node.swarm), ""),
        "reachability": "reachable" if node.role == "manager" else "",
    }


def with_effects(plans: Mapping[str, Any]) -> dict[str, Any]:
    """Add to each plan with changed objects the record that its module returns for them."""
    found = dict(plans)
    for name, plan in plans.items():
        if isinstance(plan, Mapping) and plan.get("diff"):
            (diff,) = plan["diff"]
            found[name] = {**returned_effects(name.removeprefix("stack_"), diff["before"], diff["after"]), **plan}
    return found


def answers(name: str, nodes: Mapping[str, Node], listing: Mapping[str, Any], plans: Mapping[str, Any]) -> dict[str, Any]:
    """The results of the modules on a host."""
    node = nodes[name]
    member = bool(node.swarm)
    manager = member and node.role == "manager"
    live = manager and node.leader
    managers = [f"{address(other, nodes)}:2377" for other, each in nodes.items() if each.role == "manager" and each.swarm == node.swarm]
    own = address(name, nodes) if member else ""
    certificate = {"node_id": f"id-{name}", "role": node.role, "swarm_id": node.swarm, "not_before": 0, "not_after": 9e9}
    membership = {
        "state": "active" if member else "inactive",
        "role": node.role if member else "",
        "node_id": (node.node_id or f"id-{name}") if member else "",
        "node_addr": own,
        "listen_addr": "",
        "data_path_addr": own,
        "data_path_port": node.port if live else 0,
        "cluster_id": node.swarm if live else "",
        "live_manager": live,
        "error": "" if live or not manager else "The swarm does not have a leader",
        "hostname": hostname(name),
        "engine_version": "26.1.0",
        "managers": managers if member else [],
        "answering_managers": node.answering,
        "restart_needed": False,
    }
    host_addresses = {"addresses": [own or address(name, nodes)], "mtus": {"eth0": 1500}, "routes": [], "nameservers": [], "networks": []}
    host = {
        "clock": 1.0,
        "clock_offset": 0.0,
        "address_here": True,
        "address_interface": "eth0",
        "manager_addr": "",
        "manager_addr_here": None,
        "routing_mesh": True if member else None,
    }
    swarm = {"nodes": [listed(other, each, nodes) for other, each in nodes.items() if each.swarm == node.swarm], **listing} if live else {}
    engine = dict.fromkeys(("installed", "running", "enabled", "member"), True)
    return {
        "cluster_info": {"failed": True, "msg": node.error}
        if node.error
        else {
            "membership": membership,
            "host": {**host, "certificate": certificate if member else None},
            "addresses": host_addresses,
            "interfaces": {"eth0": [address(name, nodes)]},
            "local_networks": [],
            "_machine": {"hostname": hostname(name), "empty": node.empty},
            **swarm,
        },
        "daemon_config": {
            **engine,
            **{name: [] for name in ("pending_restart", "missing_packages", "missing_libraries")},
            **dict.fromkeys(("saved_availability", "saved_node_id", "_restart_reason"), ""),
            "_install": {},
        },
        "cluster": {"membership": membership, "steps": []},
        "_image_references": {"images": [IMAGE], "used": []},
        "_images": {**CHANGED, "missing": node.missing, "layers": [], "free": 0},
        "nodes": {"steps": []},
        "_drain_impact": {"downtimes": [], "problems": [], "remaining": {}},
        "_status": {
            "status": {
                "node_id": f"id-{name}",
                "clock": 1.0,
                "is_root": True,
                "error": "",
                **({"swarm": listing.get("_status")} if live else {}),
            }
        },
        "_answers": {"port": node.answers},
        "_rebalance": {"changed": True, "summary": []},
        "_maintenance_host": {"containers": [], "problems": [], "waits": False, "services": {}},
        "_maintenance_swarm": {
            "services": {},
            "expected": {"ports": []},
            "held": False,
            "problems": [],
            "published": [],
            "nodes": swarm.get("nodes", []),
        },
        "_upgrade": {"work": "reboot", "action": "", "engine_version": ""},
        "firewall": {"backend": "nftables"},
        "ping": {"ping": "pong"},
        "_host_plan": {"*": CHANGED, "job_timers": {}, **with_effects({**plans.get("*", {}), **plans.get(name, {})})},
        **node.results,
        node.refusing: {"failed": True, "msg": "The host has refused."},
    }


def inventory(nodes: Mapping[str, Node], groups: Mapping[str, Sequence[str]] | None, folder: Path, log: Path) -> dict[str, Any]:
    """The groups of the inventory. Each host has its own Python interpreter."""
    hosts = {}
    for name, node in nodes.items():
        unreachable = {"ansible_connection": "ssh", "ansible_port": 9, "ansible_ssh_host": "127.0.0.1"}
        connection = {"ansible_connection": "local"} if node.up else unreachable
        hosts[name] = {"ansible_host": address(name, nodes), "ansible_python_interpreter": str(folder / f"python-{name}"), **connection}
        hosts[name].update(node.variables)
        program = folder / f"python-{name}"
        program.write_text(PYTHON.format(python=sys.executable, log=str(log), host=name, answers=str(folder / f"{name}.json"), paths=PATHS))
        program.chmod(0o755)
    named = groups or {
        "swarm_managers": [name for name, node in nodes.items() if node.role == "manager"],
        "swarm_workers": [name for name, node in nodes.items() if node.role != "manager"],
    }
    children = {group: {"hosts": {name: hosts[name] for name in members}} for group, members in named.items()}
    return {"children": children}


@pytest.fixture
def play(tmp_path: Path, ansible: Ansible) -> Play:
    """Runs a playbook on `nodes`, with options of ansible-playbook. `listing` has further results of live managers.

    `plans` has results of the module host_plan: by host ("*" for all hosts), and then by the name of the plan. Without them, every plan has
    a change.
    """
    collection = tmp_path / "ansible_collections" / "meshwork" / "swarm"
    (collection / "plugins" / "modules").mkdir(parents=True)
    # these modules get their options, and their action plugins read no files
    (collection / "plugins" / "action").mkdir()
    for action in (CHECKOUT / "plugins" / "action").glob("*.py"):
        (collection / "plugins" / "action" / action.name).symlink_to(action.with_stem("run") if action.stem in STUBBED else action)
    linked = ("lookup", "module_utils", "plugin_utils")
    for name in ("meta", "roles", "playbooks", *(f"plugins/{each}" for each in linked)):
        (collection / name).symlink_to(CHECKOUT / name)
    for module in (CHECKOUT / "plugins" / "modules").glob("*.py"):
        (collection / "plugins" / "modules" / module.name).write_text("#!/usr/bin/python\n# WANT_JSON\n")

    def run(
        playbook: str,
        nodes: Mapping[str, Node],
        *arguments: str,
        groups: Mapping[str, Sequence[str]] | None = None,
        listing: Mapping[str, Any] | None = None,
        plans: Mapping[str, Any] | None = None,
        parent: str = "swarm",
        **variables: Any,
    ) -> Played:
        log = tmp_path / "log"
        log.write_text("")
        log.with_suffix(".runs").write_text("")
        (tmp_path / "hosts.json").write_text(json.dumps({parent: inventory(nodes, groups, tmp_path, log)}))
        for name in nodes:
            (tmp_path / f"{name}.json").write_text(json.dumps(answers(name, nodes, listing or {}, plans or {})))
        name = playbook if playbook.endswith(".yml") else f"meshwork.swarm.{playbook}"
        command = ["-i", str(tmp_path / "hosts.json"), "-e", json.dumps(variables), name, *arguments]
        done = ansible.play(command, tmp_path, {"ANSIBLE_REMOTE_TEMP": str(tmp_path / "remote")})
        calls = [Called(*json.loads(line)) for line in log.read_text().splitlines()]
        runs = [tuple(json.loads(line)) for line in log.with_suffix(".runs").read_text().splitlines()]
        return Played(done.returncode, done.output, calls, runs)

    return run
