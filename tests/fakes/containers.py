# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The containers of one host in the fake Engine, with their networks, images and volumes."""

import ipaddress
import posixpath
import re
import secrets
from typing import TYPE_CHECKING, Any

from . import documents
from .refusal import Refusal

if TYPE_CHECKING:
    from .engine import FakeEngine

Json = dict[str, Any]
TIMED_OUT = "attaching to network failed, make sure your network options are correct and check manager logs: context deadline exceeded"


def add(engine: FakeEngine, name: str, running: bool = True, restart: str = "", **labels: str) -> Json:
    """A new container. If it is not `running`, its start has failed."""
    container: Json = {
        "Id": secrets.token_hex(32),
        "Name": f"/{name}",
        "Config": {"Labels": labels},
        "HostConfig": {"NetworkMode": "default", "RestartPolicy": {"Name": restart}},
        "State": {"Status": "running" if running else "exited", "Running": running, "Error": "" if running else TIMED_OUT},
        "NetworkSettings": {"Networks": {}},
    }
    engine.containers[container["Id"]] = container
    return container


def read(engine: FakeEngine, path: str) -> Any:
    """The lists of containers, images and volumes, and one container or image."""
    if path == "/volumes":
        return {"Volumes": list(engine.volumes.values())}
    if path.startswith("/images/"):
        return [*engine.images.values()] if path == "/images/json" else next(each for each in engine.images.values() if each["Id"] in path)
    if path == "/containers/json":
        return [_listed(each) for each in engine.containers.values()]
    return _find(engine, path.split("/")[2])


def _listed(container: Json) -> Json:
    """An entry of the list, which has no aliases."""
    networks = {name: {**each, "Aliases": None} for name, each in container["NetworkSettings"]["Networks"].items()}
    return {
        "Id": container["Id"],
        "Names": [container["Name"]],
        "Labels": container["Config"]["Labels"],
        "State": container["State"]["Status"],
        "HostConfig": {"NetworkMode": container["HostConfig"].get("NetworkMode")},
        "NetworkSettings": {"Networks": networks},
        "Mounts": container.get("Mounts", []),
    }


def _find(engine: FakeEngine, name: str) -> Json:
    found = next((each for each in engine.containers.values() if name in (each["Id"], each["Name"].lstrip("/"))), None)
    if found is None:
        raise Refusal(404, f"No such container: {name}")
    return found


def _network(engine: FakeEngine, name: str) -> Json:
    """A network by name or ID. Networks in use on the host come first, also with the start of an ID, then those of the swarm."""
    used = {each["NetworkID"] for one in engine.containers.values() for each in one["NetworkSettings"]["Networks"].values()}
    others = list(engine.swarm.networks.values() if engine.swarm else ())
    own = [*engine.local.values(), *(each for each in others if each["Id"] in used)]
    found = next((each for each in own if name in (each["Id"], each["Name"])), None)
    found = found or next((each for each in own if each["Id"].startswith(name)), None)
    found = found or next((each for each in others if name in (each["Id"], each["Name"])), None)
    if found is None:
        raise Refusal(500, f"Could not attach to network {name}: rpc error: code = NotFound desc = network {name} not found")
    return found


def connect(engine: FakeEngine, name: str, body: Json) -> None:
    """POST /networks/{name}/connect."""
    container, network = _find(engine, body["Container"]), _network(engine, name)
    requested = body.get("EndpointConfig") or {}
    current = container["NetworkSettings"]["Networks"]
    if network["Name"] in current:
        raise Refusal(403, f"endpoint with name {container['Name'].lstrip('/')} already exists in network {network['Name']}")
    fixed = (requested.get("IPAMConfig") or {}).get("IPv4Address") or ""
    short_id = [container["Id"][:12]] if engine.api < (1, 45) else []
    endpoint = {
        "IPAMConfig": requested.get("IPAMConfig"),
        "Aliases": [*(requested.get("Aliases") or ()), *short_id] or None,
        "NetworkID": network["Id"],
        "IPAddress": "",
        "DriverOpts": requested.get("DriverOpts") or {},
    }
    if container["State"]["Running"] and network["Scope"] == "swarm":
        endpoint["IPAddress"] = _attach(engine, network, container, fixed)
        # the Engine shows the chosen address in place of the requested one (IPAMOperational is only in its own file)
        endpoint["IPAMConfig"] = endpoint["IPAMConfig"] or {"IPv4Address": endpoint["IPAddress"]}
    elif container["State"]["Running"]:
        endpoint["IPAddress"] = fixed or "172.20.0.2"
    current[network["Name"]] = endpoint


