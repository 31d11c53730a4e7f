# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of DNS: real queries to nameservers in a network namespace, and the commands of each finding."""

import json
import socket
import socketserver
import threading
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import asdict
from pathlib import Path
from typing import Any
from unittest.mock import MagicMock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import host_network
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.namespaces import Namespace
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import send_queries
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.activity import Activity
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.resolvers import parse_resolver
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_nameservers import nameserver_hints
from fakes.evidence import recorded

from .findings import diagnose
from .own_network import add_interface, own_network, shell

pytestmark = pytest.mark.programs("ip")

GOOD, DEAD, REFUSING, IGNORANT, STUB = "10.99.0.54", "10.99.0.53", "10.99.0.55", "10.99.0.56", "127.0.0.53"
RCODES = {GOOD: 0, REFUSING: 5, IGNORANT: 3}
FALLBACK = "# Used default nameservers.\n# ExtServers: [host({}) host(::1)]"
RESTART_ALL = "ansible-playbook meshwork.swarm.restart -e service=agent,api,web"


class Nameserver(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        query, server = self.request
        rcode = RCODES[server.getsockname()[0]]
        record = b"" if rcode else bytes.fromhex("c00c00010001000000010004") + socket.inet_aton("10.99.0.80")
        header = query[:2] + bytes([0x81, 0x80 | rcode, 0, 1, 0, bool(record), 0, 0, 0, 0])
        server.sendto(header + query[12 : query.index(0, 12) + 5] + record, self.client_address)


class Swarm:
    """The recorded swarm, with a resolv.conf for each host and container."""

    def __init__(self, folder: Path, patch: pytest.MonkeyPatch) -> None:
        self.hosts = recorded()
        self.folder = folder
        self.patch = patch
        self.stopped = ""
        self.without_servers = "# NO EXTERNAL NAMESERVERS DEFINED"
        for name, evidence in self.hosts.items():
            evidence["engine"]["root"] = str(folder)
            evidence["activities"] = []
            self.configure(name, f"nameserver {GOOD}\n")

    def configure(self, host: str, text: str) -> None:
        (self.folder / host).write_text(text)
        self.start_tasks(host)

    def start_tasks(self, host: str, dns: str = "", service: str = "") -> None:
        """Write the files as Engine 29 does."""
        lines = (self.folder / host).read_text().splitlines()
        servers = dns or " ".join(f"host({line.split()[1]})" for line in lines if line.startswith("nameserver"))
        text = ["nameserver 127.0.0.11", *(line for line in lines if not line.startswith("nameserver"))]
        text.append(f"# ExtServers: [{servers}]" if servers else self.without_servers)
        text.append(f"# Overrides: [{'nameservers' if dns else ''}]")
        for container in self.hosts[host]["containers"]:
            if service in ("", container["service"]):
                folder = self.folder / "containers" / container["id"].ljust(64, "0")
                folder.mkdir(parents=True, exist_ok=True)
                (folder / "resolv.conf").write_text("\n".join(text))

    def ask_in_vain(self, host: str) -> None:
        task = self.hosts[host]["containers"][0]
        activity = Activity(task["task"], task["service"], task["id"], 100.0, failed_names=["pay.example.test"])
        self.hosts[host]["activities"] = [asdict(activity)]

    def _systemctl(self, command: Any) -> str:
        return "LoadState=loaded\nActiveState=inactive" if self.stopped and self.stopped in str(command) else ""

    def findings(self) -> tuple[Finding, ...]:
        for name, evidence in self.hosts.items():
            self.patch.setattr(send_queries, "RESOLV_CONF", self.folder / name)
            self.patch.setattr(host_network, "_RESOLVERS", (self.folder / name, self.folder / f"{name}.resolved"))
            evidence.update(json.loads(json.dumps(send_queries.ask_resolvers(MagicMock(output=self._systemctl), evidence))))
        return diagnose(self.hosts)

    def hints(self) -> list[str]:
        return [note.text for note in nameserver_hints(read_cluster(self.hosts))]

    def follow(self, finding: Finding) -> None:
        for step in finding.steps:
            for host in step.hosts:
                shell(step.line.replace("/etc/resolv.conf", str(self.folder / host)))
            if step.line == RESTART_ALL:
                for host in self.hosts:
                    self.start_tasks(host)


@pytest.fixture
def swarm(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Swarm]:
    monkeypatch.setattr(send_queries, "docker_namespace", lambda _name: Namespace())
    with own_network(), ExitStack() as opened:
        shell("ip address add 10.99.0.1/24 dev lo")
        for address in RCODES:
            server = opened.enter_context(socketserver.UDPServer((address, 53), Nameserver))
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            opened.callback(server.shutdown)
        yield Swarm(tmp_path, monkeypatch)


def lines(finding: Finding) -> list[str]:
    return [step.line for step in finding.steps]


@pytest.mark.parametrize("old", [f"nameserver {DEAD}", f"nameserver {REFUSING}", ""])
def test_old_nameservers_are_one_finding_with_all_services_and_one_command(swarm: Swarm, old: str) -> None:
    for host in swarm.hosts:
        swarm.configure(host, old)
        (swarm.folder / host).write_text(f"nameserver {GOOD}")
    (found,) = swarm.findings()
    assert found.seen.startswith("for agent, api, web on node1, node2, node3, ")
    assert (found.id, lines(found)) == ("F119", [RESTART_ALL])


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (f"nameserver {DEAD}", "connection refused"),
        (f"nameserver {REFUSING}", "REFUSED"),
        (f"nameserver {STUB}", STUB),
        ("search example.test", "there is no nameserver"),
        (f"nameserver 192.0.2.1\nnameserver {GOOD}", "the first nameserver does not answer"),
        (f"nameserver {IGNORANT}\nnameserver {GOOD}", "has no address for pay.example.test"),
        (f"nameserver {GOOD}\nsearch example.test\noptions ndots:5", "every name in the search domain example.test"),
    ],
)
def test_the_fix_heals_the_file_of_a_host(swarm: Swarm, text: str, words: str) -> None:
    swarm.configure("node2", text)
    swarm.ask_in_vain("node2")
    (found,) = swarm.findings()
    assert (found.id, found.host) == ("F119", "node2")
    assert words in found.seen
    swarm.follow(found)
    assert (swarm.findings(), swarm.hints()) == ((), [])


