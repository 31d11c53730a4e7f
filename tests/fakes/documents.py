# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The JSON of the fake Engine. It has the form of the Engines in the lab, with only the fields that are used."""

import copy
import itertools
import re
import secrets
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from . import authority, networks, versions
from .refusal import NO_LEADER, Refusal

if TYPE_CHECKING:
    from .engine import FakeEngine

Json = dict[str, Any]
ALPHABET = "0123456789abcdefghijklmnopqrstuvwxyz"
_seconds = itertools.count(1)
_identities = itertools.count(1)

DEFAULT_SPEC: Json = {
    "Name": "default",
    "Labels": {},
    "Orchestration": {"TaskHistoryRetentionLimit": 5},
    "Raft": {
        "SnapshotInterval": 10000,
        "KeepOldSnapshots": 0,
        "LogEntriesForSlowFollowers": 500,
        "ElectionTick": 10,
        "HeartbeatTick": 1,
    },
    "Dispatcher": {"HeartbeatPeriod": 5000000000},
    "CAConfig": {"NodeCertExpiry": 7776000000000000},
    "TaskDefaults": {},
    "EncryptionConfig": {"AutoLockManagers": False},
}


def identity() -> str:
    """A new ID in the form of swarmkit: 25 letters and digits."""
    number, shown = next(_identities), ""
    while number:
        number, rest = divmod(number, 36)
        shown = shown + ALPHABET[rest]
    # no name has this prefix, and the IDs differ soon after it: Docker also accepts the start of an ID
    return f"z9{shown}".ljust(25, "0")


def created() -> str:
    """A time that is later than all previous ones."""
    return f"2026-11-20T12:00:{next(_seconds):012.6f}Z"


def cluster(body: Mapping[str, Any]) -> Json:
    """GET /swarm after POST /swarm/init."""
    spec = copy.deepcopy(DEFAULT_SPEC)
    for key, value in (body.get("Spec") or {}).items():
        spec[key] = {**spec[key], **value} if isinstance(value, dict) else value
    spec = returned_spec(spec)
    return {
        "ID": identity(),
        "Version": {"Index": 10},
        "CreatedAt": created(),
        "Spec": spec,
        "TLSInfo": authority.tls(authority.root("swarm-ca", 20)[0]),
        "RootRotationInProgress": False,
        "DefaultAddrPool": body.get("DefaultAddrPool"),
        "SubnetSize": (body.get("DefaultAddrPool") and body.get("SubnetSize")) or 24,
        "DataPathPort": body.get("DataPathPort") or 4789,
        "JoinTokens": {"Worker": authority.token(), "Manager": authority.token()},
    }


def returned_spec(spec: Mapping[str, Any]) -> Json:
    """The spec of a swarm as the Engine returns it: without the root certificate, its key and the default log driver."""
    signing = {
        name: value for name, value in (spec.get("CAConfig") or {}).items() if name not in ("SigningCACert", "SigningCAKey") and value
    }
    if "ExternalCAs" in signing:
        signing["ExternalCAs"] = [{"CACert": "", **each} for each in signing["ExternalCAs"]]
    return {**spec, "CAConfig": signing, "TaskDefaults": {}}


def node(engine: FakeEngine, role: str, availability: str, leader: bool) -> Json:
    """An entry of GET /nodes."""
    document: Json = {
        "ID": engine.node_id,
        "Version": {"Index": 9},
        "CreatedAt": created(),
        "Spec": {"Labels": {}, "Role": role, "Availability": availability},
        "Description": {
            "Hostname": engine.hostname,
            "Platform": {"Architecture": "x86_64", "OS": "linux"},
            "Engine": {"EngineVersion": versions.OF_NODES.get(engine.version, engine.version)},
            "TLSInfo": dict(engine.swarm.cluster["TLSInfo"] if engine.swarm else {}),
        },
        "Status": {"State": "ready", "Addr": engine.address},
    }
    if role == "manager":
        document["ManagerStatus"] = _manager_status(engine.address, leader)
    return document


def _manager_status(address: str, leader: bool) -> Json:
    return {**({"Leader": True} if leader else {}), "Reachability": "reachable", "Addr": f"{address}:2377"}


def enter_raft(document: Json) -> None:
    """Add the manager status of a promoted node."""
    document["ManagerStatus"] = _manager_status(document["Status"]["Addr"], False)


