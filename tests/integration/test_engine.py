# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role engine installs Docker on a bare host, and restarts the Engines of a swarm one node at a time."""

import itertools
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
BROKEN = '{"storage-driver": "nope"}'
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


def test_missing_software_is_an_error_if_the_role_installs_nothing(bare_host: Machines, role: Ansible) -> None:
    if "dockerd" in bare_host.shell(NODE, "command -v dockerd || true"):
        pytest.skip("the lab already has Docker")
    assert "this host has no Docker Engine" in role.playbook(*ROLE, "-e", "engine_source=present").refused()
    missing = role.playbook(*ROLE, "-e", "engine_python=present").refused()
    assert "does not have docker 5.0 or newer and pyroute2" in missing
    refused = role.module(NODE, "daemon_config", {"settings": {"debug": True}}).refused()
    assert "this host has no Docker Engine (dockerd). Install Docker" in refused
    role.playbook(*ROLE, "--check").succeeded()
    assert bare_host.shell(NODE, "command -v dockerd || true; ls /etc/docker 2>/dev/null || true") == ""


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
    dry = role.playbook(*ROLE, "--check", "--diff", *settings(debug=True)).succeeded()
    assert dry.shows("set debug to true") and "debug" not in written(operators_file)
    role.playbook(*ROLE, *settings(debug=True)).succeeded()
    eventually(lambda: info(operators_file, ".Debug"), "true".__eq__, 10, "the Engine has applied debug")
    assert process(operators_file) == before
    assert written(operators_file) == {"labels": ["operator=yes"], "log-driver": "local", "debug": True}
    assert operators_file.shell(NODE, f"stat --format %a {FILE}").strip() == "640"


def test_a_setting_that_needs_a_restart_restarts_the_engine_once(operators_file: Machines, role: Ansible) -> None:
    before = process(operators_file)
    never = role.playbook(*ROLE, *settings(log_driver="journald"), "-e", "engine_restart=never").succeeded()
    assert never.shows("Docker must restart for log-driver")
    assert process(operators_file) == before and info(operators_file, ".LoggingDriver") == "local"
    # the next run restarts the Engine for the earlier change
    role.playbook(*ROLE, *settings(log_driver="journald")).succeeded()
    assert info(operators_file, ".LoggingDriver") == "journald"
    after = process(operators_file)
    assert after != before
    assert not any(result.changed for result in role.playbook(*ROLE, *settings(log_driver="journald")).succeeded().results)
    assert process(operators_file) == after
    # after a reload, a removed label would stay
    role.playbook(*ROLE, *settings(labels=None)).succeeded()
    assert info(operators_file, ".Labels") == "[]" and "labels" not in written(operators_file)


def test_the_password_of_a_proxy_is_only_in_the_file(operators_file: Machines, role: Ansible) -> None:
    since = operators_file.shell(NODE, "date +%s").strip()
    proxy = "http://me:hush-hush@proxy.example.org:3128"
    # Engine 20.10 does not support the key, so this is only planned
    run = role.playbook(*ROLE, "--check", "--diff", "-vvv", *settings(proxies={"http-proxy": proxy}))
    assert "it does not support proxies" in run.refused() and run.shows("http://***@proxy.example.org:3128")
    assert "hush-hush" not in run.output.replace("".join(settings(proxies={"http-proxy": proxy})), "")
    assert "hush-hush" not in operators_file.shell(NODE, f"journalctl --since @{since}")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('{\n  "debug": true,\n  "log-driver": local\n}', f"{FILE}, line 3, column 17: "),
        ('{"debug": true, "debug": false}', f"{FILE}: the key 'debug' is in the file twice"),
        ('["debug"]', f"{FILE}: the file contains a list, not a JSON object"),
    ],
)
def test_an_invalid_file_is_an_error_and_not_changed(engine_host: Machines, role: Ansible, text: str, message: str) -> None:
    before = process(engine_host)
    engine_host.shell(NODE, f"mkdir -p /etc/docker; cat > {FILE}", stdin=text)
    assert role.playbook(*ROLE, *settings(debug=True)).refused().startswith(f"{NODE}: {message}")
    assert engine_host.shell(NODE, f"cat {FILE}") == text
    assert process(engine_host) == before


