# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab as the world of a month: three real Engines, a real registry and the real ansible-playbook."""

import hashlib
import io
import json
import os
import re
import shutil
import sys
import tarfile
import time
from pathlib import Path
from typing import Any

import yaml
from stories.machines import CHECKOUT, LAB, Machines, eventually, run
from stories.registry import serve

from .commits import REGISTRY, Command
from .seen import FLAGS, FOLDERS, MANAGER, NODES, ROWS, WORKERS, Ended, Process, Seen, read_swarm

OCI = "application/vnd.oci.image"
SETTLE_SECONDS = 15
CLOSED_REGISTRY = "OUTPUT -d 10.97.0.1 -p tcp --dport 5000 -j REJECT --reject-with tcp-reset"
TRUST_REGISTRY = f"""
import json, pathlib
file = pathlib.Path("/etc/docker/daemon.json")
file.write_text(json.dumps(json.loads(file.read_text() if file.exists() else "{{}}") | {{"insecure-registries": ["{REGISTRY}"]}}))
"""
READ_CONTAINERS = f"""
import json, pathlib, subprocess
def docker(*words): return subprocess.run(["docker", *words], capture_output=True, text=True).stdout
def text(path): return pathlib.Path(path).read_text() if pathlib.Path(path).exists() else ""
found = json.loads(docker("container", "inspect", *docker("ps", "-q").split()) or "[]")
for each in found:
    root = f"/proc/{{each['State']['Pid']}}/root"
    each.update(page=text(f"{{root}}/www/index.html"), secret=text(f"{{root}}/run/secrets/token"))
    each["rows"] = {{mount["Destination"]: text(mount["Source"] + "/{ROWS}").splitlines() for mount in each["Mounts"] if mount["RW"]}}
print(json.dumps(found))
"""


def _descriptor(content: bytes, kind: str) -> dict[str, Any]:
    return {"mediaType": f"{OCI}.{kind}", "digest": f"sha256:{hashlib.sha256(content).hexdigest()}", "size": len(content)}