def leave_raft(document: Json, others: Sequence[Json]) -> None:
    """Remove the manager status of a demoted node. If it was the leader, another manager becomes the leader."""
    if document.pop("ManagerStatus", {}).get("Leader") and others:
        others[0]["ManagerStatus"]["Leader"] = True


def loses_quorum(members: Sequence[Json], leaving: Json) -> bool:
    """Whether the removal of a manager would cost the majority (swarmkit: CanRemoveMember)."""
    left = [each for each in members if each is not leaving]
    alive = [each for each in left if each["ManagerStatus"]["Reachability"] == "reachable"]
    return len(alive) < len(left) // 2 + 1


def info(engine: FakeEngine) -> Json:
    """GET /info."""
    swarm: Json = {
        "NodeID": "",
        "NodeAddr": "",
        "LocalNodeState": "inactive",
        "ControlAvailable": False,
        "Error": "",
        "RemoteManagers": None,
    }
    if engine.swarm is not None and engine.pending:
        swarm["LocalNodeState"] = "pending"
    elif engine.swarm is not None:
        nodes = engine.swarm.nodes
        control = "ManagerStatus" in nodes[engine.node_id]
        managers = [{"NodeID": each["ID"], "Addr": each["ManagerStatus"]["Addr"]} for each in nodes.values() if "ManagerStatus" in each]
        swarm.update(NodeID=engine.node_id, NodeAddr=engine.address, LocalNodeState="active", RemoteManagers=managers)
        if control:
            shown = {key: value for key, value in engine.swarm.cluster.items() if key != "JoinTokens"}
            swarm.update(ControlAvailable=True, Nodes=len(nodes), Managers=len(managers), Cluster=shown)
        if control and engine.swarm.electing:
            swarm.update(Error=NO_LEADER, Nodes=0, Managers=0, Cluster={"ID": ""})
    return {"Name": engine.hostname, "ServerVersion": engine.version, "DockerRootDir": engine.data_root, "Swarm": swarm}


def network(body: Mapping[str, Any]) -> Json:
    """An entry of GET /networks, before its addresses are allocated. Local networks have long IDs."""
    local = networks.scope_of(body) == "local"
    return networks.new_network(body, secrets.token_hex(32) if local else identity(), created())


def predefined_networks() -> dict[str, Json]:
    """The swarm-wide networks for services on the networks host and bridge. GET /networks does not list them (filterPredefinedNetworks)."""
    label = {"com.docker.swarm.predefined": "true"}
    predefined = [network({"Name": name, "Driver": name, "Scope": "swarm", "Labels": label}) for name in ("host", "bridge")]
    return {each["Id"]: each for each in predefined}


def local_networks() -> dict[str, Json]:
    """The default networks of each Engine."""
    bridge = network({"Name": "bridge", "Driver": "bridge", "IPAM": {"Config": [{"Subnet": "172.17.0.0/16"}]}})
    plain = [network({"Name": name, "Driver": driver}) for name, driver in (("host", "host"), ("none", "null"))]
    return {each["Id"]: each for each in (bridge, *plain)}


def ingress_request() -> Json:
    """The request with which a new swarm creates its ingress network."""
    return {"Name": "ingress", "Driver": "overlay", "Ingress": True}


def _ports(spec: Mapping[str, Any]) -> Sequence[Json]:
    return (spec.get("EndpointSpec") or {}).get("Ports") or ()


def publishes(service: Mapping[str, Any]) -> bool:
    """Whether a service publishes ports through the ingress network."""
    return any(port.get("PublishMode", "ingress") == "ingress" for port in _ports(service["Spec"]))


def targets(spec: Mapping[str, Any]) -> list[str]:
    """The IDs of a service's networks."""
    return [str(each["Target"]) for each in spec["TaskTemplate"].get("Networks") or ()]