def test_a_broken_link_is_replaced_and_the_working_tasks_stay(swarm: Swarm) -> None:
    shell(f"ln -sf missing/stub-resolv.conf {swarm.folder}/node2")
    (found,) = swarm.findings()
    assert {step.place for step in found.steps} == {"node2"}
    swarm.follow(found)
    assert swarm.findings() == ()


@pytest.mark.parametrize(("address", "unit"), [(STUB, "systemd-resolved"), ("127.0.0.1", "dnsmasq")])
def test_a_stopped_nameserver_of_the_host_is_started(swarm: Swarm, address: str, unit: str) -> None:
    swarm.configure("node2", f"nameserver {address}")
    swarm.stopped = unit
    assert [lines(found) for found in swarm.findings()] == [[f"systemctl enable --now {unit}"]]


def test_the_stub_of_systemd_resolved_does_not_hide_its_dead_server(swarm: Swarm) -> None:
    swarm.configure("node2", f"nameserver {STUB}")
    (swarm.folder / "node2.resolved").write_text(f"nameserver {DEAD}")
    swarm.findings()
    found = swarm.hosts["node2"]["resolvers"]
    for resolver in (found["own"], *found["groups"]):
        resolver["servers"][0]["error"] = ""
    assert [lines(found) for found in diagnose(swarm.hosts)] == [[f"resolvectl dns eth0 {GOOD}"]]


def test_a_nameserver_of_a_service_is_removed_from_it(swarm: Swarm) -> None:
    for host in swarm.hosts:
        swarm.start_tasks(host, DEAD, "api")
    (found,) = swarm.findings()
    assert found.shown()["commands"] == [{"hosts": ["node1"], "line": f"docker service update --dns-rm={DEAD} api"}]


