# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role engine installs Docker on a bare host, and configures and upgrades it. Each test continues the one before."""

import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import LAB, PACKAGED_ENGINE, Machines, eventually, run
from stories.packages import docker_repository, wheels
from stories.playing import LOGS, Ansible

FILE = "/etc/docker/daemon.json"
ROLE = ("site.yml", "--tags", "engine")
AVAILABILITY = "/var/lib/meshwork-swarm/availability"
PREVIOUS = "/var/lib/meshwork-swarm/daemon.json.previous"
NODE = "node1"
COMPARES = "meshwork.swarm.cluster_info"
REPOSITORY = "/var/lib/story-repository"
WHEELS = "/var/lib/story-wheels"
VERSIONS = ("5:20.10.24-1~debian.12~bookworm", "5:20.10.24-2~debian.12~bookworm")


def settings(**values: Any) -> tuple[str, str]:
    """The option with the variable engine_daemon. An underscore in a name becomes a hyphen."""
    return "-e", json.dumps({"engine_daemon": {name.replace("_", "-"): value for name, value in values.items()}})


def process(machines: Machines, node: str = NODE) -> str:
    """The process of the Engine and its start time."""
    return machines.shell(node, "systemctl show docker.service --property=MainPID,ActiveEnterTimestamp")


def info(machines: Machines, field: str, node: str = NODE) -> str:
    return machines.shell(node, f"docker info --format '{{{{{field}}}}}'").strip()


def written(machines: Machines, node: str = NODE) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(machines.shell(node, f"cat {FILE}"))
    return found


@pytest.fixture(scope="module")
def bare_host() -> Iterator[Machines]:
    """A lab with one node without Docker. It is stopped after these tests, unless it was running before.

    With Debian 12, whose package docker.io has the CLI and Engine 20.10.
    """
    name = os.environ.get("BARE_LAB_NAME") or f"{os.environ.get('LAB_NAME') or 'main'}-bare"
    up = run([str(LAB), "--name", name, "status"], check=False).returncode == 0
    run([str(LAB), "--name", name, "up", "--bare", "--suite", "bookworm", "--nodes", "1", "--nics", "1", *PACKAGED_ENGINE], timeout=1200)
    yield Machines(name)
    if not up:
        run([str(LAB), "--name", name, "down"])


@pytest.fixture(scope="module")
def role(bare_host: Machines) -> Ansible:
    return Ansible(bare_host.name, LOGS / "engine")


@pytest.fixture(scope="module")
def engine_host(bare_host: Machines, role: Ansible) -> Machines:
    """The host with the Engine that the role installed."""
    if "dockerd" not in bare_host.shell(NODE, "command -v dockerd || true"):
        role.playbook(*ROLE, timeout=1200).succeeded()
    return bare_host


@pytest.fixture
def operators_file(engine_host: Machines, role: Ansible) -> Machines:
    """A host whose Engine runs with the settings of an operator."""
    text = '{"labels": ["operator=yes"], "log-driver": "local"}'
    engine_host.shell(NODE, f"rm -f {AVAILABILITY}; mkdir -p /etc/docker; cat > {FILE}; chmod 640 {FILE}", stdin=text)
    engine_host.shell(NODE, "systemctl reset-failed docker.service; systemctl restart docker.service", timeout=120)
    return engine_host


def test_docker_is_installed_on_a_bare_host(engine_host: Machines, role: Ansible) -> None:
    assert info(engine_host, ".ServerVersion").startswith("20.10")
    assert engine_host.shell(NODE, "systemctl is-enabled docker.service").strip() == "enabled"
    engine_host.shell(NODE, "python3 -c 'import docker, pyroute2'")
    since = engine_host.shell(NODE, "date +%s").strip()
    before = process(engine_host)
    again = role.playbook(*ROLE).succeeded()
    assert not [result.task for result in again.results if result.changed]
    assert process(engine_host) == before
    assert engine_host.module_runs(since)[NODE] == [COMPARES]