@pytest.mark.parametrize(
    ("requested", "message"),
    [
        ({"live-restore": True}, "live-restore is true. This host could not join a swarm"),
        ({"hosts": ["tcp://127.0.0.1:2375"]}, "hosts is set here, and docker.service starts dockerd with -H"),
        ({"log-dirver": "local"}, "dockerd refuses the settings: it does not support log-dirver"),
    ],
)
def test_settings_with_which_docker_would_not_start_are_refused(
    operators_file: Machines, role: Ansible, requested: dict[str, Any], message: str
) -> None:
    before = operators_file.shell(NODE, f"cat {FILE}")
    assert message in role.playbook(*ROLE, *settings(**requested)).refused()
    assert operators_file.shell(NODE, f"cat {FILE}") == before


@pytest.mark.parametrize("member", [False, True], ids=["not in a swarm", "in a swarm"])
def test_the_previous_settings_are_restored_if_docker_does_not_start(operators_file: Machines, role: Ansible, member: bool) -> None:
    """dockerd --validate accepts any name of a driver. The error only appears at the start."""
    before = operators_file.shell(NODE, f"cat {FILE}")
    if member:
        operators_file.shell(NODE, f"docker swarm init --advertise-addr {operators_file.addresses[NODE]}")
    try:
        failed = role.playbook(*ROLE, *settings(storage_driver="nope"), "-e", "engine_allow_interruption=true")
        refused = failed.failures[0].message
        # in a swarm, the run repeats the error after it has returned the node to service
        assert [each.message for each in failed.failures[1:]] == ([f"{NODE}: {refused}"] if member else [])
        assert failed.returncode and "Traceback" not in failed.output
        assert "did not start with the new settings" in refused and "driver not supported" in refused and "Docker runs again" in refused
        assert operators_file.shell(NODE, f"cat {FILE}") == before and info(operators_file, ".LoggingDriver") == "local"
        assert operators_file.shell(NODE, f"ls {PREVIOUS} {AVAILABILITY} 2>/dev/null || true") == ""
        assert not member or operators_file.inspect("node", NODE)["Spec"]["Availability"] == "active"
        # a run that was interrupted while the Engine was stopped
        operators_file.shell(
            NODE, f"install -m 600 {FILE} {PREVIOUS}; echo '{BROKEN}' > {FILE}; systemctl restart docker.service", check=False
        )
        interrupted = role.playbook(*ROLE, "-e", "engine_allow_interruption=true").refused()
        assert "Docker runs again" in interrupted and operators_file.shell(NODE, f"cat {FILE}") == before
        role.playbook(*ROLE).succeeded()
    finally:
        if member:
            operators_file.leave()


def test_a_node_is_not_parted_from_its_data_folder(operators_file: Machines, role: Ansible) -> None:
    host = operators_file
    before = host.shell(NODE, f"cat {FILE}")
    host.shell(NODE, f"docker swarm init --advertise-addr {host.addresses[NODE]}")
    node_id = info(host, ".Swarm.NodeID")
    try:
        for change in (settings(userns_remap="default"), settings(data_root="/srv/docker")):
            refused = role.playbook(*ROLE, *change, "-e", "engine_allow_interruption=true").refused()
            assert "would lose its identity in the swarm" in refused
            assert host.shell(NODE, f"cat {FILE}") == before
        host.shell(NODE, f"cat >{FILE}; systemctl reset-failed docker; systemctl restart docker", stdin='{"data-root": "/srv/docker"}')
        assert "the state of a swarm is in /var/lib/docker" in role.module(NODE, "cluster", {}).refused()
        role.playbook(*ROLE, *settings(data_root=None)).succeeded()
        assert info(host, ".Swarm.NodeID") == node_id
    finally:
        host.leave()


def test_the_only_manager_is_restarted_only_if_that_is_allowed(operators_file: Machines, role: Ansible) -> None:
    operators_file.shell(NODE, f"docker swarm init --advertise-addr {operators_file.addresses[NODE]}")
    try:
        refused = role.playbook(*ROLE, *settings(log_driver="journald")).refused()
        assert "the swarm would have no manager" in refused and "engine_allow_interruption: true" in refused
        assert info(operators_file, ".LoggingDriver") == "local"
        # an earlier run was interrupted while the node was drained
        operators_file.shell(
            NODE, f"docker node update --availability drain {NODE}; mkdir -p /var/lib/meshwork-swarm; echo active > {AVAILABILITY}"
        )
        role.playbook(*ROLE, *settings(log_driver="journald"), "-e", "engine_allow_interruption=true").succeeded()
        assert info(operators_file, ".LoggingDriver") == "journald"
        assert operators_file.inspect("node", NODE)["Spec"]["Availability"] == "active"
        assert operators_file.shell(NODE, f"ls {AVAILABILITY} 2>/dev/null || true") == ""
        live = role.playbook(*ROLE, *settings(live_restore=True), "-e", "engine_swarm=false").refused()
        assert "The Engine of this host would not start again" in live
    finally:
        operators_file.leave()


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
    for requested in (version(first), version("5:20.10.24-1*"), ()):
        since = engine_host.shell(NODE, "sleep 1; date +%s").strip()
        again = role.playbook(*ROLE, *from_docker, *requested).succeeded()
        assert not [result.task for result in again.results if result.changed]
        assert engine_host.module_runs(since)[NODE] == [COMPARES]
    # with engine_source: distribution, any installed Engine stays
    role.playbook(*ROLE).succeeded()
    assert packages(engine_host) == installed and process(engine_host) == before


