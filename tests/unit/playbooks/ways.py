# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One application, and each way in which it can reach the swarm.

Ansible takes a way on the simulated hosts, which record the options of each module.
The real modules then get these options on a simulated Engine, once for each situation.
For a change of the members or their ports, the hosts themselves remember the state of the swarm.
"""

import json
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.scope import TAGS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import apply_stacks, load_stacks
from fakes.engine import Json
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine

from .conftest import CHANGED, Node, Play, Played, address
from .simulated_swarm import GOSSIP, MANAGEMENT, NOT_REACHED, Swarm

PASSWORD = "planted-password"
PGDATA = "/var/lib/postgresql/data"
PLACED = {"placement": {"constraints": ["node.hostname == node2"]}}
SCHEDULED = {"mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}}
WEB = {"image": "web:1", "networks": ["back"], "secrets": ["key"], "configs": ["page"]}
SERVICES = [
    {"name": "shop_web", **WEB, "command": "/serve 80", "publish": ["8080:80", "9090:90"]},
    {"name": "shop_db", "image": "postgres:17", "mounts": [f"data:{PGDATA}"], **PLACED},
    {"name": "shop_tick", "image": "web:1", **SCHEDULED},
]
COMPOSE = {
    "services": {
        "web": {**WEB, "entrypoint": "/serve 80", "ports": ["8080:80", "9090:90"]},
        "db": {"image": "postgres:17", "volumes": [f"data:{PGDATA}"], "deploy": PLACED},
        "tick": {"image": "web:1", "deploy": SCHEDULED},
    },
    "networks": {"back": {"external": True}},
    "secrets": {"key": {"external": True}},
    "configs": {"page": {"external": True}},
    "volumes": {"data": {"external": True}},
}
INVENTORY = {
    "swarm_ingress": {"mtu": 1400},
    "swarm_networks": [{"name": "back", "encrypted": True}],
    "swarm_secrets": [{"name": "key", "content": PASSWORD}],
    "swarm_configs": [{"name": "page", "content": "hello"}],
    "swarm_volumes": [{"name": "data"}],
    "swarm_containers": [{"name": "agent", "image": "agent:1"}],
    "swarm_published": [{"port": 8080, "sources": ["192.0.2.0/24"]}],
    "swarm_checks": [{"service": "shop_web", "port": 80, "path": "/ready"}],
}
RUNNING = {"stack": "", "is_job": False, "is_database": False, "is_stopped": False, "labels": {}}
LISTING = {
    "_published": {},
    "networks": [],
    "attachments": [],
    "_releases": {"kept": {}, "jobs": {}, "services": [{"name": name, **RUNNING} for name in ("shop_web", "shop_db")]},
}
ON_ENGINE = ("networks", "secrets", "configs", "services", "stacks")
OF_HOSTS = ("engine", "host", "gwbridge", "cluster", "nodes", "volume_backups", "floating")
"""These phases have no steps, since the swarm exists."""


@dataclass(frozen=True)
class Way:
    """Our `playbook` with its extra variables, or else the user's `own_play`."""

    playbook: str = ""
    extra: Json = field(default_factory=dict)
    own_play: Json = field(default_factory=dict)
    has_compose_file: bool = False
    tags: str = "all"
    arguments: tuple[str, ...] = ()
    area: str = ""
    """The only tag or role of this way."""


def _roles(*names: str) -> list[str]:
    return [f"meshwork.swarm.{name}" for name in names]


ROLES = _roles("ingress", "networks", "volumes", "containers", "services")
MODULES = [
    {"meshwork.swarm.ingress_network": INVENTORY["swarm_ingress"]},
    *(
        {f"meshwork.swarm.{kind}": {kind: f"{{{{ swarm_{kind} }}}}"}}
        for kind in ("networks", "volumes", "containers", "secrets", "configs", "services")
    ),
]
WAYS = {
    "site": Way("site"),
    "site for objects": Way("site", tags="networks,services"),
    "service": Way("service", {"service": "shop_web,shop_db,shop_tick"}),
    "stack": Way("stack", {"stack": "shop"}, has_compose_file=True),
    "restart": Way("restart", {"service": "shop_web,shop_db"}),
    "rollback": Way("rollback", {"service": "shop_db"}),
    "roles": Way(own_play={"hosts": "swarm", "roles": ROLES}),
    "roles on a worker": Way(own_play={"hosts": "w1", "roles": ROLES + _roles("stacks")}, has_compose_file=True),
    "modules": Way(own_play={"hosts": "m1", "tasks": MODULES}),
}

ALONE = {
    **{f"tag {area}": Way("site", has_compose_file=area == "stacks", tags=area, area=area) for area in TAGS},
    **{
        f"role {area}": Way(own_play={"hosts": "swarm", "roles": _roles(area)}, has_compose_file=area == "stacks", area=area)
        for area in TAGS
    },
}
PARTS = {
    "site": WAYS["site"],
    "without firewall": Way("site", arguments=("--skip-tags", "firewall")),
    "only m1": Way("site", arguments=("--limit", "m1")),
    "only w2": Way("site", arguments=("--limit", "w2")),
    "module nodes": Way(own_play={"hosts": "m1", "tasks": [{"meshwork.swarm.nodes": {"nodes": [{"id": "id-w2", "role": "manager"}]}}]}),
}
"""Other ways to do a part of `site`, and the whole as their measure."""


def write(path: Path, content: Any) -> str:
    path.write_text(json.dumps(content))
    return str(path)


def playbook_of(way: Way, folder: Path) -> str:
    return way.playbook or write(folder / "play.yml", [{"gather_facts": False, **way.own_play}])


