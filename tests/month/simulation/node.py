# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Engine of one node, with its images and its files. Its tasks and containers do what tests/month/program does."""

import base64
import hashlib
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from fakes import containers, documents
from fakes.engine import Call, FakeEngine, Json
from fakes.refusal import Refusal

from month.seen import BESIDE, FLAGS, ROWS, SHARE, Process, crashes, lacks_fix

from .clock import CLOCK

VOLUMES = "/var/lib/docker/volumes"
INGRESS_ENDPOINT = {"Name": "ingress-endpoint", "MacAddress": "02:42:0a:00:00:02", "IPv4Address": "10.0.0.2/24"}


def digest_of(build: str) -> str:
    return f"sha256:{hashlib.sha256(build.encode()).hexdigest()}"


@dataclass
class Registry:
    """`tags` has the build of each image, and `digests` that of each digest that is not lost."""

    tags: dict[str, str] = field(default_factory=dict)
    digests: dict[str, str] = field(default_factory=dict)
    is_down: bool = False

    def build_of(self, image: str) -> str:
        """Raises Refusal."""
        tag, _at, digest = image.partition("@")
        if self.is_down:
            raise Refusal(500, 'Get "http://10.97.0.1:5000/v2/": dial tcp 10.97.0.1:5000: connect: connection refused')
        build = self.digests.get(digest) if digest else self.tags.get(tag)
        if not build:
            raise Refusal(404, "manifest unknown: manifest unknown")
        return build

    def inspect(self, call: Call) -> Json:
        build = self.build_of(call.path.removeprefix("/distribution/").removesuffix("/json"))
        return {"Descriptor": {"digest": digest_of(build)}, "Platforms": [{"architecture": "amd64", "os": "linux"}]}


@dataclass
class Program:
    """What runs in a task or a container. `folders` has each writable mount by its target."""

    owner: str
    build: str
    secret: str
    folders: dict[str, Path]
    container: Json