def test_a_node_of_a_swarm_is_upgraded(engine_host: Machines, role: Ansible, from_docker: tuple[str, ...]) -> None:
    first, second = VERSIONS
    role.playbook(*ROLE, *from_docker, *version(first)).succeeded()
    engine_host.shell(NODE, f"docker swarm init --advertise-addr {engine_host.addresses[NODE]}")
    try:
        before = process(engine_host)
        refused = role.playbook(*ROLE, *from_docker, *version(second)).refused()
        assert "the swarm would have no manager" in refused and "engine_allow_interruption: true" in refused
        unknown = role.playbook(*ROLE, *from_docker, *version("5:99"), "-e", "engine_allow_interruption=true").refused()
        assert "docker-ce=5:99" in unknown and "The Engine was not changed" in unknown
        assert packages(engine_host)["docker-ce"] == first and process(engine_host) == before
        role.playbook(*ROLE, *from_docker, *version(second), "-e", "engine_allow_interruption=true", timeout=1200).succeeded()
        assert (packages(engine_host)["docker-ce"], packages(engine_host)["docker-ce-cli"]) == (second, second)
        assert process(engine_host) != before and info(engine_host, ".Swarm.LocalNodeState") == "active"
        assert engine_host.inspect("node", NODE)["Spec"]["Availability"] == "active"
        since = engine_host.shell(NODE, "sleep 1; date +%s").strip()
        role.playbook(*ROLE, *from_docker, *version(second)).succeeded()
        assert engine_host.module_runs(since)[NODE] == [COMPARES]
    finally:
        engine_host.leave()


def test_the_libraries_are_installed_in_a_virtual_environment(engine_host: Machines, role: Ansible, tmp_path: Path) -> None:
    libraries = "python3-docker python3-pyroute2"
    node_has = engine_host.shell(NODE, "python3 -c 'import sys; print(\"%d.%d\" % sys.version_info[:2])'").strip()
    wheels(tmp_path, node_has, "docker>=5.0,<8", "pyroute2>=0.6,<0.10")
    engine_host.send(NODE, tmp_path, WHEELS)
    engine_host.shell(NODE, f"apt-get -qq -y remove {libraries}; rm -rf /opt/meshwork-swarm", timeout=120)
    try:
        missing = role.playbook(*ROLE, "-e", "engine_python=present").refused()
        assert "engine_python: /usr/bin/python3" in missing and "docker 5.0 or newer and pyroute2" in missing
        pip = ("-e", json.dumps({"engine_python": "venv", "engine_pip_arguments": f"--no-index --find-links {WHEELS}"}))
        role.playbook(*ROLE, *pip, timeout=1200).succeeded()
        found = engine_host.shell(
            NODE, "/opt/meshwork-swarm/bin/python -c 'import docker, pyroute2; print(docker.__file__, pyroute2.__file__)'"
        )
        assert all(path.startswith("/opt/meshwork-swarm/lib/") for path in found.split())
        assert engine_host.shell(NODE, "python3 -c 'import docker' 2>&1 || true").rstrip().endswith("No module named 'docker'")
        since = engine_host.shell(NODE, "sleep 1; date +%s").strip()
        again = role.playbook(*ROLE, *pip).succeeded()
        assert not [result.task for result in again.results if result.changed]
        # the names in the journal have the collection of the task or that of the module
        ran = engine_host.module_runs(since)[NODE]
        assert {name.rpartition(".")[2] for name in ran} <= {"cluster_info"}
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
        assert "the Docker SDK 5.0.3 of /usr/bin/python3" in role.playbook(*ROLE, "-e", "engine_python=packages").refused()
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

    def cas(text: str | None) -> tuple[str, ...]:
        return *ROLE, "-e", json.dumps({"engine_registry_cas": {f"{address}:5000": text}})

    try:
        eventually(pull, lambda answer: "unknown authority" in answer, 30, "Docker refuses the certificate")
        # the record of the keys can still be that of the file which the operator has replaced
        role.playbook(*ROLE).succeeded()
        before = process(host)
        assert role.playbook(*cas(certificate)).succeeded().planned("engine") == [f"install the CA certificate of registry {address}:5000"]
        assert "404" in pull() and process(host) == before
        assert role.playbook(*cas(certificate)).succeeded().plan["changes"] == []
        role.playbook(*cas(None)).succeeded()
        assert "unknown authority" in pull()
    finally:
        host.shell(NODE, "systemctl stop story-registry; rm -rf /etc/docker/certs.d")


