# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake Docker Engine with a swarm in memory. It has the same JSON, errors and delays as a real one.

Time passes with each GET, so tests do not sleep. `Delays` sets the delays. The tests in tests/integration/contract run with this fake and
with a real Engine, to prove that both behave the same.
"""

import json
import pickle
import sys
import threading
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client

from . import authority, containers, contents, documents, networks, scheduler, versions
from .refusal import NO_LEADER, Refusal
from .registry import Registry

Json = dict[str, Any]

ANSWERING = threading.RLock()
"""The fake processes one call at a time, even if several threads use it."""
NO_MANAGER = 'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.'
NOT_PART = "This node is not part of a swarm"
ALREADY = 'This node is already part of a swarm. Use "docker swarm leave" to leave this swarm and join another one.'
LAST_MANAGER = (
    "You are attempting to leave the swarm on a node that is participating as a manager. Removing the last manager erases all "
    "current state of the swarm. Use `--force` to ignore this message. "
)
CONTINUES = (
    "Timeout was reached before node joined. The attempt to join the swarm will continue in the background. "
    'Use the "docker info" command to see the current swarm status of your node.'
)


def _copied(value: Any) -> Any:
    """Copy a request or an answer. This is several times as fast as `copy.deepcopy`."""
    return pickle.loads(pickle.dumps(value))


@dataclass
class Delays:
    """The delays of the Engine, as numbers of GETs."""

    allocation: int = 2
    lingering: int = 3
    task_start: int = 3
    task_stop: int = 0
    join: int = 0
    promotion: int = 2
    update: int = 0


@dataclass
class Swarm:
    """The state of one swarm, which its managers share.

    Tasks of images in `failing` end immediately with that exit code. With `update_outcome`, updates end immediately in this state: paused
    or rollback_completed. The swarm has no leader for `electing` more reads.
    """

    cluster: Json
    delays: Delays
    nodes: dict[str, Json] = field(default_factory=dict)
    networks: dict[str, Json] = field(default_factory=dict)
    services: dict[str, Json] = field(default_factory=dict)
    secrets: dict[str, Json] = field(default_factory=dict)
    configs: dict[str, Json] = field(default_factory=dict)
    updating: dict[str, int] = field(default_factory=dict)
    dynamic: Any = field(default_factory=lambda: iter(range(30000, sys.maxsize)))
    tasks: list[Json] = field(default_factory=list)
    attachments: list[Json] = field(default_factory=list)
    cancelled: set[tuple[str, str]] = field(default_factory=set)
    hidden: dict[str, tuple[int, Json]] = field(default_factory=dict)
    lingering: dict[str, tuple[int, Json]] = field(default_factory=dict)
    starting: list[tuple[int, Json]] = field(default_factory=list)
    stopping: list[tuple[int, Json]] = field(default_factory=list)
    promoted: dict[str, int] = field(default_factory=dict)
    rotation: authority.Rotation | None = None
    failing: dict[str, int] = field(default_factory=dict)
    update_outcome: str = ""
    allocator_stopped: bool = False
    electing: int = 0
    predefined: dict[str, Json] = field(default_factory=documents.predefined_networks)
    now: int = 0
    index: int = 10
    subnets: Any = field(default_factory=lambda: iter(range(1, sys.maxsize)))
    addresses: Any = field(default_factory=lambda: iter(range(2, sys.maxsize)))

    def pass_time(self) -> None:
        """Advance the time by one read, and apply the changes that are due."""
        self.now += 1
        self.electing = max(0, self.electing - 1)
        for network_id, (due, whole) in list(self.hidden.items()):
            if due <= self.now and not self.allocator_stopped:
                self.networks[network_id] = whole
                del self.hidden[network_id]
        self.lingering = {key: (due, whole) for key, (due, whole) in self.lingering.items() if due > self.now}
        for node_id, due in list(self.promoted.items()):
            if due <= self.now:
                documents.enter_raft(self.nodes[node_id])
                del self.promoted[node_id]
        for service_id, due in list(self.updating.items()):
            if due <= self.now:
                documents.end_update(self.services[service_id])
                self.bump(self.services[service_id])
                del self.updating[service_id]
        if self.rotation is not None and self.rotation.advance(self.cluster, self.nodes.values()):
            self.rotation = None
        for due, task in self.starting:
            if due <= self.now and task["Status"]["State"] == "preparing":
                image = task["Spec"]["ContainerSpec"]["Image"]
                documents.start_task(task, self.failing.get(image, self.failing.get(image.partition("@")[0])))
        self.continue_jobs()
        self.end_tasks()

    def continue_jobs(self) -> None:
        """Start the next tasks of jobs."""
        for service in self.services.values():
            for slot, node_id in scheduler.next_of_job(service, self.tasks):
                self.begin(service, slot, node_id)

    def begin(self, service: Json, slot: int, node_id: str) -> Json:
        """Start a task of a service. It runs after a delay."""
        task = documents.task(service, slot, node_id, self.networks.values())
        self.tasks.append(task)
        self.starting.append((self.now + self.delays.task_start, task))
        return task

    def end_tasks(self) -> None:
        """End the tasks that must stop, after their delay."""
        for due, task in self.stopping:
            if due <= self.now:
                task["Status"].update(State="shutdown", Message="shutdown")
        self.stopping = [(due, task) for due, task in self.stopping if due > self.now]

    def touch(self, document: Json, version: Any) -> None:
        """Increase the version. Refuses an update without the newest version."""
        if int(version) != document["Version"]["Index"]:
            raise Refusal(500, "rpc error: code = Unknown desc = update out of sequence")
        self.bump(document)

    def bump(self, document: Json) -> None:
        """Increase the version, as after any change."""
        self.index += 1
        document["Version"] = {"Index": self.index}


@dataclass
class FakeEngine:
    """The Engine of one host. Hosts that can join each other share `hosts`, the Engines by address.

    It answers as the Engine `version`. `api` is the version that the client uses, by default the one that it would choose.

    `interfere` is called before each call that is not a GET. It can change the swarm, or raise an error.

    `updater` is called after each change of a service. A new task gets the node with the fewest tasks of its service if the Engine
    `spreads`, and otherwise the same node as the others.
    """

    address: str = "10.0.0.11"
    hostname: str = "node1"
    delays: Delays = field(default_factory=Delays)
    hosts: dict[str, FakeEngine] = field(default_factory=dict)
    swarm: Swarm | None = None
    node_id: str = ""
    on_this_host: bool = False
    calls: int = 0
    done: list[Call] = field(default_factory=list)
    api: tuple[int, ...] = ()
    interfere: Callable[[Call], None] | None = None
    pending: int = 0
    local: dict[str, Json] = field(default_factory=documents.local_networks)
    containers: dict[str, Json] = field(default_factory=dict)
    images: dict[str, Json] = field(default_factory=dict)
    volumes: dict[str, Json] = field(default_factory=dict)
    log: list[bytes] = field(default_factory=list)
    version: str = versions.NEWEST
    data_root: str = "/var/lib/docker"
    distribution: Registry = field(default_factory=Registry)
    updater: Callable[[FakeEngine, Json], None] = scheduler.update_at_once
    spreads: bool = True
    prefers_last_node: bool = True
    forgets_earlier_jobs: bool = True
    forgets_stopped_services: bool = False

    def __post_init__(self) -> None:
        self.hosts[self.address] = self
        self.api = self.api or min(self.newest_api, client.TESTED_API)

    @property
    def major(self) -> int:
        """The major version, on which some answers depend."""
        return int(self.version.partition(".")[0])

    @property
    def newest_api(self) -> tuple[int, int]:
        """The ApiVersion of GET /version."""
        return versions.NEWEST_APIS[self.major]

    @property
    def services_api(self) -> tuple[int, int]:
        """As Engine.services_api."""
        return min(self.newest_api, client.SERVICES_API)

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """As Engine.get."""
        return self.do(Call("GET", path, query or {}))

    def raw(self, call: Call, timeout: float) -> bytes:
        """As Engine.raw, for the log of a task and for a call that takes long."""
        if call.path.startswith("/distribution/"):
            return json.dumps(self.do(call)).encode()
        if call.method == "POST":
            self.do(call)
            return b""
        assert timeout > 0 and call.path.split("/")[2] in [task["ID"] for task in self.managed().tasks]
        return b"".join(b"\2\0\0\0" + len(line).to_bytes(4, "big") + line for line in self.log[-call.query["tail"] :])

    def transfer(self, call: Call, timeout: float) -> None:
        """As Engine.transfer, for a pull."""
        assert timeout > 0
        self.done.append(call)
        containers.pull(self, f"{call.query['fromImage']}:{call.query['tag']}")

    def do(self, call: Call, wait: float = 0) -> Any:
        """As Engine.do."""
        with ANSWERING:
            self.calls += 1
            if call.method == "GET":
                self._pass_time()
                return _copied(self._answer(lambda: self._read(call), call))
            self.done.append(call)
            if self.interfere is not None:
                self.interfere(call)
            return _copied(self._answer(lambda: self._change(call, _copied(call.body)), call))

    def on_placed(self, task: Json, service: Json, beside: int) -> None:
        """For subclasses: a new task has got a node, `beside` so many other tasks of its service."""

    def _answer(self, ask: Callable[[], Any], call: Call) -> Any:
        """The answer of the Engine. Errors have the same classes as those of the real client."""
        try:
            return ask()
        except Refusal as refusal:
            raise client._refused(str(call), refusal.status, refusal.message) from None

    def _pass_time(self) -> None:
        if self.swarm is not None:
            self.swarm.pass_time()
        self.pending = max(0, self.pending - 1)

    @property
    def node(self) -> Json:
        """The node of this host."""
        return self.managed().nodes[self.node_id]

    def managed(self) -> Swarm:
        """The swarm, if this host can manage it. Otherwise raises Refusal."""
        if self.swarm is None or self.pending or "ManagerStatus" not in self.swarm.nodes[self.node_id]:
            raise Refusal(503, NO_MANAGER)
        if self.swarm.electing:
            raise Refusal(500, NO_LEADER)
        return self.swarm

    def add_worker(self, address: str, hostname: str) -> None:
        """Let another host with the same version join the swarm."""
        join = {"RemoteAddrs": [self.address], "JoinToken": self.managed().cluster["JoinTokens"]["Worker"]}
        FakeEngine(address, hostname, hosts=self.hosts, version=self.version).do(Call("POST", "/swarm/join", body=join))

    def _read(self, call: Call) -> Any:
        path, filters = call.path, call.query.get("filters") or {}
        if path == "/info":
            return documents.info(self)
        if path == "/networks":
            listed = [networks.listed(each, self.major) for each in self._networks()]
            return [each for each in listed if all(each[_FIELDS[name]] in requested for name, requested in filters.items())]
        if path.startswith(("/containers/", "/images/", "/volumes", "/distribution/", "/plugins")):
            return self._read_local(call)
        if path.startswith("/networks/"):
            identity = path.rpartition("/")[2]
            network = next(
                (each for each in [*self._networks(), *(self.swarm.predefined.values() if self.swarm else ())] if each["Id"] == identity),
                None,
            )
            if network is None:
                raise Refusal(404, f"network {identity} not found")
            return documents.verbose(networks.listed(network, self.major), self.swarm)
        swarm = self.managed()
        if path == "/swarm":
            return swarm.cluster
        if path == "/nodes":
            return list(swarm.nodes.values())
        if path == "/services":
            status = call.query.get("status") == "true"
            chosen = [each for each in swarm.services.values() if each["ID"] in filters.get("id", [each["ID"]])]
            return [documents.with_status(each, swarm.tasks) if status else each for each in chosen]
        if path in ("/secrets", "/configs"):
            return contents.listed(self._objects(path[1:]), path[1:-1])
        if path == "/tasks":
            return [task for task in [*swarm.tasks, *swarm.attachments] if _passes(task, filters)]
        raise AssertionError(f"the fake does not support {call}")

    def _read_local(self, call: Call) -> Any:
        path = call.path
        if path == "/plugins":
            return []
        if path.startswith("/distribution/"):
            return self.distribution.inspect(call)
        if path.startswith("/images/") and path != "/images/json":
            name = path.removeprefix("/images/").removesuffix("/json")
            if name in self.images:
                return self.images[name]
            if not any(image["Id"] in path for image in self.images.values()):
                raise Refusal(404, f"No such image: {name}")
        return containers.read(self, path)

    def _networks(self) -> list[Json]:
        if self.swarm is None or self.pending:
            return list(self.local.values())
        gone = [whole for _due, whole in self.swarm.lingering.values()]
        manager = self.swarm.nodes[self.node_id]["Spec"]["Role"] == "manager"
        known = [each for each in self.swarm.networks.values() if manager or each["Ingress"]]
        return [*known, *gone, *self.local.values()]

    def _change(self, call: Call, body: Any) -> Any:
        place = tuple(part if part in _WORDS else "*" for part in call.path.strip("/").split("/"))
        identity = call.path.strip("/").split("/")[1] if "*" in place else ""
        changes: dict[tuple[str, ...], Callable[[], Any]] = {
            ("POST", "swarm", "init"): lambda: self._init(body),
            ("POST", "swarm", "join"): lambda: self._join(body),
            ("POST", "swarm", "leave"): lambda: self._leave(bool(call.query.get("force"))),
            ("POST", "swarm", "update"): lambda: self._update_swarm(self.managed(), body, call),
            ("POST", "nodes", "*", "update"): lambda: self._update_node(identity, body, call),
            ("POST", "networks", "*", "connect"): lambda: containers.connect(self, identity, body),
            ("POST", "networks", "*", "disconnect"): lambda: containers.disconnect(self, identity, body),
            ("POST", "containers", "*", "start"): lambda: containers.start(self, identity),
            ("POST", "containers", "create"): lambda: containers.create(self, call.query["name"], body),
            ("POST", "containers", "*", "stop"): lambda: containers.stop(self, identity),
            ("POST", "containers", "*", "restart"): lambda: (containers.stop(self, identity), containers.start(self, identity)),
            ("POST", "containers", "*", "rename"): lambda: containers.rename(self, identity, call.query["name"]),
            ("POST", "containers", "*", "update"): lambda: containers.update(self, identity, body),
            ("DELETE", "containers", "*"): lambda: containers.remove(self, identity),
            ("POST", "volumes", "create"): lambda: containers.create_volume(self, body),
            ("DELETE", "volumes", "*"): lambda: containers.remove_volume(self, identity),
            ("POST", "networks", "create"): lambda: self._create_network(body),
            ("DELETE", "networks", "*"): lambda: self._remove_network(identity),
            ("POST", "services", "create"): lambda: self._create_service(body),
            ("POST", "services", "*", "update"): lambda: self._update_service(identity, body, call),
            ("DELETE", "services", "*"): lambda: self._remove_service(identity),
        }
        for kind in ("secrets", "configs"):
            changes |= {
                ("POST", kind, "create"): lambda kind=kind: contents.create(self._objects(kind), kind[:-1], body),
                ("POST", kind, "*", "update"): lambda kind=kind: self._update_content(kind, identity, body, call),
                ("DELETE", kind, "*"): lambda kind=kind: self._remove_content(kind, identity),
            }
        change = changes.get((call.method, *place))
        if change is None:
            raise AssertionError(f"the fake does not support {call}")
        return change()

    def _init(self, body: Json) -> str:
        if self.swarm is not None:
            raise Refusal(503, ALREADY)
        self.swarm = Swarm(documents.cluster(body), self.delays)
        self.swarm.rotation = authority.requested_rotation(self.swarm.cluster, (body.get("Spec") or {}).get("CAConfig") or {})
        self.swarm.allocator_stopped = bool(body.get("DefaultAddrPool")) and not body.get("SubnetSize")
        self.node_id = documents.identity()
        self.swarm.nodes[self.node_id] = documents.node(self, "manager", body.get("Availability") or "active", leader=True)
        self._add_network(documents.ingress_request())
        return self.node_id

    def _join(self, body: Json) -> None:
        if self.swarm is not None:
            raise Refusal(503, ALREADY)
        manager = self.hosts[body["RemoteAddrs"][0].partition(":")[0]]
        swarm = manager.managed()
        tokens = swarm.cluster["JoinTokens"]
        role = next((role.lower() for role, token in tokens.items() if token == body["JoinToken"]), None)
        if role is None:
            raise Refusal(500, "invalid join token")
        self.swarm, self.node_id, self.pending = swarm, documents.identity(), self.delays.join
        swarm.nodes[self.node_id] = documents.node(self, role, body.get("Availability") or "active", leader=False)
        if self.pending:
            raise Refusal(503, CONTINUES)

    def _leave(self, force: bool) -> None:
        if self.swarm is None:
            raise Refusal(503, NOT_PART)
        node = self.swarm.nodes[self.node_id]
        if node["Spec"]["Role"] == "manager" and not force:
            raise Refusal(503, LAST_MANAGER)
        node["Status"]["State"] = "down"
        self.swarm, self.node_id = None, ""

    def _update(self, document: Json, body: Json, call: Call) -> None:
        self.managed().touch(document, call.query["version"])
        document["Spec"] = body

    def _update_swarm(self, swarm: Swarm, body: Json, call: Call) -> None:
        cluster = swarm.cluster
        if int(call.query["version"]) == cluster["Version"]["Index"]:
            swarm.rotation = authority.requested_rotation(cluster, body.get("CAConfig") or {}) or swarm.rotation
        self._update(cluster, documents.returned_spec(body), call)
        for role in cluster["JoinTokens"]:
            if call.query.get(f"rotate{role}Token"):
                cluster["JoinTokens"][role] = authority.token()

    def _update_node(self, identity: str, body: Json, call: Call) -> None:
        swarm = self.managed()
        node = swarm.nodes.get(identity)
        if node is None:
            raise Refusal(404, f"node {identity} not found")
        managers = [each for each in swarm.nodes.values() if each["Spec"]["Role"] == "manager"]
        if node in managers and body["Role"] == "worker" and len(managers) == 1:
            if int(call.query["version"]) != node["Version"]["Index"]:
                raise Refusal(500, "rpc error: code = Unknown desc = update out of sequence")
            raise Refusal(400, "rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm")
        members = [each for each in swarm.nodes.values() if "ManagerStatus" in each]
        if body["Role"] == "worker" and node in members and documents.loses_quorum(members, node):
            message = "can't remove member from the raft: this would result in a loss of quorum"
            raise Refusal(400, f"rpc error: code = FailedPrecondition desc = {message}")
        self._update(node, body, call)
        if body["Role"] == "manager" and "ManagerStatus" not in node:
            swarm.promoted[identity] = swarm.now + self.delays.promotion
        if body["Role"] == "worker":
            documents.leave_raft(node, [each for each in members if each is not node])

    def _create_network(self, body: Json) -> Json:
        if self.major >= 29 and body.get("Driver") == "overlay" and not documents.info(self)["Swarm"]["ControlAvailable"]:
            raise Refusal(403, NO_MANAGER)
        networks.refuse(body, self._networks())
        if self.major >= 25:
            networks.refuse_addresses(body)
        if networks.scope_of(body) == "local":
            network = documents.network(body)
            networks.allocate_local(network, self.local.values())
            self.local[network["Id"]] = network
            return {"Id": network["Id"], "Warning": ""}
        if self.swarm is None:
            raise Refusal(500, NO_MANAGER)
        swarm = self.managed()
        for entry in (body.get("IPAM") or {}).get("Config") or ():
            if networks.outside(entry.get("Gateway"), entry["Subnet"]):
                message = f"ipam configuration: subnet {entry['Subnet']} does not contain gateway {entry['Gateway']}"
                raise Refusal(400, f"rpc error: code = InvalidArgument desc = {message}")
        if (body.get("IPAM") or {}).get("Driver") not in (None, "", "default"):
            raise Refusal(400, f"rpc error: code = InvalidArgument desc = error during lookup of plugin {body['IPAM']['Driver']}")
        ingress = next((each for each in swarm.networks.values() if each["Ingress"]), None)
        if body.get("Ingress") and ingress:
            message = f"ingress network ({ingress['Id']}) is already present"
            raise Refusal(409, f"rpc error: code = AlreadyExists desc = {message}")
        return {"Id": self._add_network(body), "Warning": ""}

    def _add_network(self, body: Json) -> str:
        swarm = self.managed()
        whole = documents.network(body)
        others = [*swarm.networks.values(), *(each for _due, each in swarm.hidden.values())]
        possible = networks.can_allocate(whole, self.major) and networks.allocate_swarm_wide(whole, swarm.cluster, swarm.subnets, others)
        at_once = possible and whole["Driver"] != "overlay"
        swarm.networks[whole["Id"]] = whole if at_once else networks.unallocated(whole)
        if possible and not at_once:
            swarm.hidden[whole["Id"]] = (swarm.now + self.delays.allocation, whole)
        return str(whole["Id"])

    def _remove_network(self, identity: str) -> None:
        own = next((each for each in self.local.values() if identity in (each["Id"], each["Name"])), None)
        if own is not None:
            networks.refuse_local_removal(own, self._networks(), list(self.containers.values()))
            del self.local[own["Id"]]
            return
        swarm = self.managed()
        network = next((each for each in swarm.networks.values() if identity in (each["Id"], each["Name"])), None)
        if network is None:
            # the Engine still lists this network, but the swarm does not know it
            lingers = any(identity in (each["Id"], each["Name"]) for _due, each in swarm.lingering.values())
            raise Refusal(500 if lingers else 404, f"network {identity} not found")
        for service in swarm.services.values():
            if network["Ingress"] and documents.publishes(service):
                message = f"ingress network cannot be removed because service {service['ID']} depends on it"
                raise Refusal(400, f"rpc error: code = FailedPrecondition desc = {message}")
            if network["Id"] in documents.targets(service["Spec"]):
                message = f"network {network['Id']} is in use by service {service['ID']}"
                raise Refusal(400, f"rpc error: code = FailedPrecondition desc = {message}")
        for task in swarm.attachments:
            if network["Id"] == task["Spec"]["Networks"][0]["Target"]:
                message = f"network {network['Id']} is in use by task {task['ID']}"
                raise Refusal(400, f"rpc error: code = FailedPrecondition desc = {message}")
        whole = swarm.hidden.pop(network["Id"], (0, network))[1]
        del swarm.networks[network["Id"]]
        # The swarm removes the ingress network even if tasks still use it. Then it stays on the nodes.
        stuck = any(documents.on_network(task, network["Id"]) for task in swarm.tasks)
        if self.delays.lingering or stuck:
            swarm.lingering[network["Id"]] = (10**9 if stuck else swarm.now + self.delays.lingering, whole)

    def _objects(self, kind: str) -> dict[str, Json]:
        """Secrets or configs."""
        swarm = self.managed()
        return swarm.secrets if kind == "secrets" else swarm.configs

    def _content(self, kind: str, identity: str) -> Json:
        if identity not in self._objects(kind):
            raise Refusal(404, f"{kind[:-1]} {identity} not found")
        return self._objects(kind)[identity]

    def _update_content(self, kind: str, identity: str, body: Json, call: Call) -> None:
        document = self._content(kind, identity)
        contents.update(document, body, int(call.query["version"]))
        self.managed().bump(document)

    def _remove_content(self, kind: str, identity: str) -> None:
        contents.refuse_removal(self._content(kind, identity), kind[:-1], self.managed().services.values())
        del self._objects(kind)[identity]

    def _check_service(self, spec: Json, identity: str = "") -> None:
        swarm = self.managed()
        names = {each["Name"]: each["Id"] for each in (*swarm.networks.values(), *swarm.predefined.values())}
        for attachment in spec["TaskTemplate"].get("Networks") or ():
            if attachment["Target"] == "none":
                raise Refusal(404, "could not find the corresponding predefined swarm network: network none not found")
            if attachment["Target"] not in (*names, *names.values()):
                raise Refusal(500, f"network {attachment['Target']} not found")
            attachment["Target"] = names.get(attachment["Target"], attachment["Target"])
        others = [each for each in swarm.services.values() if each["ID"] != identity]
        documents.refuse_service(spec, others, {"Secret": swarm.secrets, "Config": swarm.configs})

    def _create_service(self, spec: Json) -> Json:
        swarm = self.managed()
        self._check_service(spec)
        service = documents.service(spec, swarm.dynamic)
        service["Endpoint"]["VirtualIPs"] = self._virtual_ips(service, ())
        swarm.bump(service)
        swarm.services[service["ID"]] = service
        self.updater(self, service)
        return {"ID": service["ID"]}

    def _virtual_ips(self, service: Json, before: Any) -> list[Json]:
        """The virtual IPs on the networks of a service, and on the ingress network as long as it publishes ports."""
        swarm, spec = self.managed(), service["Spec"]
        mesh = [{"Target": each["Id"]} for each in swarm.networks.values() if each["Ingress"] and documents.publishes(service)]
        template = {**spec["TaskTemplate"], "Networks": [*(spec["TaskTemplate"].get("Networks") or ()), *mesh]}
        return documents.virtual_ips({**spec, "TaskTemplate": template}, before, swarm.addresses, swarm.predefined)

    def _update_service(self, identity: str, spec: Json, call: Call) -> Json:
        swarm = self.managed()
        service = swarm.services.get(identity)
        if service is None:
            raise Refusal(404, f"service {identity} not found")
        self._check_service(spec, identity)
        if next(iter(spec["Mode"])) != next(iter(service["Spec"]["Mode"])):
            raise Refusal(501, "rpc error: code = Unimplemented desc = service mode change is not allowed")
        if spec["Name"] != service["Spec"]["Name"]:
            raise Refusal(501, "rpc error: code = Unimplemented desc = renaming services is not supported")
        if call.query.get("rollback") and "PreviousSpec" not in service:
            message = f"service {identity} does not have a previous spec"
            raise Refusal(400, f"rpc error: code = FailedPrecondition desc = {message}")
        swarm.touch(service, call.query["version"])
        documents.update_service(service, spec, bool(call.query.get("rollback")))
        if call.query.get("rollback"):
            swarm.updating[identity] = swarm.now + max(1, swarm.delays.update)
        endpoint = service["Endpoint"]
        ports = documents.endpoint(service["Spec"], swarm.dynamic, endpoint)
        addresses = self._virtual_ips(service, endpoint["VirtualIPs"])
        service["Endpoint"] = {**ports, "VirtualIPs": addresses}
        if swarm.update_outcome and not call.query.get("rollback"):
            if swarm.update_outcome == "rollback_completed":
                documents.update_service(service, service["Spec"], True)
            service["UpdateStatus"] = {
                "State": swarm.update_outcome,
                "Message": "update paused due to failure or early termination of task",
            }
        elif self.delays.update and not call.query.get("rollback"):
            service["UpdateStatus"] = {"State": "updating", "StartedAt": documents.created(), "Message": "update in progress"}
            swarm.updating[identity] = swarm.now + self.delays.update
        self.updater(self, service)
        return {"Warnings": None}

    def _remove_service(self, identity: str) -> None:
        swarm = self.managed()
        if identity not in swarm.services:
            raise Refusal(404, f"service {identity} not found")
        del swarm.services[identity]
        swarm.updating.pop(identity, None)
        for task in swarm.tasks:
            if task["ServiceID"] == identity:
                task["DesiredState"] = "remove"
        # a node that is down cannot report that its tasks have ended
        lost = {node_id for node_id, node in swarm.nodes.items() if node["Status"]["State"] == "down"}
        swarm.tasks = [task for task in swarm.tasks if task["ServiceID"] != identity or task["NodeID"] in lost]


_FIELDS = {"scope": "Scope", "driver": "Driver"}
_KINDS = ("swarm", "nodes", "networks", "services", "secrets", "configs", "containers")
_WORDS = frozenset(
    {*_KINDS, "init", "join", "leave", "update", "create", "connect", "disconnect", "start", "stop", "restart", "rename", "volumes"}
)


def _passes(task: Json, filters: Mapping[str, Any]) -> bool:
    runtime = "attachment" if "NetworkAttachmentSpec" in task["Spec"] else "container"
    # without this filter, the Engine omits attachments of standalone containers
    if runtime not in filters.get("runtime", ["container"]):
        return False
    return task.get("ServiceID") in filters.get("service", [task.get("ServiceID")]) and task["DesiredState"] in filters.get(
        "desired-state", [task["DesiredState"]]
    )