def refuse_service(spec: Mapping[str, Any], services: Iterable[Mapping[str, Any]], held: Mapping[str, Mapping[str, Any]]) -> None:
    """The checks of a service spec, in the order of the Engine (swarmkit controlapi/service.go).

    `held` has the secrets and configs of the swarm by ID, under "Secret" and "Config".
    """
    if not re.fullmatch("[a-zA-Z0-9]([a-zA-Z0-9_-]*[a-zA-Z0-9])?", spec["Name"]):
        raise _invalid("name must be valid as a DNS name component")
    if not spec["TaskTemplate"]["ContainerSpec"].get("Image"):
        raise _invalid("ContainerSpec: image reference must be provided")
    _refuse_container(spec["TaskTemplate"]["ContainerSpec"], held)
    ports = _ports(spec)
    if (spec.get("EndpointSpec") or {}).get("Mode") == "dnsrr" and any(port.get("PublishMode", "ingress") == "ingress" for port in ports):
        raise _invalid("EndpointSpec: port published with ingress mode can't be used with dnsrr mode")
    published = [(port["PublishedPort"], port["Protocol"]) for port in ports if port.get("PublishedPort")]
    if len(set(published)) < len(published):
        raise _invalid("EndpointSpec: duplicate published ports provided")
    if not {"ReplicatedJob", "GlobalJob"}.isdisjoint(spec["Mode"]) and spec.get("UpdateConfig"):
        raise _invalid("Jobs may not have an update config")
    others = list(services)
    pairs = [(port, other, theirs) for port in ports for other in others for theirs in _ports(other["Spec"])]
    for port, other, theirs in pairs:
        same = port.get("PublishedPort") and all(port.get(key) == theirs.get(key) for key in ("PublishedPort", "Protocol"))
        if same and "ingress" in (port["PublishMode"], theirs["PublishMode"]):
            kind = "an ingress port" if theirs["PublishMode"] == "ingress" else "a host-published port"
            message = f"port '{port['PublishedPort']}' is already in use by service '{other['Spec']['Name']}' ({other['ID']}) as {kind}"
            raise _invalid(message)
    if any(other["Spec"]["Name"] == spec["Name"] for other in others):
        message = f"name conflicts with an existing object: service {spec['Name']} already exists"
        raise Refusal(409, f"rpc error: code = AlreadyExists desc = {message}")


def _refuse_container(container: Mapping[str, Any], held: Mapping[str, Mapping[str, Any]]) -> None:
    targets = [mount["Target"] for mount in container.get("Mounts") or ()]
    for target in targets:
        if targets.count(target) > 1:
            raise _invalid(f"ContainerSpec: duplicate mount point: {target}")
    interval = (container.get("Healthcheck") or {}).get("Interval")
    if interval and interval < 10**6:
        raise _invalid("ContainerSpec: Interval in HealthConfig cannot be less than 1ms")
    for noun, objects in held.items():
        taken: dict[str, str] = {}
        for reference in container.get(f"{noun}s") or ():
            identity_, target = reference.get(f"{noun}ID"), (reference.get("File") or {}).get("Name")
            if not identity_:
                raise _invalid(f"malformed {noun.lower()} reference")
            if target in taken:
                names = f"'{taken[target]}' and '{reference[f'{noun}Name']}'"
                raise _invalid(f"{noun.lower()} references {names} have a conflicting target: '{target}'")
            taken.update({target: reference[f"{noun}Name"]} if target else {})
            if identity_ not in objects or objects[identity_]["Spec"]["Name"] != reference[f"{noun}Name"]:
                raise _invalid(f"{noun.lower()} not found: {reference[f'{noun}Name']}")
    requested = ((container.get("Privileges") or {}).get("CredentialSpec") or {}).get("Config")
    if requested and requested not in [each["ConfigID"] for each in container.get("Configs") or () if "Runtime" in each]:
        message = f"CredentialSpec references config '{requested}', but that config isn't in config references with RuntimeTarget"
        raise _invalid(message)


def _invalid(message: str) -> Refusal:
    return Refusal(400, f"rpc error: code = InvalidArgument desc = {message}")


def completed(spec: Json) -> Json:
    """The spec of a service with the defaults that the Engine adds."""
    template, container = spec["TaskTemplate"], spec["TaskTemplate"]["ContainerSpec"]
    template.setdefault("ForceUpdate", 0)
    template.setdefault("Runtime", "container")
    container.setdefault("Isolation", "default")
    spec.setdefault("Labels", {})
    if "Replicated" in spec["Mode"]:
        spec["Mode"]["Replicated"].setdefault("Replicas", 1)
    if "ReplicatedJob" in spec["Mode"]:
        job = spec["Mode"]["ReplicatedJob"]
        job.setdefault("MaxConcurrent", 1)
        job.setdefault("TotalCompletions", job["MaxConcurrent"])
    spec.setdefault("EndpointSpec", {}).setdefault("Mode", "vip")
    if container.get("Privileges"):
        privileges = container["Privileges"]
        credential, selinux = privileges.get("CredentialSpec"), privileges.get("SELinuxContext")
        container["Privileges"] = {
            **privileges,
            "CredentialSpec": {"Config": "", "File": "", "Registry": "", **credential} if credential else None,
            "SELinuxContext": {"Disable": False, **dict.fromkeys(("User", "Role", "Type", "Level"), ""), **selinux} if selinux else None,
        }
    return dict(without_empty(spec))