def test_a_nameserver_in_the_subnet_of_an_overlay_network_is_not_blamed(swarm: Swarm) -> None:
    swarm.start_tasks("node2", "10.20.1.200", "web")
    (found,) = swarm.findings()
    assert "10.20.1.200 is in the subnet 10.20.1.0/24 of network front" in found.cause
    assert "another subnet" in found.fix and not found.steps


def test_a_loopback_address_in_daemon_json_is_the_container_itself(swarm: Swarm) -> None:
    swarm.hosts["node2"]["settings"]["dns"] = [STUB]
    swarm.start_tasks("node2", STUB)
    (found,) = swarm.findings()
    assert found.cause.endswith("daemon.json has 127.0.0.53, which is the container itself")
    assert lines(found)[0].endswith("""site --tags engine --limit node2 -e '{"engine_daemon": {"dns": null}}'""")


def test_a_nameserver_in_the_subnet_of_a_bridge_gets_a_route(swarm: Swarm) -> None:
    add_interface("docker0")
    shell("ip address add 172.17.0.1/16 dev docker0")
    swarm.configure("node2", "nameserver 172.17.9.9")
    assert [lines(found) for found in swarm.findings()] == [["ip route replace 172.17.9.9 via 10.97.0.1"]]


def test_a_server_for_one_zone_is_a_hint_until_a_task_asks_in_vain(swarm: Swarm) -> None:
    swarm.start_tasks("node2", REFUSING, "api")
    assert (swarm.findings(), len(swarm.hints())) == ((), 1)
    swarm.ask_in_vain("node2")
    assert [found.id for found in swarm.findings()] == ["F119"]


@pytest.mark.parametrize("text", ["", "nameserver 10.97.0.1", f"nameserver {IGNORANT}", f"nameserver {GOOD}\nsearch example.test"])
def test_isolated_and_unusual_hosts_have_no_finding(swarm: Swarm, text: str) -> None:
    shell("ip address add 10.97.0.1/32 dev lo")
    for host in swarm.hosts:
        swarm.configure(host, text)
    assert (swarm.findings(), swarm.hints()) == ((), [])


def test_the_fallback_of_engine_29_10_counts_as_no_nameserver(swarm: Swarm) -> None:
    swarm.without_servers = FALLBACK.format("127.0.0.1")
    for host in swarm.hosts:
        swarm.configure(host, "")
    assert (swarm.findings(), swarm.hints()) == ((), [])
    swarm.ask_in_vain("node2")
    assert (swarm.findings(), len(swarm.hints())) == ((), 1)
    for host in swarm.hosts:
        (swarm.folder / host).write_text(f"nameserver {GOOD}")
    assert [(found.id, lines(found)) for found in swarm.findings()] == [("F119", [RESTART_ALL])]


def test_a_fallback_that_answers_is_a_nameserver(swarm: Swarm) -> None:
    swarm.without_servers = FALLBACK.format(GOOD)
    swarm.configure("node2", "")
    (swarm.folder / "node2").write_text(f"nameserver {GOOD}")
    assert (swarm.findings(), swarm.hints()) == ((), [])


def test_an_old_engine_does_not_show_the_servers_of_a_container() -> None:
    assert parse_resolver("nameserver 127.0.0.11\noptions ndots:0") is None


def test_new_tasks_do_not_help_against_the_default_servers_of_docker(swarm: Swarm) -> None:
    (file,) = swarm.folder.glob(f"containers/{swarm.hosts['node3']['containers'][0]['id']}*/resolv.conf")
    file.write_text(f"nameserver {DEAD}\n# Used default nameservers.")
    assert swarm.findings() == ()
    swarm.ask_in_vain("node3")
    (found,) = swarm.findings()
    assert "default bridge" in found.cause
    assert not found.steps


@pytest.mark.parametrize(("name", "hints"), [("api", 0), ("example.org", 1)])
def test_the_router_is_blamed_only_for_names_outside_of_the_swarm(swarm: Swarm, name: str, hints: int) -> None:
    shell("ip address add 10.97.0.1/32 dev lo")
    for host, evidence in swarm.hosts.items():
        swarm.configure(host, "nameserver 10.97.0.1")
        evidence["failed_lookups"] = {name: evidence["clock"]}
    assert (swarm.findings(), len(swarm.hints())) == ((), hints)