@dataclass(frozen=True)
class Change:
    """An inventory that differs from a working swarm of m1, w1 and w2, whose service web has the limited port 8080.

    w2 `was` a worker, a manager or in no swarm, and is in the group of the role that it `becomes`. With "", the inventory lacks it.
    """

    was: str = "worker"
    becomes: str = "worker"
    variables: Json = field(default_factory=dict)
    of_w2: Json = field(default_factory=dict)
    port: int = 8080
    is_stranded: bool = False
    """Whether w2 was promoted behind its closed port."""

    def swarm(self) -> Swarm:
        """Return the swarm before the change."""
        roles = {"m1": "manager", "w1": "worker", "w2": self.was}
        peers = [address(name, roles) for name, role in roles.items() if role]
        hosts = {}
        for name, role in roles.items():
            ports = sorted([GOSSIP, *[MANAGEMENT] * (role == "manager")])
            rules = {"peers": peers, "ports": ports, "limits": [8080]} if role else {"peers": [], "ports": [], "limits": []}
            hosts[name] = {"address": address(name, roles), "role": role, "error": "", **rules}
        if self.is_stranded:
            hosts["w2"].update(role="manager", error=NOT_REACHED)
        return Swarm({"hosts": hosts, "encrypted": [], "published": [8080], "harm": [], "steps": []})

    def run(self, way: Way, play: Play, folder: Path) -> tuple[Played, Swarm]:
        """Take a way, and return the swarm afterwards."""
        swarm = self.swarm()
        state = write(folder / "swarm.json", swarm.state)
        inventory = {
            "swarm_services": [{"name": "web", "image": "web:1", "publish": [f"{self.port}:80"]}],
            "swarm_published": [{"port": self.port, "sources": ["192.0.2.0/24"]}],
            **self.variables,
        }
        if way.has_compose_file:
            networks = {network["name"]: {"driver_opts": {"encrypted": ""}} for network in inventory.pop("swarm_networks", ())}
            compose = {"services": {"web": {"image": "web:1", "ports": [f"{self.port}:80"], "networks": list(networks)}}}
            stack = {"name": "shop", "files": [write(folder / "compose.yml", {**compose, "networks": networks})]}
            inventory.update(swarm_services=[], swarm_stacks=[stack])
        nodes = {}
        for name, host in swarm.hosts.items():
            variables = {**inventory, **(self.of_w2 if name == "w2" else {})}
            nodes[name] = Node(host["role"] or "worker", "swarm1" if host["role"] else "", variables=variables, results={"_swarm": state})
        groups = {"swarm_managers": ["m1"], "swarm_workers": ["w1"]}
        if self.becomes:
            groups[f"swarm_{self.becomes}s"].append("w2")
        done = play(playbook_of(way, folder), nodes, "--tags", way.tags, *way.arguments, groups=groups, listing=LISTING)
        return done, Swarm(json.loads(Path(state).read_text()))


@dataclass
class Trip:
    """The runs of one way."""

    way: Way
    play: Play
    run_module: Runner
    folder: Path

    def run(self, *arguments: str, **variables: Any) -> Played:
        """Run Ansible with further arguments, and further variables in the inventory."""
        entries: Json = {"swarm_services": SERVICES}
        if self.way.has_compose_file:
            entries = {"swarm_stacks": [{"name": "shop", "files": [self.write("compose.yml", COMPOSE)]}]}
        inventory = {**INVENTORY, **entries, **variables}
        hosts = {"m1": Node("manager", variables=inventory), "w1": Node(variables=inventory)}
        playbook = playbook_of(self.way, self.folder)
        plans = {"*": {**{phase: {} for phase in OF_HOSTS}, "job_timers": CHANGED}}
        # these tags create no network
        listing = {**LISTING, "networks": [{"name": "back"}]} if self.way.tags in ("services", "stacks") else LISTING
        return self.play(playbook, hosts, "--diff", "--tags", self.way.tags, *arguments, listing=listing, plans=plans, **self.way.extra)

    def write(self, name: str, content: Any) -> str:
        return write(self.folder / name, content)

    @cached_property
    def done(self) -> Played:
        """The run that succeeds."""
        done = self.run()
        assert done.returncode == 0, done.output
        return done

    @cached_property
    def swarm(self) -> SchedulingEngine:
        """A new swarm after that run."""
        engine = SchedulingEngine.with_three_nodes()
        self.apply(engine)
        return engine

    def apply(self, engine: SchedulingEngine, ssh_of_worker: str = "22/tcp") -> str:
        """Run the real modules on an Engine, and return the first error."""
        for call in self.done.calls:
            if call.module not in ON_ENGINE:
                continue
            # no program answers behind the simulated ports
            options = {**call.options, "_skip_checks": True} if "_checks" in call.options else dict(call.options)
            for host in options.get("_listeners", ()):
                if host["name"] == "w1":
                    host["ssh"] = [ssh_of_worker]
            result = self._deploy(engine, options) if call.module == "stacks" else self.run_module(call.module, engine, options)
            if result.get("failed"):
                return result["msg"]
        return ""

    def _deploy(self, engine: SchedulingEngine, options: Json) -> Json:
        request = load_stacks({**options, "docker_host": "tcp://127.0.0.1:9"})
        plans = plan_modules(request.entries)
        problems = [*map(str, request.problems), *(problem for plan in plans.values() for problem in plan["problems"])]
        if problems:
            return {"failed": True, "msg": "\n".join(problems)}
        return apply_stacks(request, plans, True, lambda name, given: self.run_module(name, engine, given))
