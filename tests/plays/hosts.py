# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts on which the real modules run. Each has its own namespaces and files, a real nftables, and a fake Engine on its socket.

They know only what any host has: programs, files and the API of Docker. So they work with each release.
"""

import json
import os
import shutil
import subprocess
import sys
import threading
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingUnixStreamServer
from typing import Any, ClassVar
from urllib.parse import parse_qsl, unquote, urlsplit

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes.engine import ANSWERING, Delays, FakeEngine, Json

from .ports import Ports, published_on

PROGRAMS = Path(__file__).with_name("programs")
REAL = "sh cat chmod echo grep ln mkdir rm sed sleep tr umount ipset nft iptables iptables-save ip6tables ip6tables-save ip6tables-restore"
WRAPPED = "ip iptables-restore"
FAKE = "apt-get docker dockerd dpkg-query modprobe restic sysctl systemd-analyze systemd-run udevadm"
PACKAGES = {"docker.io": "26.1.5", "iptables": "1.8.9", "nftables": "1.0.6", "iproute2": "6.1.0", "kmod": "30", "ca-certificates": "1"}
PARAMETERS = {
    "net/ipv4/ip_forward": "1",
    "net/ipv4/conf/all/rp_filter": "0",
    "net/ipv4/neigh/default/gc_thresh1": "128",
    "net/ipv4/neigh/default/gc_thresh2": "512",
    "net/ipv4/neigh/default/gc_thresh3": "1024",
    "net/bridge/bridge-nf-call-iptables": "1",
    "net/netfilter/nf_conntrack_max": "65536",
    "kernel/random/boot_id": "1",
}
FILES = {
    "etc/os-release": 'NAME="Debian GNU/Linux"\nID=debian\nVERSION_ID="12"\nVERSION_CODENAME=bookworm\n',
    "etc/debian_version": "12.0\n",
    "etc/passwd": "root:x:0:0::/root:/bin/sh\nwww-data:x:0:0::/:/bin/sh\n",
    "etc/group": "root:x:0:\n",
    "etc/hosts": "127.0.0.1 localhost\n",
    "etc/systemd/system/docker.service": "[Install]\nWantedBy=multi-user.target\n",
    "run/units/docker.service": "",
    "sys/fs/cgroup/cgroup.controllers": "cpu memory\n",
    "sys/class/net/eth0/mtu": "1500\n",
    "var/lib/dpkg/installed": "".join(f"installed {name} {version}\n" for name, version in PACKAGES.items()),
    "var/log/units": "",
    **{f"kernel/sys/{key}": f"{value}\n" for key, value in PARAMETERS.items()},
}
FOLDERS = "dev old proc root tmp run/docker/netns run/systemd/system var/lib/docker"
FIREWALLS = {
    "ipset": ("ipset save -sorted", "ipset restore"),
    "iptables": ("iptables-nft-save", "iptables-nft-restore"),
    "ip6tables": ("ip6tables-nft-save", "ip6tables-nft-restore"),
    "nft": ("nft --stateless list ruleset inet", "nft -f -"),
}
"""The commands that save and restore the rules."""
DOCKER_RULES = """*filter
:DOCKER - [0:0]
:DOCKER-USER - [0:0]
-A FORWARD -j DOCKER-USER
-A FORWARD -o docker0 -j DOCKER
COMMIT
*nat
:DOCKER - [0:0]
-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER
-A POSTROUTING -s 172.17.0.0/16 ! -o docker0 -j MASQUERADE
COMMIT
"""


def run(*words: str, stdin: str = "") -> str:
    done = subprocess.run(words, input=stdin, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0, f"{' '.join(words)}: {done.stderr}"
    return done.stdout


def install(root: Path) -> None:
    """Write the files of a new host with Docker. It gets only the listed programs, whatever else this machine has."""
    links = {"bin": "usr/bin", "sbin": "usr/sbin", "lib": "usr/lib", "lib64": "machine/usr/lib64", "var/run": "../run"}
    links["etc/systemd/system/multi-user.target.wants/docker.service"] = "/etc/systemd/system/docker.service"
    links["usr/bin/python3"] = of_machine(sys.executable)
    links["usr/sbin/systemctl"] = str(PROGRAMS / "systemctl")
    links |= {f"usr/bin/{name}": of_machine(name) for name in REAL.split()}
    links |= {f"machine/bin/{name}": of_machine(name) for name in WRAPPED.split()}
    links |= {f"usr/sbin/{name}": str(PROGRAMS / "others") for name in f"{FAKE} {WRAPPED}".split()}
    libraries = [path for pattern in ("*-linux-*", "python3*") for path in Path("/usr/lib").glob(pattern)]
    links |= {f"usr/lib/{path.name}": f"/machine{path}" for path in libraries}
    for name in (*FILES, *links):
        (root / name).parent.mkdir(parents=True, exist_ok=True)
    for name in FOLDERS.split():
        (root / name).mkdir(parents=True, exist_ok=True)
    for name, text in FILES.items():
        (root / name).write_text(text)
    (root / "etc/machine-id").write_text(root.name.encode().hex().ljust(32, "0"))
    for name, target in links.items():
        (root / name).symlink_to(target)


def of_machine(program: str) -> str:
    """Return the path of a program of this machine, as a host sees it."""
    found = shutil.which(program.replace("tables", "tables-nft"))
    assert found, f"{program} is not installed"
    path = os.path.realpath(found)
    return f"/machine{path}" if path.startswith("/usr/") else path


@dataclass(frozen=True)
class Write:
    """A call that has changed something, and the `answer` of the Engine."""

    host: str
    call: Call
    answer: Any


@dataclass
class Host:
    """A host that runs. `process` is in its namespaces."""

    root: Path
    engine: FakeEngine
    process: int
    ports: Ports

    def run(self, *words: str, stdin: str = "") -> str:
        """Run a program of this machine in the network of the host."""
        return run("nsenter", f"--net=/proc/{self.process}/ns/net", *words, stdin=stdin)

    def rules(self) -> dict[str, list[str]]:
        """Return the rules in the kernel, by the program that has made them."""
        return {program: self.run(*save.split()).splitlines() for program, (save, _restore) in FIREWALLS.items()}


@dataclass
class Swarm:
    """The hosts in a `folder`, with their `engines` by name. An Engine without a folder is on a host that is down."""

    folder: Path
    engines: dict[str, FakeEngine]
    rules: dict[str, dict[str, list[str]]] = field(default_factory=dict)
    """The rules while the hosts do not run."""
    writes: list[Write] = field(default_factory=list)
    engine_type: ClassVar[type[FakeEngine]] = FakeEngine

    @classmethod
    def new(cls, folder: Path, names: Sequence[str]) -> Swarm:
        """Return hosts with Docker that are in no swarm."""
        swarm = cls(folder, {})
        for name in names:
            swarm.add_engine(name)
            install(folder / name)
        return swarm

    def add_engine(self, name: str) -> FakeEngine:
        peers = next((engine.hosts for engine in self.engines.values()), {})
        at_once = Delays(allocation=0, lingering=0, task_start=0, promotion=0)
        self.engines[name] = self.engine_type(f"10.97.0.{11 + len(peers)}", name, at_once, peers, version="26.1.5", api=(1, 45))
        self.engines[name].distribution.hub_has_digests = True
        return self.engines[name]

    def snapshots(self) -> list[str]:
        """Return a line for each snapshot. The stand-in for restic makes none."""
        return []

    @contextmanager
    def running(self, visible: Sequence[Path]) -> Iterator[Mapping[str, Host]]:
        """Start the hosts, on one network. They can read the `visible` folders of this machine."""
        names = [name for name in self.engines if (self.folder / name).exists()]
        boot = ["unshare", "--mount", "--net", "--uts", str(PROGRAMS / "boot")]
        paths = [*map(str, visible), sys.prefix, sys.base_prefix]
        # Python imports from the path by which it was started, which can be a link
        folders = [path for path in dict.fromkeys([*map(os.path.realpath, paths), *paths]) if path != "/usr"]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        processes = {name: subprocess.Popen([*boot, str(self.folder / name), name, *folders], **pipes) for name in names}
        hosts = {name: Host(self.folder / name, self.engines[name], process.pid, Ports(process.pid)) for name, process in processes.items()}
        servers = []
        try:
            for name, host in hosts.items():
                assert processes[name].stdout.readline() == b"up\n", f"{name} has not started"
                self._connect(host)
                servers.append(self._serve(host, hosts))
            self._publish(hosts)
            yield hosts
            self.rules = {name: host.rules() for name, host in hosts.items()}
        finally:
            for server in servers:
                server.shutdown()
                server.server_close()
                os.unlink(server.server_address)
            for name, process in processes.items():
                hosts[name].ports.open_only(set())
                subprocess.run(["ip", "link", "delete", name], capture_output=True, check=False)
                process.communicate(timeout=60)

    def _connect(self, host: Host) -> None:
        name = host.engine.hostname
        run("ip", "-batch", "-", stdin=f"link add {name} type veth peer eth0 netns {host.process}\nlink set {name} master switch up\n")
        lines = ("link set lo up", f"address add {host.engine.address}/24 dev eth0", "link set eth0 up", "route add default via 10.97.0.1")
        host.run("ip", "-batch", "-", stdin="\n".join(lines))
        for program, rules in self.rules.get(name, {"iptables": DOCKER_RULES.splitlines()}).items():
            host.run(*FIREWALLS[program][1].split(), stdin="\n".join([*rules, ""]))

    def _serve(self, host: Host, hosts: Mapping[str, Host]) -> ThreadingUnixStreamServer:
        server = ThreadingUnixStreamServer(str(host.root / "run/docker.sock"), _Handler)
        server.daemon_threads = True
        server.answer = lambda call: self._answer(host, call, hosts)
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        return server

    def _answer(self, host: Host, call: Call, hosts: Mapping[str, Host]) -> Any:
        engine = host.engine
        if call.path == "/version":
            return {"ApiVersion": "{}.{}".format(*engine.api), "Version": engine.version}
        with ANSWERING:
            answer = None
            if call.path == "/images/create":
                engine.transfer(call, 1)
            elif call.method == "DELETE" and call.path.startswith("/nodes/"):
                del engine.managed().nodes[call.path.removeprefix("/nodes/")]
            else:
                answer = engine.do(call)
            if call.method != "GET":
                self.writes.append(Write(engine.hostname, call, answer))
                _store_membership(host)
                self._follow(host)
                _add_named_bridge(host, call)
            elif call.path.startswith("/networks/"):
                _leave_out_remote_endpoints(answer.get("Services", {}))
            self._publish(hosts)
            return answer

    def _follow(self, host: Host) -> None:
        """Do what the swarm does after a write."""
        _leave_drained_nodes(host.engine)

    def _publish(self, hosts: Mapping[str, Host]) -> None:
        for host in hosts.values():
            host.ports.open_only(published_on(host.engine))


def _add_named_bridge(host: Host, call: Call) -> None:
    """Create the interface of a new network such as docker_gwbridge. Without it, the network counts as damaged."""
    options = call.body.get("Options") if call.path == "/networks/create" else None
    if name := (options or {}).get("com.docker.network.bridge.name"):
        host.run("ip", "link", "add", "name", name, "type", "bridge")


def _leave_out_remote_endpoints(services: Json) -> None:
    """No overlay network carries traffic, so a host knows no address on another one."""
    services.pop("", None)
    for service in services.values():
        for endpoint in service["Tasks"]:
            endpoint["EndpointIP"] = ""


def _store_membership(host: Host) -> None:
    """Keep the files by which a module knows a member of a swarm."""
    folder = host.root / "var/lib/docker/swarm"
    if host.engine.swarm is None:
        shutil.rmtree(folder, ignore_errors=True)
    elif not folder.exists():
        folder.mkdir()
        state: Json = {"LocalAddr": "", "ListenAddr": "0.0.0.0:2377", "AdvertiseAddr": host.engine.address, "DataPathAddr": ""}
        (folder / "docker-state.json").write_text(json.dumps(state))


def _leave_drained_nodes(engine: FakeEngine) -> None:
    """Move the tasks of drained nodes to the first other node."""
    if engine.swarm is None:
        return
    others = [identity for identity, node in engine.swarm.nodes.items() if node["Spec"]["Availability"] != "drain"]
    for task in engine.swarm.tasks:
        if others and task["NodeID"] not in others:
            task["NodeID"] = others[0]


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def _answer(self) -> None:
        parts = urlsplit(self.path)
        query = {name: json.loads(value) if name == "filters" else value for name, value in parse_qsl(parts.query)}
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length") or 0)) or "null")
        path = unquote(parts.path)
        if path.startswith("/v1."):
            path = "/" + path.split("/", 2)[2]
        try:
            status, answer = 200, self.server.answer(Call(self.command, path, query, body, self.headers.get("X-Registry-Auth", "")))
        except EngineError as error:
            status, answer = error.status, {"message": error.message}
        text = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_POST = do_DELETE = _answer  # noqa: N815

    def log_message(self, *_words: Any) -> None:
        """Nothing is printed."""
