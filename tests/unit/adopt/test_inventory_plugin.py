# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory plugin `nodes`, against servers with recorded answers."""

import json
import os
import socket
import ssl
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible.errors import AnsibleParserError
from fakes.recorded_swarm import RecordedEngine, served

SSH = """#!{python}
import socket, sys, threading
open({log!r}, "w").write(" ".join(sys.argv[1:]))
if "down" in sys.argv:
    sys.exit("ssh: connect to host down port 22: No route to host")
ours, engine = socket.socket(fileno=0), socket.socket(socket.AF_UNIX)
engine.connect({socket!r})
def copy(source, target):
    while data := source.recv(65536):
        target.sendall(data)
threading.Thread(target=copy, args=(engine, ours), daemon=True).start()
copy(ours, engine)
"""
ANSIBLE = """
import json, sys
from ansible.errors import AnsibleParserError
from ansible.inventory.data import InventoryData
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader, inventory_loader
from ansible.template import Templar
init_plugin_loader()
for path, cache in map(json.loads, sys.stdin):
    plugin, found = inventory_loader.get("meshwork.swarm.nodes"), InventoryData()
    try:
        plugin.parse(found, DataLoader(), path, cache=cache)
    except AnsibleParserError as error:
        print(json.dumps(str(error)), flush=True)
        continue
    if plugin.get_option("cache"):
        plugin.update_cache_if_changed()
    groups = {name: [host.name for host in group.get_hosts()] for name, group in found.groups.items()}
    print(json.dumps({**groups, "node1": Templar(DataLoader(), {}).template(found.hosts["node1"].vars)}), flush=True)
"""
"""Ansible finds plugins only in a process that has not imported the collection in another way."""
Inventory = Callable[..., dict[str, Any]]


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of the inventory file. Its program ssh is the only one in the PATH of Ansible, and connects to its socket `ssh.sock`."""
    found = tmp_path_factory.mktemp("plugin")
    (found / "ssh").write_text(SSH.format(python=sys.executable, log=str(found / "log"), socket=str(found / "ssh.sock")))
    (found / "ssh").chmod(0o755)
    return found


@pytest.fixture(scope="module")
def inventory(folder: Path) -> Iterator[Inventory]:
    """Returns the hosts of each group and the variables of node1, or raises the error of the plugin."""
    environment = {**os.environ, "PATH": str(folder), "ANSIBLE_CONFIG": str(Path(__file__).resolve().parents[3] / "ansible.cfg")}
    with subprocess.Popen(
        [sys.executable, "-c", ANSIBLE], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=environment, text=True
    ) as process:

        def read(refresh: bool = False, **options: Any) -> dict[str, Any]:
            (folder / "swarm.yml").write_text(json.dumps({"plugin": "meshwork.swarm.nodes", **options}))
            print(json.dumps([str(folder / "swarm.yml"), not refresh]), file=process.stdin, flush=True)
            answer = json.loads(process.stdout.readline())
            if isinstance(answer, str):
                raise AnsibleParserError(answer)
            return answer

        yield read


def test_the_nodes_are_in_our_groups_and_in_constructed_ones(inventory: Inventory, tmp_path: Path) -> None:
    constructed = {
        "keyed_groups": [{"key": "swarm_node.labels.zone", "prefix": "zone"}],
        "groups": {"active": "swarm_node.availability == 'active'"},
        "compose": {"note": "swarm_node.labels.note"},
    }
    with served(RecordedEngine(), tmp_path / "s") as address:
        found = inventory(managers=[address], **constructed)
    groups = {name: found[name] for name in ("swarm_managers", "swarm_workers", "swarm_leader", "zone_b")}
    assert groups == {"swarm_managers": ["node1", "node2"], "swarm_workers": ["node3"], "swarm_leader": ["node1"], "zone_b": ["node2"]}
    assert found["swarm"] == found["active"] == ["node1", "node2", "node3"]
    variables = found["node1"]
    assert variables["note"] == variables["swarm_node"]["labels"]["note"] == "{{ lookup('pipe', 'id') }}"
    assert (variables["ansible_host"], variables["swarm_node"]["engine_version"]) == ("10.97.0.11", "26.1.5+dfsg1")


def test_the_next_manager_is_asked(inventory: Inventory, tmp_path: Path) -> None:
    with socket.socket(socket.AF_UNIX) as silent, served(RecordedEngine("node3"), tmp_path / "w") as worker:
        silent.bind(str(tmp_path / "silent"))
        silent.listen()
        failing = [f"unix://{tmp_path}/stopped", worker, f"unix://{tmp_path}/silent"]
        with pytest.raises(AnsibleParserError, match=r"no manager has listed.*\n.*No such file.*\n.*not a swarm manager.*\n.*Timed out"):
            inventory(managers=failing, timeout=1)
        with served(RecordedEngine("node2")) as manager:
            assert inventory(managers=[*failing[:2], manager], tls=False)["swarm_workers"] == ["node3"]


def test_a_manager_that_is_silent_over_ssh_times_out(inventory: Inventory, folder: Path) -> None:
    with socket.socket(socket.AF_UNIX) as silent:
        (folder / "ssh.sock").unlink(missing_ok=True)
        silent.bind(str(folder / "ssh.sock"))
        silent.listen()
        try:
            with pytest.raises(AnsibleParserError, match="ssh://silent: Timed out"):
                inventory(managers=["ssh://silent"], timeout=1)
        finally:
            (folder / "ssh.sock").unlink()


def test_ssh_runs_the_docker_cli_on_the_manager(inventory: Inventory, folder: Path) -> None:
    with served(RecordedEngine(), folder / "ssh.sock"):
        found = inventory(managers=["ssh://admin@up:2222"], ssh_args="-F 'my config'", become=True)
    assert found["swarm_leader"] == ["node1"]
    assert (folder / "log").read_text() == "-F my config -T -o BatchMode=yes -l admin -p 2222 -- up sudo -n docker system dial-stdio"
    with pytest.raises(AnsibleParserError, match="ssh://down: ssh: connect to host down port 22: No route to host"):
        inventory(managers=["ssh://down"])


@pytest.mark.parametrize(
    ("address", "arguments"),
    [
        ("ssh://deploy%40corp@Manager1", "-l deploy@corp -- Manager1 docker"),
        ("ssh://[fd00::1]:22/run/my%20docker.sock", "-p 22 -- fd00::1 docker '--host=unix:///run/my docker.sock'"),
    ],
)
def test_an_ssh_address_means_what_it_means_to_the_docker_cli(inventory: Inventory, folder: Path, address: str, arguments: str) -> None:
    (folder / "ssh.sock").unlink(missing_ok=True)
    with served(RecordedEngine(), folder / "ssh.sock"):
        inventory(managers=[address])
    assert (folder / "log").read_text() == f"-T -o BatchMode=yes {arguments} system dial-stdio"


def test_both_sides_of_tls_verify_the_other(inventory: Inventory, folder: Path) -> None:
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1"
    subprocess.run(["openssl", *request.split(), "-keyout", "key.pem", "-out", "cert.pem"], cwd=folder, check=True, capture_output=True)
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=folder / "cert.pem")
    context.load_cert_chain(folder / "cert.pem", folder / "key.pem")
    context.verify_mode = ssl.CERT_REQUIRED
    own = {"client_cert": "cert.pem", "client_key": "key.pem"}
    with served(RecordedEngine(), tls=context) as address:
        assert inventory(managers=[address], ca_path="cert.pem", **own)["swarm_leader"] == ["node1"]
        for options, message in (
            (own, "certificate verify failed"),
            ({"ca_path": "cert.pem"}, "no manager"),
            ({"ca_path": "a"}, "cannot load"),
        ):
            with pytest.raises(AnsibleParserError, match=f"(?i){message}"):
                inventory(managers=[address], **options)


def test_the_cache_answers_while_no_manager_does(inventory: Inventory, tmp_path: Path) -> None:
    options = {"cache": True, "cache_plugin": "ansible.builtin.jsonfile", "cache_connection": str(tmp_path / "cache")}
    with served(RecordedEngine(), tmp_path / "s") as address:
        first = inventory(managers=[address], **options)["node1"]
    cached = inventory(managers=[address], **options)["node1"]
    assert cached == first
    with pytest.raises(AnsibleParserError, match="no manager has listed"):
        inventory(refresh=True, managers=[address], **options)


@pytest.mark.parametrize("address", ["manager1", "ssh://", "ssh://user:s3cret@localhost", "tcp://localhost:port", "unix://relative"])
def test_an_invalid_address_is_reported(inventory: Inventory, address: str) -> None:
    with pytest.raises(AnsibleParserError, match=r"is not valid\. Use an address without a password") as raised:
        inventory(managers=[address])
    assert "s3cret" not in str(raised.value)