def test_a_reload_keeps_the_engine_running_and_other_settings(operators_file: Machines, role: Ansible) -> None:
    before = process(operators_file)
    assert info(operators_file, ".Debug") == "false"
    role.playbook(*ROLE, *settings(debug=True)).succeeded()
    eventually(lambda: info(operators_file, ".Debug"), "true".__eq__, 10, "the Engine has applied debug")
    assert process(operators_file) == before
    assert written(operators_file) == {"labels": ["operator=yes"], "log-driver": "local", "debug": True}
    assert operators_file.shell(NODE, f"stat --format %a {FILE}").strip() == "640"


def test_the_next_run_makes_up_for_a_restart_that_was_not_allowed(operators_file: Machines, role: Ansible) -> None:
    before = process(operators_file)
    never = role.playbook(*ROLE, *settings(log_driver="journald"), "-e", "engine_restart=never").succeeded()
    assert never.shows("Docker must restart for log-driver")
    assert process(operators_file) == before and info(operators_file, ".LoggingDriver") == "local"
    role.playbook(*ROLE, *settings(log_driver="journald")).succeeded()
    assert info(operators_file, ".LoggingDriver") == "journald"
    assert process(operators_file) != before


def test_a_key_that_dockerd_lacks_is_refused_without_its_password(operators_file: Machines, role: Ansible) -> None:
    since = operators_file.shell(NODE, "date +%s").strip()
    proxy = "http://me:hush-hush@proxy.example.org:3128"
    # Engine 20.10 does not support the key, so this is only planned
    run = role.playbook(*ROLE, "--check", "--diff", "-vvv", *settings(proxies={"http-proxy": proxy}))
    assert "it does not support proxies" in run.refused() and run.shows("http://***@proxy.example.org:3128")
    assert "hush-hush" not in run.output.replace("".join(settings(proxies={"http-proxy": proxy})), "")
    assert "hush-hush" not in operators_file.shell(NODE, f"journalctl --since @{since}")


def test_the_previous_settings_are_restored_if_docker_does_not_start(operators_file: Machines, role: Ansible) -> None:
    """dockerd --validate accepts any name of a driver. The error only appears at the start."""
    before = operators_file.shell(NODE, f"cat {FILE}")
    operators_file.shell(NODE, f"docker swarm init --advertise-addr {operators_file.addresses[NODE]}")
    try:
        failed = role.playbook(*ROLE, *settings(storage_driver="nope"), "-e", "engine_allow_interruption=true")
        refused = failed.failures[0].message
        # the run repeats the error after it has returned the node to service
        assert [each.message for each in failed.failures[1:]] == [f"{NODE}: {refused}"]
        assert failed.returncode and "Traceback" not in failed.output
        assert "did not start with the new settings" in refused and "driver not supported" in refused and "Docker runs again" in refused
        assert operators_file.shell(NODE, f"cat {FILE}") == before and info(operators_file, ".LoggingDriver") == "local"
        assert operators_file.shell(NODE, f"ls {PREVIOUS} {AVAILABILITY} 2>/dev/null || true") == ""
        assert operators_file.inspect("node", NODE)["Spec"]["Availability"] == "active"
    finally:
        operators_file.leave()


def test_a_node_returns_to_its_data_folder(operators_file: Machines, role: Ansible) -> None:
    host = operators_file
    host.shell(NODE, f"docker swarm init --advertise-addr {host.addresses[NODE]}")
    node_id = info(host, ".Swarm.NodeID")
    try:
        host.shell(NODE, f"cat >{FILE}; systemctl reset-failed docker; systemctl restart docker", stdin='{"data-root": "/srv/docker"}')
        assert "the state of a swarm is in /var/lib/docker" in role.module(NODE, "cluster", {}).refused()
        role.playbook(*ROLE, *settings(data_root=None)).succeeded()
        assert info(host, ".Swarm.NodeID") == node_id
    finally:
        host.leave()