class Lab:
    """Begins with a new swarm, whose nodes have no images and no data. Its files are in `folder`."""

    wait_timeout = 45

    def __init__(self, machines: Machines, folder: Path) -> None:
        self._machines, self._folder = machines, folder
        self._off: set[str] = set()
        self._digests: dict[str, str] = {}
        self._repositories: set[str] = set()
        serve(machines, "blog")
        self._layer = self._read_layer()
        self._create_swarm()
        inventory = yaml.safe_load(run([str(LAB), "--name", machines.name, "inventory"]).stdout)
        self.connection = {node: {"ansible_host": address, **inventory["swarm"]["vars"]} for node, address in NODES.items()}

    def _read_layer(self) -> bytes:
        """Return the files of the image meshwork-lab, and the program."""
        layer = self._folder / "layer.tar"
        self._machines.fetch(MANAGER, "/usr/share/meshlab/container.tar", layer)
        program = Path(__file__).with_name("program").read_bytes()
        entry = tarfile.TarInfo("./program")
        entry.size, entry.mode = len(program), 0o755
        with tarfile.open(layer, "a") as archive:
            archive.addfile(entry, io.BytesIO(program))
        return layer.read_bytes()

    def _create_swarm(self) -> None:
        self.clean()
        self._machines.everywhere(f"mkdir -p /etc/docker {' '.join(FOLDERS)}")
        for node in NODES:
            self._machines.shell(node, "python3 - && systemctl reload docker", stdin=TRUST_REGISTRY)
        token = self._docker(f"swarm init --advertise-addr {NODES[MANAGER]} >/dev/null && docker swarm join-token -q worker").strip()
        for node in WORKERS:
            self._machines.shell(node, f"docker swarm join --token {token} {NODES[MANAGER]}")

    def clean(self) -> None:
        """Remove the swarm, and all that a month has left on the nodes."""
        self._machines.leave()
        images = f"$(docker images -a --format '{{{{.Repository}}}} {{{{.ID}}}}' | awk '/^{REGISTRY}/ {{ print $2 }}')"
        objects = f"docker rm -f $(docker ps -aq); docker volume rm $(docker volume ls -q); docker rmi -f {images}"
        self._machines.everywhere(f"{objects}; rm -rf {' '.join(FOLDERS)}", check=False)

    @property
    def _running(self) -> list[str]:
        return [node for node in NODES if node not in self._off]

    def _docker(self, line: str) -> str:
        return self._machines.shell(MANAGER, f"docker {line}")

    def play(self, project: Path, command: Command) -> Ended:
        own = {
            **command.environment,
            "ANSIBLE_CONFIG": CHECKOUT / "ansible.cfg",
            "ANSIBLE_NOCOLOR": 1,
            "ANSIBLE_CALLBACK_PLUGINS": CHECKOUT / "tests/integration/callback",
        }
        program = [
            "env",
            "-C",
            str(project),
            *(f"{name}={value}" for name, value in own.items()),
            str(Path(sys.executable).with_name("ansible-playbook")),
        ]
        done = run(["sh", "-c", '"$@" 2>&1', "sh", *program, *command.words], check=False, timeout=600)
        has_failed = done.returncode == 4 and re.search(r"failed=[1-9]", done.stdout)
        return Ended(2 if has_failed else done.returncode, done.stdout, f"Timed out after {self.wait_timeout} s" in done.stdout)

    def look(self) -> Seen:
        """Return the swarm as soon as all works, and otherwise after it has had time to settle."""
        until = time.monotonic() + SETTLE_SECONDS
        seen = self._read()
        while not all(found.works for found in seen.objects.values()) and time.monotonic() < until:
            time.sleep(3)
            seen = self._read()
        return seen

    def _read(self) -> Seen:
        services = json.loads(self._docker("service inspect $(docker service ls -q) 2>/dev/null || true") or "[]")
        nodes = json.loads(self._docker("node inspect $(docker node ls -q)"))
        containers, processes = [], []
        for node, text in self._machines.everywhere(f"python3 - <<'END'{READ_CONTAINERS}END", self._running).items():
            for each in json.loads(text):
                service = (each["Config"]["Labels"] or {}).get("com.docker.swarm.service.name")
                containers += [] if service else [each]
                if each["page"]:
                    build = each["page"].split()[1]
                    processes.append(
                        Process(service or each["Name"][1:], each["Id"], node, each["Config"]["Image"], build, each["secret"], each["rows"])
                    )
        processes.sort(key=lambda process: process.identity)
        return read_swarm(services, containers, nodes, processes, lambda port: self._machines.curl(f"http://{NODES[MANAGER]}:{port}/"))

    def push(self, image: str, build: str) -> str:
        repository, tag = image.removeprefix(f"{REGISTRY}/").split(":")
        base, layer = f"http://{REGISTRY}/v2/{repository}", _descriptor(self._layer, "layer.v1.tar")
        settings = {"Env": ["PATH=/bin", f"BUILD={build}"], "Cmd": ["/program"]}
        config = json.dumps(
            {"architecture": "amd64", "os": "linux", "config": settings, "rootfs": {"type": "layers", "diff_ids": [layer["digest"]]}}
        ).encode()
        for blob in [config] if repository in self._repositories else [config, self._layer]:
            upload = self._curl("--request", "POST", "--write-out", "%header{location}", f"{base}/blobs/uploads/")
            self._put(f"{upload}&digest={_descriptor(blob, '')['digest']}", blob, "application/octet-stream")
        self._repositories.add(repository)
        kind = "manifest.v1+json"
        manifest = json.dumps(
            {"schemaVersion": 2, "mediaType": f"{OCI}.{kind}", "config": _descriptor(config, "config.v1+json"), "layers": [layer]}
        ).encode()
        self._put(f"{base}/manifests/{tag}", manifest, f"{OCI}.{kind}")
        digest = _descriptor(manifest, kind)["digest"]
        self._digests[build] = f"{repository}/_manifests/revisions/{digest.replace(':', os.sep)}"
        return digest

    def _put(self, url: str, content: bytes, kind: str) -> None:
        (self._folder / "upload").write_bytes(content)
        self._curl("--upload-file", str(self._folder / "upload"), "--header", f"Content-Type: {kind}", url)

    def _curl(self, *words: str) -> str:
        return run(
            ["ip", "netns", "exec", self._machines.netns, "curl", "--silent", "--show-error", "--fail", "--noproxy", "*", *words]
        ).stdout

    def drop(self, build: str) -> None:
        """Remove a manifest, as a cleanup policy does."""
        shutil.rmtree(self._machines.folder / "registry/docker/registry/v2/repositories" / self._digests[build])

    def switch_registry(self, is_down: bool) -> None:
        self._machines.everywhere(f"iptables {'-I' if is_down else '-D'} {CLOSED_REGISTRY}", self._running)

    def switch_node(self, node: str, is_off: bool) -> None:
        if is_off:
            # the files of a month are younger than the cache of the disk
            self._machines.shell(node, "sync")
        self._machines.fault("kill" if is_off else "start", node)
        self._off ^= {node}
        state = "down" if is_off else "ready"
        eventually(lambda: self._docker(f"node inspect -f '{{{{.Status.State}}}}' {node}").strip(), state.__eq__, 120, f"{node} is {state}")

    def switch_crash(self, service: str, crashes: bool) -> None:
        kill = f"docker kill $(docker ps -q -f label=com.docker.swarm.service.name={service})"
        self._machines.everywhere(f"touch {FLAGS}/{service}; {kill}" if crashes else f"rm {FLAGS}/{service}", self._running, check=False)

    def pass_days(self) -> None:
        raise NotImplementedError("Days pass only in the simulation. Choose another seed.")

    def scale(self, service: str, replicas: int) -> None:
        self._docker(f"service scale --detach {service}={replicas}")

    def remove(self, service: str) -> None:
        self._docker(f"service rm {service}")

    def set_image(self, service: str, image: str) -> None:
        self._docker(f"service update --detach --image {image} {service}")