# keys that Go writes even if their values are empty
ALWAYS = {
    *("Labels", "Privileges", "ForceUpdate", "Mode", "EndpointSpec", "Runtime", "Init", "Soft", "Hard", "Disable", "Placement"),
    *("Replicas", "MaxConcurrent", "TotalCompletions", "Parallelism", "MaxFailureRatio", "Delay", "MaxAttempts", "Window"),
    *("Replicated", "Global", "ReplicatedJob", "GlobalJob", "CredentialSpec", "SELinuxContext", "Config", "File", "Registry"),
    *("User", "Role", "Type", "Level", "StopGracePeriod", "SwapBytes", "MemorySwappiness"),
}


def without_empty(value: Any) -> Any:
    """The value without the empty fields that Go omits."""
    if isinstance(value, dict):
        inner = {key: without_empty(each) for key, each in value.items()}
        return {key: each for key, each in inner.items() if each or key in ALWAYS}
    return [without_empty(each) for each in value] if isinstance(value, list) else value


def service(spec: Json, cursor: Iterator[int]) -> Json:
    """An entry of GET /services."""
    spec = completed(spec)
    job: Json = {"JobStatus": {"JobIteration": {}, "LastExecution": created()}} if is_job(spec) else {}
    return {"ID": identity(), "Version": {"Index": 10}, "CreatedAt": created(), "Spec": spec, "Endpoint": endpoint(spec, cursor), **job}


def is_job(spec: Mapping[str, Any]) -> bool:
    """Whether a service is a job."""
    return not {"ReplicatedJob", "GlobalJob"}.isdisjoint(spec["Mode"])


def update_service(document: Json, spec: Json, roll_back: bool) -> None:
    """Set a new spec, or the previous one. Each update of a job starts its next iteration, and removes the tasks of the last one."""
    before = document.get("PreviousSpec")
    document["PreviousSpec"] = document["Spec"]
    document["Spec"] = before if roll_back else completed(spec)
    document.pop("UpdateStatus", None)
    if roll_back:
        document["UpdateStatus"] = {"State": "rollback_started", "StartedAt": created(), "Message": "manually requested rollback"}
    if is_job(spec):
        document["JobStatus"] = {"JobIteration": {"Index": _iteration(document["JobStatus"]) + 1}, "LastExecution": created()}


def end_update(document: Json) -> None:
    """Complete the update in progress."""
    status = document["UpdateStatus"]
    status["State"] = {"rollback_started": "rollback_completed"}.get(status["State"], "completed")


def _iteration(holder: Mapping[str, Any]) -> int:
    return int((holder.get("JobIteration") or {}).get("Index") or 0)


def tasks_of(document: Mapping[str, Any], tasks: Iterable[Json]) -> list[Json]:
    """The tasks of a service. Of a job, only the current iteration counts."""
    own = [task for task in tasks if task["ServiceID"] == document["ID"]]
    if "JobStatus" in document:
        return [task for task in own if _iteration(task) == _iteration(document["JobStatus"])]
    return own


def start_task(task: Json, exit_code: int | None) -> None:
    """Change a task to running, or to its final state."""
    status = task["Status"]
    if exit_code is not None:
        status.update(State="failed", Message="started", Err=f"task: non-zero exit ({exit_code})")
        status["ContainerStatus"]["ExitCode"] = exit_code
        task["DesiredState"] = "shutdown" if task["DesiredState"] == "complete" else task["DesiredState"]
    elif task["DesiredState"] == "complete":
        status.update(State="complete", Message="finished")
    else:
        status.update(State="running", Message="started")


def virtual_ips(
    spec: Mapping[str, Any], before: Iterable[Mapping[str, Any]], numbers: Iterator[int], predefined: Container[str]
) -> list[Json]:
    """The virtual IPs of a service: one for each network, as long as the service is on it. `predefined` networks have none."""
    if (spec.get("EndpointSpec") or {}).get("Mode") == "dnsrr":
        return []
    kept_ones = {each["NetworkID"]: each for each in before}
    return [
        {"NetworkID": each} if each in predefined else kept_ones.get(each) or {"NetworkID": each, "Addr": f"10.99.0.{next(numbers)}/24"}
        for each in targets(spec)
    ]