@pytest.fixture(scope="module")
def three_managers(cluster: Machines, ansible: Ansible) -> Iterator[Machines]:
    """The cluster with three managers. Afterwards, it has one again, and no daemon.json."""
    ansible.playbook("site.yml", managers=3).succeeded()
    yield cluster
    for node in cluster.nodes:
        cluster.shell(
            node, f"rm -f {FILE} {AVAILABILITY}; systemctl reset-failed docker.service; systemctl restart docker.service", timeout=180
        )
        eventually(lambda: nodes(cluster), lambda seen: seen == dict.fromkeys(cluster.nodes, "Ready"), 120, "all nodes are ready")
    ansible.playbook("site.yml").succeeded()


def nodes(cluster: Machines, shown: str = "Status") -> dict[str, str]:
    text = cluster.shell(cluster.manager, "docker node ls --format '{{json .}}'", check=False)
    rows = [json.loads(line) for line in text.splitlines()]
    return {row["Hostname"]: row[shown] for row in rows}


def restarts(cluster: Machines) -> list[tuple[float, float]]:
    """When the Engine of each node was last stopped and started. All machines have the same clock."""
    line = (
        "for name in InactiveEnterTimestamp ActiveEnterTimestamp; do "
        'date --date "$(systemctl show docker.service --property=$name --value)" +%s; done'
    )
    read = cluster.everywhere(line)
    return sorted((float(text.split()[0]), float(text.split()[1])) for text in read.values())


def test_the_engines_of_a_swarm_are_restarted_one_at_a_time(three_managers: Machines, ansible: Ansible) -> None:
    before = {node: process(three_managers, node) for node in three_managers.nodes}
    requested = settings(log_opts={"max-size": "11m"})
    ansible.playbook(*ROLE, *requested, managers=3, timeout=900).succeeded()
    assert all(process(three_managers, node) != before[node] for node in three_managers.nodes)
    stopped = restarts(three_managers)
    assert all(earlier[1] <= later[0] for earlier, later in itertools.pairwise(stopped)), stopped
    assert set(nodes(three_managers, "Availability").values()) == {"Active"}
    assert sorted(nodes(three_managers, "ManagerStatus").values()) == ["Leader", "Reachable", "Reachable"]
    assert len(three_managers.tasks("web")) == 2
    again = ansible.playbook(*ROLE, *requested, managers=3).succeeded()
    assert not any(result.changed for result in again.on_hosts)


def test_the_next_run_completes_an_interrupted_restart(three_managers: Machines, ansible: Ansible) -> None:
    requested = settings(log_opts={"max-size": "12m"})
    interrupted = ansible.playbook(*ROLE, *requested, managers=3, interrupt_at="Read the unlock key", timeout=900)
    assert interrupted.returncode != 0
    assert sorted(nodes(three_managers, "Availability").values()) == ["Active", "Active", "Drain"]
    ansible.playbook(*ROLE, *requested, managers=3, timeout=900).succeeded()
    assert set(nodes(three_managers, "Availability").values()) == {"Active"}
    assert not any(three_managers.everywhere_stripped(f"ls {AVAILABILITY} 2>/dev/null || true").values())


def test_no_manager_is_restarted_while_another_one_is_down(three_managers: Machines, ansible: Ansible) -> None:
    down = three_managers.nodes[-1]
    three_managers.shell(down, "systemctl stop docker.socket docker.service", timeout=120)
    try:
        eventually(lambda: nodes(three_managers, "ManagerStatus")[down], "Unreachable".__eq__, 60, "the manager is unreachable")
        before = process(three_managers, three_managers.manager)
        limit = ("--limit", f"!{down}")
        message = ansible.playbook(*ROLE, *settings(log_opts={"max-size": "13m"}), *limit, managers=3).refused()
        assert "the swarm would lose its majority: 1 of 3 managers reachable, a majority is 2" in message
        assert process(three_managers, three_managers.manager) == before
    finally:
        three_managers.shell(down, "systemctl start docker.service", timeout=120)
        eventually(lambda: nodes(three_managers, "ManagerStatus")[down], "Reachable".__eq__, 60, "the manager is reachable")
