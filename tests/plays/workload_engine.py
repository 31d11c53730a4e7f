# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A fake Engine whose tasks follow changes of the nodes, and have containers and volumes. Its swarm is also in the files of its host."""

import pickle
import shutil
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes import containers
from fakes.engine import FakeEngine, Json
from fakes.refusal import Refusal

VOLUMES = "/var/lib/docker/volumes"
RAFT_LOG = "var/lib/docker/swarm/raft/log"
ROWS = "rows"
"""Each task adds a line to this file in its volumes, so the file shows on which data it has started."""


@dataclass
class WorkloadEngine(FakeEngine):
    """The Engine of the host with the folder `root`. `task_containers` has a container for each of its tasks that runs."""

    root: Path = Path()
    task_containers: dict[str, Json] = field(default_factory=dict)
    forgets_earlier_jobs: bool = False

    @property
    def is_manager(self) -> bool:
        return self.swarm is not None and "ManagerStatus" in self.swarm.nodes[self.node_id]

    @property
    def own_ports(self) -> set[int]:
        """The TCP ports on which this Engine listens."""
        if self.is_manager:
            return {2377, 7946}
        return {7946} if self.swarm else set()

    def settle(self) -> None:
        """Bring the containers and the files of this host in line with the swarm."""
        own = [task for task in (self.swarm.tasks if self.swarm else ()) if task["NodeID"] == self.node_id]
        running = {task["Status"]["ContainerStatus"]["ContainerID"]: task for task in own if task["Status"]["State"] == "running"}
        self.task_containers = {key: self.task_containers.get(key) or self._start(key, task) for key, task in running.items()}
        for name, volume in self.volumes.items():
            if "Mountpoint" not in volume:
                volume["Mountpoint"] = f"{VOLUMES}/{name}/_data"
                self._on_host(volume["Mountpoint"]).mkdir(parents=True)

    def store_swarm(self) -> None:
        if self.is_manager:
            (self.root / RAFT_LOG).parent.mkdir(exist_ok=True)
            (self.root / RAFT_LOG).write_bytes(pickle.dumps((self.node_id, self.swarm)))

    def load_swarm(self) -> None:
        """Start with the swarm that a restore has put into the files. The workers that it knows reconnect."""
        if self.swarm or not (self.root / RAFT_LOG).exists():
            return
        self.node_id, self.swarm = pickle.loads((self.root / RAFT_LOG).read_bytes())
        for other in self.hosts.values():
            if other.node_id in self.swarm.nodes:
                other.swarm = self.swarm

    def _on_host(self, path: str) -> Path:
        return self.root / path.lstrip("/")

    def _start(self, identity: str, task: Json) -> Json:
        spec, service = task["Spec"]["ContainerSpec"], self.swarm.services[task["ServiceID"]]["Spec"]["Name"]
        mounts = [self._mount(mount) for mount in spec.get("Mounts") or ()]
        for mount in mounts:
            self._on_host(mount["Source"]).mkdir(parents=True, exist_ok=True)
            with self._on_host(f"{mount['Source']}/{ROWS}").open("a") as rows:
                rows.write(f"{service} has started on {self.hostname}\n")
        containers.pull(self, spec["Image"])
        self.images[spec["Image"]]["RootFS"] = {"Layers": []}
        names = {"service.name": service, "service.id": task["ServiceID"], "task.id": task["ID"], "node.id": self.node_id}
        labels = {f"com.docker.swarm.{key}": value for key, value in names.items()}
        return {
            "Id": identity,
            "Name": f"/{service}.{task.get('Slot', self.node_id)}.{task['ID']}",
            "Image": self.images[spec["Image"]]["Id"],
            "Config": {"Image": spec["Image"], "Labels": labels | (spec.get("Labels") or {})},
            "HostConfig": {"NetworkMode": "default", "Mounts": spec.get("Mounts")},
            "State": {"Status": "running", "Running": True, "Paused": False, "Pid": 0, "Error": ""},
            "NetworkSettings": {"Networks": {}},
            "Mounts": mounts,
        }

    def _mount(self, mount: Json) -> Json:
        shown = {"Type": mount["Type"], "Source": mount.get("Source"), "Destination": mount["Target"], "RW": not mount.get("ReadOnly")}
        if mount["Type"] != "volume":
            return shown
        options = mount.get("VolumeOptions") or {}
        device = ((options.get("DriverConfig") or {}).get("Options") or {}).get("device")
        if device:
            return {**shown, "Source": device}
        name = mount["Source"]
        containers.create_volume(self, {"Name": name, "Labels": options.get("Labels")})
        self.volumes[name]["Mountpoint"] = f"{VOLUMES}/{name}/_data"
        return {**shown, "Name": name, "Driver": "local", "Source": self.volumes[name]["Mountpoint"]}

    def _read(self, call: Call) -> Any:
        kind, _slash, name = call.path.strip("/").removesuffix("/json").partition("/")
        filters = call.query.get("filters") or {}
        if call.path == "/swarm/unlockkey":
            return {"UnlockKey": ""}
        if kind == "containers" and not name:
            listed = [{**containers._listed(each), "ImageID": each["Image"]} for each in self.task_containers.values()]
            return [each for each in (*listed, *super()._read(call)) if _passes(each, filters)]
        if kind == "containers" and name in self.task_containers:
            return self.task_containers[name]
        if kind in ("volumes", "services") and name:
            objects = self.volumes if kind == "volumes" else self.managed().services
            if name not in objects:
                raise Refusal(404, f"{name} not found")
            return objects[name]
        if kind == "networks" and "name" in filters:
            return [each for each in super()._read(Call("GET", call.path)) if each["Name"].startswith(tuple(filters["name"]))]
        return super()._read(call)

    def _change(self, call: Call, body: Any) -> Any:
        kind, name, *action = call.path.strip("/").split("/")
        if kind == "containers" and name in self.task_containers and action == ["stop"]:
            task = next(task for task in self.swarm.tasks if task["Status"]["ContainerStatus"]["ContainerID"] == name)
            task["Status"]["State"], task["DesiredState"] = "complete", "shutdown"
            return None
        answer = super()._change(call, body)
        if kind == "volumes" and call.method == "DELETE":
            shutil.rmtree(self._on_host(f"{VOLUMES}/{name}"))
        if kind == "nodes":
            for service in self.managed().services.values():
                self.updater(self, service)
        return answer

    def on_placed(self, task: Json, service: Json, beside: int) -> None:
        for attachment in task["NetworksAttachments"]:
            attachment["Addresses"] = [f"10.0.0.{100 + next(self.swarm.addresses)}/24"]


def _passes(container: Json, filters: Mapping[str, Any]) -> bool:
    labels = {*container["Labels"], *(f"{name}={value}" for name, value in container["Labels"].items())}
    values = {"label": labels, "status": {container["State"]}, "volume": {mount.get("Name") for mount in container["Mounts"]}}
    if not set(filters.get("label", ())) <= labels:
        return False
    return all(values[name].intersection(filters[name]) for name in values if name in filters)
