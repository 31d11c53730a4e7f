# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drawn flushes of the firewall, between and during deploys, removals and restarts. No run follows, unless the journal asks for one.

The story has a lab of its own, LAB_NAME-flushes, which stays up with FLUSHES_LAB_KEEP=1. Its first node uses iptables-nft, and its second
one iptables-legacy. The seed selects the node with the flushes, and the other one is its twin. FLUSHES_SEEDS names the sequences.
"""

import json
import os
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor

import pytest
from flushes.judge import rule_faults, stranger, traffic_faults, user_faults, wrong_answers
from flushes.steps import CONTAINER, FLUSHES, HOST_MODE, LIMITED, OLD_COPY, OPEN, SAVE, USER_RULES, Step, draw
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible

NAME = f"{LAB_NAME}-flushes"
SEEDS = [int(seed) for seed in os.environ.get("FLUSHES_SEEDS", "2 3 4").split()]
GUARD = "meshwork-swarm-guard"
WINDOW = 5
WEB = {"name": "web", "image": "meshwork-lab:1", "mode": "global", "env": {"MESSAGE": str(OPEN), "DRAIN": "0"}, "networks": ["back"]}
VARIABLES = {
    "swarm_networks": [{"name": "back", "subnet": "10.20.2.0/24", "encrypted": True}],
    "swarm_published": [{"port": LIMITED, "sources": ["peers"]}],
    "swarm_services": [{**WEB, "publish": [f"{LIMITED}:8080", f"{OPEN}:8080"]}],
    "maintenance_allow_interruption": True,
}
EXTRA = ("-e", json.dumps(VARIABLES))
LEGACY = "nft flush ruleset; for p in iptables ip6tables; do update-alternatives --set $p /usr/sbin/$p-legacy; done"
# systemd refuses a fourth start within a minute
RESTART_DOCKER = "systemctl reset-failed docker; systemctl restart docker"
# Docker sets the policy DROP only if it turns forwarding on
RESTART = f"sysctl -qw net.ipv4.ip_forward=0; {RESTART_DOCKER}"
REPAIRED = "/run/repaired-by-site"
ASKS_FOR_RUN = "Run the playbook site"


@pytest.fixture(scope="module")
def machines() -> Iterator[Machines]:
    lab = [str(LAB), "--name", NAME]
    run([*lab, "up", "--nodes", "2"], timeout=1200)
    try:
        nodes = Machines(NAME)
        if not nodes.have_nf_tables():
            pytest.skip("the nodes need the kernel of `make lab-kernel`")
        if nodes.membership()[nodes.manager] != "active":
            nodes.shell(nodes.workers[0], f"{LEGACY}; {RESTART}", timeout=300)
        yield nodes
    finally:
        if not os.environ.get("FLUSHES_LAB_KEEP"):
            run([*lab, "down"], timeout=300)


@pytest.fixture(scope="module")
def ansible(machines: Machines) -> Ansible:
    playing = Ansible(machines.name, LOGS / "flushes")
    playing.playbook("site.yml", *EXTRA).succeeded()
    machines.shell(machines.manager, "docker swarm update --dispatcher-heartbeat 1m")
    # what a tool has saved, before any of the drawn ports
    machines.everywhere(SAVE)
    return playing


def act(machines: Machines, step: Step, node: str) -> None:
    """Do on both nodes what an operator does with the docker CLI. Docker refuses a container while its chains are missing."""
    name, options = f"port{step.port}", f"-e MESSAGE={step.port} -e DRAIN=0"
    if step.action == "restart Docker":
        machines.shell(node, RESTART_DOCKER, timeout=300)
    elif step.kind == CONTAINER:
        start = f"for attempt in $(seq 20); do docker start {name} && exit; sleep 1; done; false"
        create = f"docker create --name {name} --restart always {options} -p {step.port}:8080 meshwork-lab:1"
        commands = {"deploy": f"{create}; {start}", "remove": f"docker rm -f {name}", "restart": f"docker restart {name}; {start}"}
        machines.everywhere(commands[step.action])
    else:
        publish = f"published={step.port},target=8080{',mode=host' * (step.kind == HOST_MODE)}"
        quickly = "--restart-delay 1s --update-parallelism 0 --update-failure-action continue --no-resolve-image"
        commands = {
            "deploy": f"create -d --name {name} --mode global {quickly} {options} -p {publish} meshwork-lab:1",
            "remove": f"rm {name}",
            "restart": f"update -d --force {name}",
        }
        machines.shell(machines.manager, f"docker service {commands[step.action]}")


def containers(machines: Machines) -> dict[str, list[str]]:
    listed = machines.everywhere("curl -s --unix-socket /run/docker.sock http://docker/containers/json")
    return {node: sorted(container["Names"][0][1:] for container in json.loads(text)) for node, text in listed.items()}


def await_containers(machines: Machines, running: Mapping[int, str], replaced: set[str]) -> None:
    expected = sorted(["web", *(f"port{port}" for port in running)])

    def is_complete(found: dict[str, list[str]]) -> bool:
        return all([name.partition(".")[0] for name in names] == expected and replaced.isdisjoint(names) for names in found.values())

    eventually(lambda: containers(machines), is_complete, 240, "the containers")


class Sequence:
    """The steps of one seed."""

    def __init__(self, machines: Machines, ansible: Ansible, seed: int) -> None:
        self.machines, self.ansible = machines, ansible
        self.node, self.twin = machines.nodes[:: 1 if seed % 2 else -1]
        self.running: dict[int, str] = {}
        self.flushes: list[tuple[float, float, str]] = []
        self.repairs = 0
        self.user_rules = USER_RULES["no rule"]

    def flush(self, kind: str, delay: float = 0.0) -> None:
        time.sleep(delay)
        began = time.monotonic()
        self.machines.shell(self.node, FLUSHES[kind])
        self.flushes.append((began, time.monotonic(), kind))

    def load_user_rules(self, name: str) -> None:
        """The same requests judge these rules now, and after the flush."""
        self.user_rules = USER_RULES[name]
        self.machines.everywhere(self.user_rules.command)
        # the guard notes a change within this time
        time.sleep(WINDOW)
        assert user_faults(self.machines, self.node, self.running, self.user_rules) == [], name

    def take(self, step: Step) -> None:
        machines, node = self.machines, self.node
        self.load_user_rules(step.user_rules)
        since = machines.shell(node, f"journalctl --unit {GUARD} --lines 0 --show-cursor").split()[-1]
        engine, before = machines.shell(node, "cat /run/docker.pid"), containers(machines)
        is_new_task = step.action == "restart" and step.kind != CONTAINER
        replaced = {name for names in before.values() for name in names if is_new_task and name.startswith(f"port{step.port}.")}
        if step.action == "deploy":
            self.running[step.port] = step.kind
        elif step.action == "remove":
            del self.running[step.port]
        with ThreadPoolExecutor() as pool:
            during = pool.submit(self.flush, step.flush, step.delay) if step.delay is not None else None
            act(machines, step, node)
            if during:
                during.result()
        await_containers(machines, self.running, replaced)
        if not during:
            # The guard notes a rule within a second.
            time.sleep(2)
            self.flush(step.flush)
        journal = f"journalctl --unit {GUARD} --after-cursor '{since}' --output cat"
        if self.await_rest(journal):
            assert during, f"the guard has not restored the rules after: {step}\n{machines.shell(node, journal)}"
            self.repair()
            await_containers(machines, self.running, set())
            assert not self.await_rest("true")
        elif step.action != "restart Docker":
            assert machines.shell(node, "cat /run/docker.pid") == engine
            assert set(containers(machines)[node]) >= {name for name in before[node] if not name.startswith(f"port{step.port}")}

    def repair(self) -> None:
        """Run `site` the first time on this lab. Later, only restart Docker as it does, which saves minutes."""
        self.repairs += 1
        if self.machines.shell(self.machines.manager, f"ls {REPAIRED}", check=False):
            self.machines.shell(self.node, RESTART_DOCKER, timeout=300)
            return
        assert "restore rules of Docker" in str(self.ansible.playbook("site.yml", *EXTRA, timeout=900).succeeded().planned("firewall"))
        self.machines.shell(self.machines.manager, f"touch {REPAIRED}")

    def await_rest(self, journal: str) -> bool:
        """Wait until the node is like its twin. Returns whether its journal asks for a run instead."""

        def look() -> tuple[list[str], str]:
            faults = rule_faults(self.machines, self.node, self.twin) or traffic_faults(self.machines, self.node, self.twin, self.running)
            faults = faults or user_faults(self.machines, self.node, self.running, self.user_rules)
            return faults, self.machines.shell(self.node, journal) if faults else ""

        faults, _lines = eventually(look, lambda seen: not seen[0] or ASKS_FOR_RUN in seen[1], 90, f"{self.node} is like {self.twin}")
        return bool(faults)

    def clear(self) -> None:
        """Save the rules with the ports of this sequence as the old copy for a later one, and remove these ports."""
        self.machines.shell(self.node, SAVE)
        self.machines.everywhere(USER_RULES["no rule"].command)
        self.machines.shell(self.machines.manager, "docker service ls -qf name=port | xargs -r docker service rm")
        self.machines.everywhere("docker ps -aq --filter 'name=^port[0-9]+$' | xargs -r docker rm -f")
        await_containers(self.machines, {}, set())


@pytest.mark.parametrize("seed", SEEDS)
def test_a_flush_breaks_nothing(machines: Machines, ansible: Ansible, figures: list[str], seed: int) -> None:
    sequence = Sequence(machines, ansible, seed)
    steps = list(draw(seed))
    try:
        with stranger(machines), wrong_answers(machines, sequence.node) as answers:
            for step in steps:
                sequence.take(step)
    finally:
        sequence.clear()
    figures.append(f"{seed} on Engine {machines.engine_versions()[0]}, {sequence.repairs} repairs: {'; '.join(map(str, steps))}")
    for asked, answered, answer in answers:
        # The tool itself opens the limited port, and loads rules that lead to earlier containers.
        causes = [kind for began, ended, kind in sequence.flushes if began < answered and asked < ended + WINDOW]
        assert causes if f":{LIMITED}/" in answer else OLD_COPY in causes, (answer, asked, answered, sequence.flushes)
