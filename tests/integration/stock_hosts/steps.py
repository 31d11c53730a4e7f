# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the table of hosts. Each one returns the faults that only it can see."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

from changes import probe
from changes.judge import FOLDER
from changes.rows import CLIENT, INGRESS, NETWORKS, QUICKLY, Json, on, port, service
from stories.docker_nftables import ENGINE_TABLE
from stories.machines import LAB, Machines, eventually, run
from stories.packages import offer
from stories.playing import Run

from . import hosts
from .hosts import BAN, HOSTS, NEWCOMERS, Host, administer
from .judge import HostJudge

UNTOUCHED, IN_MESH, IN_HOST_MODE = 9000, 9001, 9002
EMPTY_IN_FIREWALLD = re.compile(r"((chain|jump) \w+_policy_|^\tset )meshwork-swarm")
"""Only a reload removes a policy and its sets from firewalld, so the role just empties them."""
FRONT, BACK = NETWORKS
WEB = service("web", port(UNTOUCHED), port(IN_MESH), port(IN_HOST_MODE, "host"), mode="global")


def _with_networks(*networks: Json) -> Json:
    client = service(CLIENT, mode="global", networks=[on(network["name"]) for network in networks], update_config=QUICKLY)
    return {"swarm_networks": list(networks), "swarm_services": [WEB, client]}


PLAIN = {"firewall_state": "present", "swarm_ingress": INGRESS, "swarm_published": [], **_with_networks(FRONT)}
LIMITS = [{"port": number, "sources": ["peers"]} for number in (IN_MESH, IN_HOST_MODE)]
ENCRYPTED = {**PLAIN, "swarm_published": LIMITS, **_with_networks(FRONT, BACK)}
ABSENT = {**PLAIN, "firewall_state": "absent"}


@dataclass
class Swarm:
    """`play` runs a playbook with variables. `machines` changes when a node joins."""

    machines: Machines
    play: Callable[[str, Json], Run]
    folder: Path

    def site(self, variables: Json) -> Iterator[str]:
        return _failure(self.play("site.yml", variables))

    def roles(self, variables: Json, *names: str) -> Iterator[str]:
        """Run roles in a play of the user, in which nothing of `site` verifies or repairs."""
        play = {"hosts": "swarm", "become": True, "gather_facts": False, "roles": [f"meshwork.swarm.{name}" for name in names]}
        playbook = self.folder / "roles.yml"
        playbook.write_text(json.dumps([play]))
        return _failure(self.play(str(playbook), variables))

    def judge(self, variables: Json) -> HostJudge:
        return HostJudge(self.machines, variables, variables["swarm_services"])

    def prepare(self, new: Mapping[str, Host]) -> None:
        for node in new:
            self.machines.send(node, Path(probe.__file__).parent, FOLDER)
        hosts.boot_with_firewalls(self.machines, new)


def _failure(done: Run) -> Iterator[str]:
    if done.returncode:
        yield f"the run failed: {done.output[-3000:]}"


def limit_and_encrypt(swarm: Swarm, variables: Json) -> Iterator[str]:
    """The first three roles are the example of the README."""
    return swarm.roles(variables, "host", "firewall", "networks", "services")


def reload(swarm: Swarm, variables: Json) -> Iterator[str]:
    """Most reloads need no repair. After those that flush, the guard closes the ports again, and restores the rules of Docker."""
    machines = swarm.machines
    administer(machines, {node: host.reload for node, host in HOSTS.items() if not host.flushes})
    yield from swarm.judge(variables).open_ports()
    processes = "cat /run/docker.pid; docker ps --quiet"
    before = machines.everywhere(processes)
    administer(machines, {node: f"{host.reload} && iptables -w -I {BAN}" for node, host in HOSTS.items() if host.flushes})
    eventually(swarm.judge(variables).open_ports, lambda ports: not ports, 120, "the guard closes the ports")
    for node, found in machines.everywhere(processes).items():
        if found != before[node]:
            yield f"Docker or a task has restarted on {node}"