def _attach(engine: FakeEngine, network: Json, container: Json, fixed: str) -> str:
    """An address from the swarm. If the requested one is in use, the Engine gives up after 20 s."""
    swarm = engine.swarm
    if swarm is None or not network["Attachable"]:
        reason = f"rpc error: code = PermissionDenied desc = network {network['Name']} not manually attachable"
        raise Refusal(500, f"Could not attach to network {network['Name']}: {reason}")
    subnet = ipaddress.ip_network(network["IPAM"]["Config"][0]["Subnet"], strict=False)
    taken = {each.partition("/")[0] for task in swarm.attachments for each in task["NetworksAttachments"][0]["Addresses"]}
    address = fixed or next(str(each) for each in list(subnet)[2:-1] if str(each) not in taken)
    key = (container["Id"], network["Id"])
    if address in taken:
        swarm.cancelled.add(key)
        raise Refusal(500, TIMED_OUT)
    if key in swarm.cancelled:
        # the Engine cancels its earlier attempt, and finds this one under the same name
        swarm.cancelled.remove(key)
        return address
    swarm.attachments.append(
        {
            "ID": documents.identity(),
            "Spec": {
                "NetworkAttachmentSpec": {"ContainerID": container["Id"]},
                "Networks": [{"Target": network["Id"]}],
                "Runtime": "attachment",
            },
            "NodeID": engine.node_id,
            "Status": {"State": "running", "Message": "started"},
            "DesiredState": "running",
            "NetworksAttachments": [
                {"Network": {"ID": network["Id"], "Spec": {"Name": network["Name"]}}, "Addresses": [f"{address}/{subnet.prefixlen}"]}
            ],
        }
    )
    return address


def disconnect(engine: FakeEngine, name: str, body: Json) -> None:
    """POST /networks/{name}/disconnect."""
    container, network = _find(engine, body["Container"]), _network(engine, name)
    if container["NetworkSettings"]["Networks"].pop(network["Name"], None) is None:
        raise Refusal(500, f"container {container['Id']} is not connected to network {network['Name']}")
    if engine.swarm is not None:
        engine.swarm.attachments = [
            task
            for task in engine.swarm.attachments
            if (container["Id"], network["Id"])
            != (task["Spec"]["NetworkAttachmentSpec"]["ContainerID"], task["Spec"]["Networks"][0]["Target"])
        ]


def start(engine: FakeEngine, name: str) -> None:
    """POST /containers/{name}/start: the container gets its addresses. With the command `false`, it exits at once."""
    container = _find(engine, name)
    if container["Config"].get("Cmd") == ["false"]:
        again = container["HostConfig"]["RestartPolicy"]["Name"] != "no"
        container["State"].update(Status="restarting" if again else "exited", Running=again, Restarting=again, ExitCode=1)
        return
    for other in engine.containers.values():
        for port in _published(container) & _published(other) if other is not container and other["State"]["Running"] else ():
            raise Refusal(500, f"Bind for 0.0.0.0:{port[1]} failed: port is already allocated")
    container["State"].update(Status="running", Running=True, Error="")
    if (container["Config"].get("Healthcheck") or {}).get("Test") == ["CMD-SHELL", "false"]:
        container["State"]["Health"] = {"Status": "unhealthy"}
    mode = container["HostConfig"].get("NetworkMode") or ""
    if mode.startswith("container:"):
        container["Config"]["Hostname"] = _find(engine, mode.partition(":")[2])["Config"]["Hostname"]
    for network, endpoint in container["NetworkSettings"]["Networks"].items():
        found = _network(engine, network)
        if found["Scope"] == "swarm":
            endpoint["IPAddress"] = _attach(engine, found, container, (endpoint.get("IPAMConfig") or {}).get("IPv4Address") or "")


def _published(container: Json) -> set[tuple[str, str, str]]:
    ports = (container["HostConfig"].get("PortBindings") or {}).items()
    return {(each["HostIp"], each["HostPort"], port.partition("/")[2]) for port, own in ports for each in own if each["HostPort"]}


IMAGE = {"Env": ["PATH=/bin", "PORT=8080"], "Cmd": ["/serve"], "Labels": {"vendor": "shop"}, "Volumes": {"/cache": {}}}
"""What each image sets."""


def pull(engine: FakeEngine, name: str) -> None:
    """POST /images/create."""
    engine.images.setdefault(name, {"Id": f"sha256:{secrets.token_hex(32)}", "RepoTags": [name], "Config": IMAGE})