def endpoint(spec: Mapping[str, Any], cursor: Iterator[int], before: Mapping[str, Any] | None = None) -> Json:
    """The endpoint of a service. Ports that the swarm has chosen stay while the spec of the endpoint is the same."""
    if before is not None and before["Spec"] == (spec.get("EndpointSpec") or {}):
        return copy.deepcopy(dict(before))
    ports = [
        {**port, "PublishedPort": next(cursor)} if not port.get("PublishedPort") and port["PublishMode"] == "ingress" else dict(port)
        for port in _ports(spec)
    ]
    return {"Spec": copy.deepcopy(spec.get("EndpointSpec") or {}), "Ports": ports, "VirtualIPs": []}


def fits(task: Mapping[str, Any], document: Mapping[str, Any]) -> bool:
    """Whether a task has the current template of its service (swarmkit: IsTaskDirty)."""
    return bool(task["Spec"] == _task_spec(document) and task["Endpoint"] == _ports(document["Spec"]))


def _task_spec(document: Mapping[str, Any]) -> Json:
    """The template as in tasks: without its Runtime."""
    return {key: copy.deepcopy(value) for key, value in document["Spec"]["TaskTemplate"].items() if key != "Runtime"}


def on_network(task: Mapping[str, Any], identity: str) -> bool:
    """Whether a task uses a network on its node."""
    attached = [each["Network"]["ID"] for each in task["NetworksAttachments"]]
    return task["Status"]["State"] in ("preparing", "running") and identity in attached


def verbose(network: Mapping[str, Any], swarm: Any) -> Json:
    """GET /networks/ID?verbose=true: the endpoints of a swarm-wide network on all nodes. Local networks have no such details."""
    if swarm is None or network["Scope"] != "swarm":
        return dict(network)
    held = [task for task in swarm.tasks if on_network(task, network["Id"])]
    services = {task["ServiceID"]: {"VIP": "<nil>", "Ports": [], "Tasks": [{"Name": task["ID"]}]} for task in held}
    nodes = [node["Status"]["Addr"] for node in swarm.nodes.values()] if network["Ingress"] else []
    endpoints = [{"Name": "ingress-endpoint", "Info": {"Host IP": address}} for address in nodes]
    peers = [{"Name": secrets.token_hex(6), "IP": address} for address in nodes]
    return {**network, "Peers": peers, "Services": {"": {"VIP": "<nil>", "Ports": [], "Tasks": endpoints}, **services}}


def _attachments(document: Mapping[str, Any], networks: Iterable[Mapping[str, Any]]) -> list[Json]:
    """The ingress network, if the service publishes ports through it. Other networks are not simulated."""
    meshes = [each for each in networks if each["Ingress"] and publishes(document)]
    return [
        {"Network": {"ID": each["Id"], "Spec": {"Name": each["Name"], "Ingress": True}}, "Addresses": ["10.0.0.9/24"]} for each in meshes
    ]


def task(document: Mapping[str, Any], slot: int, node_id: str, networks: Iterable[Mapping[str, Any]] = ()) -> Json:
    """An entry of GET /tasks."""
    return {
        "ID": identity(),
        "Version": {"Index": 30},
        "CreatedAt": created(),
        "Labels": {},
        "Spec": _task_spec(document),
        "ServiceID": document["ID"],
        **({"Slot": slot} if slot else {}),
        "NodeID": node_id,
        "Status": {
            "Timestamp": created(),
            "State": "preparing" if node_id else "pending",
            "Message": "preparing",
            "ContainerStatus": {"ContainerID": secrets.token_hex(32), "PID": 1, "ExitCode": 0},
            "PortStatus": {},
        },
        "DesiredState": "complete" if is_job(document["Spec"]) else "running",
        **({"JobIteration": dict(document["JobStatus"]["JobIteration"])} if is_job(document["Spec"]) else {}),
        "Endpoint": copy.deepcopy(_ports(document["Spec"])),
        "NetworksAttachments": _attachments(document, networks),
    }


def with_status(document: Mapping[str, Any], tasks: Iterable[Json]) -> Json:
    """A service with its ServiceStatus, as with ?status=true."""
    own = tasks_of(document, tasks)
    desired = [task for task in own if task["DesiredState"] in ("running", "complete") and task["Status"]["State"] != "complete"]
    running = [task for task in desired if task["Status"]["State"] == "running"]
    completed = [task for task in own if task["Status"]["State"] == "complete"]
    status = {"RunningTasks": len(running), "DesiredTasks": len(desired), "CompletedTasks": len(completed)}
    return {**document, "ServiceStatus": status}