@pytest.fixture(scope="module")
def from_docker(engine_host: Machines, tmp_path_factory: pytest.TempPathFactory) -> tuple[str, ...]:
    """A copy of Docker's repository on the host, and the arguments to use it."""
    folder = tmp_path_factory.mktemp("repository")
    debian = tmp_path_factory.mktemp("debian") / "docker.io.deb"
    engine_host.fetch(NODE, "/var/lib/meshwork-apt/docker.io_*.deb", debian)
    docker_repository(folder, debian, VERSIONS)
    engine_host.send(NODE, folder, REPOSITORY)
    variables = {
        "engine_source": "docker",
        "engine_repository_url": f"file://{REPOSITORY}",
        "engine_repository_key": f"file://{REPOSITORY}/gpg",
    }
    return "-e", json.dumps(variables)


def version(*values: str) -> tuple[str, ...]:
    return "-e", json.dumps({"engine_version": "".join(values)})


def packages(machines: Machines) -> dict[str, str]:
    """The installed packages of the Engine with their versions."""
    shown = "dpkg-query --show --showformat='${db:Status-Abbrev} ${Package} ${Version}\\n' 'docker*' 'containerd*'"
    rows = [line.split() for line in machines.shell(NODE, shown, check=False).splitlines()]
    return {row[1]: row[2] for row in rows if row[0] == "ii"}


def test_the_packages_of_docker_replace_those_of_the_distribution(
    engine_host: Machines, role: Ansible, from_docker: tuple[str, ...]
) -> None:
    first, _second = VERSIONS
    engine_host.shell(
        NODE, f"rm -f {FILE} {AVAILABILITY}; systemctl reset-failed docker.service; systemctl restart docker.service", timeout=120
    )
    role.playbook(*ROLE, *from_docker, *version(first), timeout=1200).succeeded()
    installed = packages(engine_host)
    assert (installed["docker-ce"], installed["docker-ce-cli"]) == (first, first)
    assert "containerd.io" in installed and "docker.io" not in installed
    assert "Signed-By: /etc/apt/keyrings/docker.asc" in engine_host.shell(NODE, "cat /etc/apt/sources.list.d/docker.sources")
    assert info(engine_host, ".ServerVersion").startswith("20.10")
    before = process(engine_host)
    since = engine_host.shell(NODE, "sleep 1; date +%s").strip()
    again = role.playbook(*ROLE, *from_docker, *version("5:20.10.24-1*")).succeeded()
    assert not [result.task for result in again.results if result.changed]
    assert engine_host.module_runs(since)[NODE] == [COMPARES]
    assert packages(engine_host) == installed and process(engine_host) == before


def test_a_node_of_a_swarm_is_upgraded(engine_host: Machines, role: Ansible, from_docker: tuple[str, ...]) -> None:
    first, second = VERSIONS
    engine_host.shell(NODE, f"docker swarm init --advertise-addr {engine_host.addresses[NODE]}")
    try:
        before = process(engine_host)
        unknown = role.playbook(*ROLE, *from_docker, *version("5:99"), "-e", "engine_allow_interruption=true").refused()
        assert "docker-ce=5:99" in unknown and "The Engine was not changed" in unknown
        assert packages(engine_host)["docker-ce"] == first and process(engine_host) == before
        role.playbook(*ROLE, *from_docker, *version(second), "-e", "engine_allow_interruption=true", timeout=1200).succeeded()
        assert (packages(engine_host)["docker-ce"], packages(engine_host)["docker-ce-cli"]) == (second, second)
        assert process(engine_host) != before and info(engine_host, ".Swarm.LocalNodeState") == "active"
        assert engine_host.inspect("node", NODE)["Spec"]["Availability"] == "active"
    finally:
        engine_host.leave()