def create(engine: FakeEngine, name: str, body: Json) -> Json:
    """POST /containers/create: the Engine fills in the defaults of the image and its own."""
    if any(each["Name"] == f"/{name}" for each in engine.containers.values()):
        raise Refusal(409, f'Conflict. The container name "/{name}" is already in use')
    image, host = engine.images[body["Image"]], body.pop("HostConfig", {})
    shared = host.get("NetworkMode", "").startswith("container:")
    endpoints, defaults = (body.pop("NetworkingConfig", {}).get("EndpointsConfig") or ({} if shared else {"bridge": {}})), image["Config"]
    assert len(endpoints) <= 1 or engine.api >= (1, 44)
    if shared and body.get("Hostname"):
        raise Refusal(400, "conflicting options: hostname and the network mode")
    container = add(engine, name)
    named = [each.partition("=")[0] for each in body.get("Env") or ()]
    env = [*(body.get("Env") or ()), *(each for each in defaults["Env"] if each.partition("=")[0] not in named)]
    config = {
        "Hostname": container["Id"][:12],
        **body,
        "Env": env,
        "Cmd": body.get("Cmd") or (None if body.get("Entrypoint") else defaults["Cmd"]),
    }
    config.update({key: {**defaults[key], **(body.get(key) or {})} for key in ("Labels", "Volumes")})
    log = host.get("LogConfig") or {}
    host["LogConfig"] = {"Type": log.get("Type") or "json-file", "Config": {"max-file": "3", **(log.get("Config") or {})}}
    host["MemorySwap"] = host.get("MemorySwap") or 2 * host.get("Memory", 0)
    _normalize(config, host, defaults)
    container.update(Image=image["Id"], Config=config, HostConfig=host, State={"Status": "created", "Running": False, "Error": ""})
    container["Mounts"] = _volumes(engine, config, host)
    for network, endpoint in endpoints.items():
        connect(engine, network, {"Container": name, "EndpointConfig": endpoint})
        # only this call keeps a MAC address. The real Engine has the key in its own file
        container["NetworkSettings"]["Networks"][_network(engine, network)["Name"]].update(
            dict.fromkeys(("MacAddress", "DesiredMacAddress"), endpoint["MacAddress"]) if endpoint.get("MacAddress") else {}
        )
    return {"Id": container["Id"], "Warnings": []}


def _normalize(config: Json, host: Json, image: Json) -> None:
    """The values that the Engine stores in another form (moby daemon/container.go, create.go and daemon_unix.go)."""
    if config.get("WorkingDir"):
        config["WorkingDir"] = posixpath.normpath(re.sub("^/+", "/", config["WorkingDir"]))
    if config.get("Entrypoint") is None:
        config["Entrypoint"] = image.get("Entrypoint")
    if config["Entrypoint"] == [""]:
        config["Entrypoint"] = None
    if (host.get("PidsLimit") or 0) <= 0:
        host["PidsLimit"] = None
    options = host.get("SecurityOpt") or []
    if (host.get("Privileged") or "host" in (host.get("PidMode"), host.get("IpcMode"))) and not any("label=" in each for each in options):
        host["SecurityOpt"] = [*options, "label=disable"]


def _volumes(engine: FakeEngine, config: Json, host: Json) -> list[Json]:
    """The volumes of a new container. Missing ones are created."""
    names = dict.fromkeys(config["Volumes"], "")
    names.update({each.split(":")[1]: each.split(":")[0] for each in host.get("Binds") or () if not each.startswith("/")})
    names.update({each["Target"]: each.get("Source") for each in host.get("Mounts") or () if each["Type"] == "volume"})
    others = [each["Target"] for each in host.get("Mounts") or () if each["Type"] != "volume"]
    others += [*(host.get("Tmpfs") or ()), *(each.split(":")[1] for each in host.get("Binds") or () if each.startswith("/"))]
    names = {posixpath.normpath(target): name for target, name in names.items() if target not in others}
    created = {target: create_volume(engine, {"Name": name or secrets.token_hex(32)}) for target, name in names.items()}
    return [{"Type": "volume", "Name": volume["Name"], "Destination": target} for target, volume in created.items()]


def stop(engine: FakeEngine, name: str) -> None:
    """POST /containers/{name}/stop: the swarm releases its addresses."""
    container = _find(engine, name)
    container["State"].update(Status="exited", Running=False, Restarting=False)
    if engine.swarm is not None:
        tasks = engine.swarm.attachments
        engine.swarm.attachments = [each for each in tasks if each["Spec"]["NetworkAttachmentSpec"]["ContainerID"] != container["Id"]]


def rename(engine: FakeEngine, name: str, new: str) -> None:
    """POST /containers/{name}/rename."""
    _find(engine, name)["Name"] = f"/{new}"


def update(engine: FakeEngine, name: str, body: Json) -> None:
    """POST /containers/{name}/update."""
    if _find(engine, name)["State"].get("Restarting"):
        raise Refusal(500, f"Cannot update container {name}: cannot update a stopped container: unknown")
    _find(engine, name)["HostConfig"].update(body)


def remove(engine: FakeEngine, name: str) -> None:
    """DELETE /containers/{name}."""
    container = _find(engine, name)
    if container["State"]["Running"]:
        raise Refusal(409, "You cannot remove a running container")
    del engine.containers[container["Id"]]


def create_volume(engine: FakeEngine, body: Json) -> Json:
    """POST /volumes/create, which returns an existing volume as it is."""
    volume = {
        "Name": body["Name"],
        "Driver": body.get("Driver") or "local",
        "Options": body.get("DriverOpts"),
        "Labels": body.get("Labels"),
    }
    return engine.volumes.setdefault(body["Name"], volume)


def remove_volume(engine: FakeEngine, name: str) -> None:
    """DELETE /volumes/{name}."""
    if any(mount["Name"] == name for each in engine.containers.values() for mount in each.get("Mounts", ())):
        raise Refusal(409, f"remove {name}: volume is in use")
    del engine.volumes[name]