def join(swarm: Swarm, variables: Json) -> Iterator[str]:
    run([str(LAB), "--name", swarm.machines.name, "up", "--nodes", str(len(HOSTS)), "--timeout", "900"], timeout=1800)
    swarm.machines = Machines(swarm.machines.name)
    offer(swarm.machines, "iptables-persistent")
    swarm.prepare(NEWCOMERS)
    return swarm.site(variables)


def reboot(swarm: Swarm, variables: Json) -> Iterator[str]:
    """All nodes boot at once, and no run follows."""
    machines = swarm.machines
    hosts.reboot(machines, machines.nodes)
    tasks = len(variables["swarm_services"])
    administer(machines, dict.fromkeys(machines.nodes, f"until [ $(docker ps -q | wc -l) = {tasks} ]; do sleep 5; done"))
    yield from swarm.judge(variables).open_ports()


def diagnose(swarm: Swarm, variables: Json) -> Iterator[str]:
    """Only the doctor reads the cgroups of containers: their limits, their counters and their processes."""
    machines, node = swarm.machines, swarm.machines.manager
    assert machines.shell(node, "docker info --format {{.CgroupDriver}}").strip() == "systemd"
    create = "docker service create --quiet --no-resolve-image --stop-grace-period 1s --constraint node.role==manager"
    forks = "sleep 1d & sleep 1d & while :; do (sleep 1 & wait); sleep 2; done"
    machines.shell(node, f"{create} --name forking --limit-pids 4 meshwork-lab:1 sh -c '{forks}'", timeout=600)
    machines.shell(node, f"{create} --name stopped meshwork-lab:1 sleep 1d", timeout=600)
    machines.shell(node, "docker kill --signal STOP $(docker ps --quiet --filter name=stopped)")
    doctor = swarm.play("doctor.yml", variables)
    machines.shell(node, "docker service rm forking stopped")
    for finding in ("pids limit of 4", "its programs are stopped (SIGSTOP)"):
        if not doctor.shows(finding):
            yield f"the doctor does not report: {finding}"


def remove_last(swarm: Swarm, variables: Json) -> Iterator[str]:
    """A network must be unused before it goes, and ESP stays open until the next run."""
    yield from swarm.roles({**variables, "networks_exclusive": True, "swarm_prune_follows": True}, "services", "networks", "prune")
    yield from swarm.roles(variables, "firewall")
    if swarm.machines.shell(swarm.machines.manager, f"docker network ls --quiet --filter name={BACK['name']}"):
        yield "the encrypted network still exists"


def remove_firewall(swarm: Swarm, variables: Json) -> Iterator[str]:
    refused = swarm.play("site.yml", variables)
    for firewall in ("ufw", "firewalld"):
        if not (refused.returncode and refused.shows(f"{firewall} blocks")):
            yield f"the run was not refused, although {firewall} would block the peers"
    administer(swarm.machines, {node: host.open_swarm for node, host in HOSTS.items()})
    yield from swarm.roles(variables, "firewall")
    files = "grep -rs --exclude '*.old' '' /etc/firewalld /etc/iptables; ls /etc/systemd/system"
    for node, text in swarm.machines.everywhere(f"iptables-save; ip6tables-save; ipset list -n; nft list ruleset; {files}").items():
        for line in re.findall(r"(?im)^.*meshwork.*", text):
            if not (EMPTY_IN_FIREWALLD.search(line) or ENGINE_TABLE in line):
                yield f"{node} still has: {line}"


@dataclass(frozen=True)
class Step:
    name: str
    apply: Callable[[Swarm, Json], Iterator[str]]
    variables: Json
    interrupts: bool = False
    """Whether a port may be closed during the step, and Docker may need time afterwards."""


STEPS = (
    Step("plain", Swarm.site, PLAIN, interrupts=True),
    Step("first-encrypted", limit_and_encrypt, ENCRYPTED),
    Step("join", join, ENCRYPTED),
    # firewalld itself drops packets while it loads its rules
    Step("reload", reload, ENCRYPTED, interrupts=True),
    Step("reboot", reboot, ENCRYPTED, interrupts=True),
    Step("cgroups", diagnose, ENCRYPTED),
    Step("last-removed", remove_last, PLAIN),
    Step("absent", remove_firewall, ABSENT),
)