@dataclass
class Node(FakeEngine):
    root: Path = Path()
    is_off: bool = False
    programs: dict[str, Program] = field(default_factory=dict)
    builds: dict[str, str] = field(default_factory=dict)
    """The builds on this node, by the tag or the digest with which it has pulled them."""

    def prepare(self, task: Json) -> str:
        """Pull the image of a task. Returns why the node rejects the task."""
        image = task["Spec"]["ContainerSpec"]["Image"]
        for mount in task["Spec"]["ContainerSpec"].get("Mounts") or ():
            # moby: validateExclusiveOptions
            if foreign := [key for key in mount if key.endswith("Options") and key != f"{mount['Type'].capitalize()}Options"]:
                return f'invalid mount config for type "{mount["Type"]}": field {foreign[0]} must not be specified'
        try:
            self._pull(image)
        except Refusal as refusal:
            cause = f"{image}: not found" if refusal.status == 404 else f"failed to do request: {refusal.message}"
            return "" if self._build(image) else f'failed to resolve reference "{image}": {cause}'
        return ""

    def start(self, task: Json, service: Json) -> None:
        spec, name = task["Spec"]["ContainerSpec"], service["Spec"]["Name"]
        identity = hashlib.sha256(task["ID"].encode()).hexdigest()
        task["Status"]["ContainerStatus"] = {"ContainerID": identity, "PID": 0, "ExitCode": 0}
        names = {"service.name": name, "service.id": service["ID"], "task.id": task["ID"], "node.id": self.node_id}
        container = {
            "Id": identity,
            "Name": f"/{name}.{task['Slot']}.{task['ID']}",
            "Image": digest_of(self._build(spec["Image"])),
            "Config": {
                "Image": spec["Image"],
                "Env": spec.get("Env"),
                "Labels": {f"com.docker.swarm.{key}": value for key, value in names.items()},
            },
            "HostConfig": {"NetworkMode": "default", "Mounts": spec.get("Mounts")},
            "State": {"Status": "running", "Running": True, "Paused": False, "Pid": 0, "Error": ""},
            "NetworkSettings": {"Networks": {}},
            "Mounts": [self._mount(mount, identity) for mount in spec.get("Mounts") or ()],
        }
        contents = [self.swarm.secrets[each["SecretID"]]["Spec"]["Data"] for each in spec.get("Secrets") or ()]
        self._run(task["ID"], name, container, "".join(base64.b64decode(content).decode() for content in contents))

    def runs(self, key: str) -> bool:
        return key in self.programs

    def stop(self, key: str) -> None:
        self.programs.pop(key, None)

    def stop_all_but(self, tasks: set[str]) -> None:
        self.programs = {key: program for key, program in self.programs.items() if key in tasks or key in self.containers}

    def switch(self, is_off: bool) -> None:
        self.is_off = is_off
        self.swarm.nodes[self.node_id]["Status"]["State"] = "down" if is_off else "ready"
        self.programs.clear()
        for container in () if is_off else self.containers.values():
            self._follow(container)

    def processes(self) -> list[Process]:
        found = []
        for key, program in self.programs.items():
            rows = {target: tuple((folder / ROWS).read_text().splitlines()) for target, folder in program.folders.items()}
            image = program.container["Config"]["Image"]
            found.append(Process(program.owner, key, self.hostname, image, program.build, program.secret, rows))
        return found

    def _run(self, key: str, owner: str, container: Json, secret: str = "") -> None:
        build = self.images_by_id()[container["Image"]]
        if crashes(build) or lacks_fix(build, owner, container["Config"].get("Env") or ()) or self._path(f"{FLAGS}/{owner}").exists():
            return
        folders = {mount["Destination"]: self._path(mount["Source"]) for mount in container["Mounts"] if mount["RW"]}
        for folder in folders.values():
            has_company = any(other.owner == owner and folder in other.folders.values() for other in self.programs.values())
            folder.mkdir(parents=True, exist_ok=True)
            with (folder / ROWS).open("a") as rows:
                rows.write(f"{owner} {self.hostname} {CLOCK.stamp()}{BESIDE * has_company}\n")
        self.programs[key] = Program(owner, build, secret, folders, container)

    def images_by_id(self) -> dict[str, str]:
        return {digest_of(build): build for build in self.builds.values()}

    def _path(self, path: str) -> Path:
        return (self.root.parent if path == SHARE else self.root) / path.lstrip("/")

    def _mount(self, mount: Json, container: str) -> Json:
        shown = {"Type": mount["Type"], "Source": mount.get("Source"), "Destination": mount["Target"], "RW": not mount.get("ReadOnly")}
        if mount["Type"] != "volume":
            return shown
        name = mount.get("Source") or hashlib.sha256((container + mount["Target"]).encode()).hexdigest()
        volume = containers.create_volume(self, {"Name": name, "Labels": (mount.get("VolumeOptions") or {}).get("Labels")})
        volume.setdefault("CreatedAt", CLOCK.stamp())
        volume["Mountpoint"] = f"{VOLUMES}/{name}/_data"
        self._path(volume["Mountpoint"]).mkdir(parents=True, exist_ok=True)
        return {**shown, "Name": name, "Driver": "local", "Source": volume["Mountpoint"]}

    def _build(self, image: str) -> str:
        return self.builds.get(image.partition("@")[2] or image, "")

    def _pull(self, image: str) -> None:
        if "@" in image and self._build(image):
            return
        build = self.distribution.build_of(image)
        self.builds[image.partition("@")[2] or image] = self.builds[digest_of(build)] = build
        tags = [name for name, known in self.builds.items() if known == build and not name.startswith("sha256:")]
        repository = image.partition("@")[0].rpartition(":")[0]
        config = {"Env": [f"BUILD={build}"], "Cmd": ["/program"], "Labels": {}, "Volumes": {}}
        document = {"Id": digest_of(build), "RepoTags": tags, "RepoDigests": [f"{repository}@{digest_of(build)}"], "Config": config}
        self.images[image] = {**document, "RootFS": {"Layers": []}, "Architecture": "amd64", "Os": "linux"}

    def _follow(self, container: Json) -> None:
        """Start or end the program of a standalone container."""
        state = container["State"]
        if not state["Running"]:
            self.stop(container["Id"])
        elif not self.runs(container["Id"]):
            self._run(container["Id"], container["Name"][1:], container)
            if not self.runs(container["Id"]):
                state.update(Status="restarting", Restarting=True, ExitCode=1)
                container["RestartCount"] = 1

    def _read(self, call: Call) -> Any:
        kind, _slash, name = call.path.strip("/").removesuffix("/json").partition("/")
        of_tasks = {program.container["Id"]: program.container for program in self.programs.values()} | self.containers
        if kind == "info":
            return {**documents.info(self), "SystemTime": CLOCK.stamp(), "Architecture": "x86_64", "OSType": "linux"}
        if kind == "networks" and name:
            network = super()._read(call)
            return {**network, "Containers": {"ingress-sbox": INGRESS_ENDPOINT} if network["Ingress"] else {}}
        if kind == "services" and not name and call.query.get("status") == "true":
            return [_with_status(service, self.swarm.tasks) for service in super()._read(call)]
        if kind == "version":
            return {"ApiVersion": "{}.{}".format(*self.newest_api), "Version": self.version}
        if kind == "containers" and not name:
            listed = [
                {**containers._listed(each), "Image": each["Config"]["Image"], "ImageID": each["Image"]} for each in of_tasks.values()
            ]
            return [each for each in listed if _passes(each, call.query.get("filters") or {})]
        if kind == "images" and name:
            identity = digest_of(self._build(name))
            if found := [image for image in self.images.values() if image["Id"] in (name, identity)]:
                return found[-1]
            raise Refusal(404, f"No such image: {name}")
        if kind == "containers" and name in of_tasks:
            return of_tasks[name]
        if kind in ("volumes", "services", "nodes", "configs", "secrets") and name:
            objects = self.volumes if kind == "volumes" else getattr(self.managed(), kind)
            if found := [each for key, each in objects.items() if name in (key, each.get("Spec", {}).get("Name"))]:
                return found[0]
            raise Refusal(404, f"{name} not found")
        return {"UnlockKey": ""} if call.path == "/swarm/unlockkey" else super()._read(call)

    def _change(self, call: Call, body: Any) -> Any:
        if call.path == "/images/create":
            separator = "@" if call.query["tag"].startswith("sha256:") else ":"
            return self._pull(f"{call.query['fromImage']}{separator}{call.query['tag']}")
        answer = super()._change(call, body)
        if call.path == "/containers/create":
            container = self.containers[answer["Id"]]
            host = container["HostConfig"]
            binds = [text.split(":") for text in host.get("Binds") or ()]
            mounts = [
                {"Type": "bind" if source[0] == "/" else "volume", "Source": source, "Target": target} for source, target, *_ in binds
            ]
            container["Mounts"] = [self._mount(mount, container["Id"]) for mount in (*mounts, *(host.get("Mounts") or ()))]
        for container in self.containers.values() if call.path.startswith("/containers/") else ():
            self._follow(container)
        return answer


def _with_status(service: Json, tasks: list[Json]) -> Json:
    running = sum(task["ServiceID"] == service["ID"] and task["Status"]["State"] == "running" for task in tasks)
    desired = service["Spec"]["Mode"]["Replicated"]["Replicas"]
    return {**service, "ServiceStatus": {"RunningTasks": running, "DesiredTasks": desired, "CompletedTasks": 0}}


def _passes(container: Json, filters: Json) -> bool:
    labels = {*container["Labels"], *(f"{name}={value}" for name, value in container["Labels"].items())}
    values = {"status": {container["State"]}, "volume": {mount.get("Name") for mount in container["Mounts"]}}
    return set(filters.get("label", ())) <= labels and all(values[name].intersection(filters[name]) for name in values if name in filters)