def test_the_libraries_are_installed_in_a_virtual_environment(engine_host: Machines, role: Ansible, tmp_path: Path) -> None:
    libraries = "python3-docker python3-pyroute2"
    node_has = engine_host.shell(NODE, "python3 -c 'import sys; print(\"%d.%d\" % sys.version_info[:2])'").strip()
    wheels(tmp_path, node_has, "docker>=5.0,<8", "pyroute2>=0.6,<0.10")
    engine_host.send(NODE, tmp_path, WHEELS)
    engine_host.shell(NODE, f"apt-get -qq -y remove {libraries}; rm -rf /opt/meshwork-swarm", timeout=120)
    try:
        pip = ("-e", json.dumps({"engine_python": "venv", "engine_pip_arguments": f"--no-index --find-links {WHEELS}"}))
        role.playbook(*ROLE, *pip, timeout=1200).succeeded()
        found = engine_host.shell(
            NODE, "/opt/meshwork-swarm/bin/python -c 'import docker, pyroute2; print(docker.__file__, pyroute2.__file__)'"
        )
        assert all(path.startswith("/opt/meshwork-swarm/lib/") for path in found.split())
        assert engine_host.shell(NODE, "python3 -c 'import docker' 2>&1 || true").rstrip().endswith("No module named 'docker'")
        # with the Python of the system
        read = role.module(NODE, "cluster_info").succeeded().only
        assert read.values["membership"]["state"] == "inactive"
    finally:
        engine_host.shell(NODE, f"apt-get -qq -y install {libraries}; rm -rf /opt/meshwork-swarm", timeout=120)


def test_an_sdk_that_cannot_connect_is_replaced_without_any_variable(engine_host: Machines, role: Ansible, tmp_path: Path) -> None:
    """Debian 12 has the SDK 5.0.3, and `pip install --upgrade requests` breaks it."""
    local = "/usr/local/lib/python3.11/dist-packages"
    wheels(tmp_path, "3.11", "docker>=7.1,<8", "requests>=2.32")
    engine_host.send(NODE, tmp_path, WHEELS)
    engine_host.shell(NODE, f"python3 -m zipfile -e {WHEELS}/requests-*.whl {local}")
    connect = "python3 -c 'import docker; docker.APIClient()' 2>&1 || true"
    try:
        assert "Not supported URL scheme http+docker" in engine_host.shell(NODE, connect)
        pip = ("-e", json.dumps({"engine_pip_arguments": f"--no-index --find-links {WHEELS}", "engine_venv": "/srv/venv"}))
        role.playbook(*ROLE, *pip, timeout=1200).succeeded()
        assert role.module(NODE, "cluster_info").succeeded().only.values["membership"]["state"] == "inactive"
        assert role.playbook(*ROLE, *pip).succeeded().plan["changes"] == []
    finally:
        engine_host.shell(NODE, f"rm -rf {local}/requests* /srv/venv /var/lib/meshwork-swarm/venv")


REGISTRY = """
import http.server, ssl
class Registry(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200 if self.path == "/v2/" else 404)
        self.end_headers()
    do_HEAD = do_GET
server = http.server.HTTPServer(("", 5000), Registry)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/tmp/registry.crt", "/tmp/registry.key")
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()
"""


def test_docker_trusts_the_ca_of_a_private_registry(operators_file: Machines, role: Ansible) -> None:
    host, address = operators_file, operators_file.addresses[NODE]
    key = f"-newkey rsa:2048 -nodes -keyout /tmp/registry.key -subj /CN=registry -addext subjectAltName=IP:{address}"
    certificate = host.shell(NODE, f"openssl req -x509 {key} | tee /tmp/registry.crt")
    host.shell(NODE, "cat > /tmp/registry.py; systemd-run --collect --unit story-registry python3 /tmp/registry.py", stdin=REGISTRY)

    def pull() -> str:
        return host.shell(NODE, f"docker pull {address}:5000/shop:1 2>&1", check=False)

    def cas(text: str) -> tuple[str, ...]:
        return *ROLE, "-e", json.dumps({"engine_registry_cas": {f"{address}:5000": text}})

    try:
        eventually(pull, lambda answer: "unknown authority" in answer, 30, "Docker refuses the certificate")
        # the record of the keys can still be that of the file which the operator has replaced
        role.playbook(*ROLE).succeeded()
        before = process(host)
        assert role.playbook(*cas(certificate)).succeeded().planned("engine") == [f"install the CA certificate of registry {address}:5000"]
        assert "404" in pull() and process(host) == before
    finally:
        host.shell(NODE, "systemctl stop story-registry; rm -rf /etc/docker/certs.d")
