# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Version 1.7.0 kept its limits in direct rules of firewalld. Today's code takes over while an allowed and a forbidden client ask.

Both nodes have the stock firewalld, and the worker also has a direct rule of its user. The story has a lab of its own, LAB_NAME-firewalld,
which stays up with HOSTS_LAB_KEEP=1.
"""

import json
import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from stock_hosts.hosts import FIREWALLD, administer, boot_with_firewalls, use_stock_services
from stories.earlier_release import Release, has_commit
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible
from stories.watching import PATIENT, knocked, polled
from stories.wire import ESP, VXLAN, captured

NAME = f"{LAB_NAME}-firewalld"
RELEASE = "e3ed0ce8"
ALLOWED, FORBIDDEN = "10.97.0.1", "10.97.0.2"
OPEN, IN_MESH, IN_HOST_MODE = PORTS = 8080, 8081, 8082
LIMITED = (IN_MESH, IN_HOST_MODE)
PUBLISH = [f"{OPEN}:8080", f"{IN_MESH}:8080", {"published_port": IN_HOST_MODE, "target_port": 8080, "mode": "host"}]
OWN_RULE = "ipv4 filter INPUT 0 -s 192.0.2.8 -j DROP"
VARIABLES = {
    "swarm_wait_timeout": 900,
    "swarm_settings": {"dispatcher_heartbeat_period": "30s"},
    # the only network, so each VXLAN packet is cleartext
    "swarm_ingress": {"subnet": "10.20.0.0/24", "encrypted": True},
    "swarm_networks": [],
    "swarm_published": [{"port": port, "sources": [ALLOWED]} for port in LIMITED],
    "swarm_services": [{"name": "web", "image": "meshwork-lab:1", "mode": "global", "publish": PUBLISH}],
}
SITE = ("site.yml", "-e", json.dumps(VARIABLES))

pytestmark = pytest.mark.skipif(not has_commit(RELEASE), reason=f"the clone has no commit {RELEASE}")


@pytest.fixture(scope="module")
def machines(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Machines]:
    lab = [str(LAB), "--name", NAME]
    run([*lab, "down"], timeout=300)
    run([*lab, "up", "--nodes", "2"], timeout=1200)
    try:
        nodes = Machines(NAME)
        if not nodes.have_nf_tables():
            pytest.skip("the nodes need the kernel of `make lab-kernel`")
        run(["ip", "-netns", nodes.netns, "address", "add", f"{FORBIDDEN}/24", "dev", "br0"])
        nodes.shell(nodes.workers[0], f"firewall-offline-cmd --direct --add-rule {OWN_RULE}")
        use_stock_services(nodes, nodes.workers[0])
        boot_with_firewalls(nodes, dict.fromkeys(nodes.nodes, FIREWALLD))
        nodes.shell(nodes.workers[0], "networkctl list eth0 | grep configured && sshd -T | grep 'usepam yes'")
        Release(NAME, tmp_path_factory.mktemp("release"), RELEASE, VARIABLES).playbook("site.yml").succeeded()
        yield nodes
    finally:
        if not os.environ.get("HOSTS_LAB_KEEP"):
            run([*lab, "down"], timeout=300)


def targets(machines: Machines, *ports: int) -> list[str]:
    return [f"{address}:{port}" for address in machines.addresses.values() for port in ports]


def await_ports(machines: Machines) -> None:
    urls = [f"http://{target}/" for target in targets(machines, *PORTS)]
    eventually(lambda: [url for url in urls if not machines.curl(url)], lambda silent: not silent, 180, "all ports answer")


def direct_rules(machines: Machines) -> dict[str, str]:
    """Return the direct chains and rules at runtime, and then the permanent ones."""
    calls = [f"firewall-cmd {scope} --direct --get-all-{kind}" for scope in ("", "--permanent") for kind in ("chains", "rules")]
    return {node: " ".join(text.split()) for node, text in machines.everywhere(" && ".join(calls)).items()}


def test_no_port_closes_and_no_limit_opens(machines: Machines, tmp_path: Path, figures: list[str]) -> None:
    manager, worker = machines.nodes
    ansible = Ansible(NAME, LOGS / "firewalld")
    await_ports(machines)
    machines.everywhere("grep -i meshwork /etc/firewalld/direct.xml")
    tasks = machines.tasks("web")

    with (
        captured(machines, tmp_path / "wire.pcap") as capture,
        knocked(machines, targets(machines, *PORTS), tmp_path, FORBIDDEN) as accepted,
    ):
        with polled(machines, PORTS, PATIENT, interval=1) as answers:
            ansible.playbook(*SITE).succeeded()
        figures.append(f"site after {RELEASE} with firewalld: {answers.failed} of {answers.total} requests failed")
        assert answers.failed == 0
        assert direct_rules(machines) == {manager: "", worker: f"{OWN_RULE} {OWN_RULE}"}
        assert "MESHWORK" not in str(machines.everywhere("iptables-save; ip6tables-save"))

        machines.shell(manager, "iptables -w -N of-another-program")
        administer(machines, {manager: FIREWALLD.reload})
        machines.shell(manager, "iptables -w -S of-another-program")
        await_ports(machines)
        assert ansible.playbook(*SITE, "--check").succeeded().plan["changes"] == []
        assert machines.tasks("web") == tasks

        # Because of the user's direct rule, this reload flushes iptables. Engines before 29 need the run to get their rules back.
        administer(machines, {worker: FIREWALLD.reload})
        ansible.playbook(*SITE, "--tags", "firewall").succeeded()
        await_ports(machines)
        machines.shell(worker, "iptables -w -S | grep 192.0.2.8")

    assert set(accepted) == set(targets(machines, OPEN))
    assert capture.count(ESP) > 0
    assert capture.count(VXLAN) == 0
