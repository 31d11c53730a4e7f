# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""States of hosts that need a manual fix. Each test creates the state, checks the message, and applies the fix in it."""

import time
from collections.abc import Iterable, Iterator
from functools import partial

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

ONLY_CLUSTER = ("site.yml", "--tags", "cluster")
STOP = "systemctl stop docker.socket docker.service"
# systemd refuses a fourth start within a minute
RESTART = "systemctl reset-failed docker.service; systemctl restart docker.service"
START = "systemctl reset-failed docker.service; systemctl start docker.service"
LEAVE = {"state": "left", "force": True, "wait_timeout": 10}
OWN_ID = "docker info --format '{{.Swarm.NodeID}}'"
OPEN = "-p tcp --dport 2377 -j ACCEPT"


def node_id(cluster: Machines, node: str) -> str:
    return cluster.shell(node, OWN_ID).strip()


def state(cluster: Machines, node: str) -> str:
    return cluster.shell(node, "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'").strip()


def token(cluster: Machines) -> str:
    return cluster.shell(cluster.manager, "docker swarm join-token -q worker").strip()


def join(cluster: Machines, node: str, address: str = "") -> None:
    """Join again with the docker CLI, without tasks. The restart of Docker releases the gossip port of the last swarm."""
    cluster.shell(node, RESTART, timeout=120)
    address = address or cluster.addresses[node]
    manager = cluster.addresses[cluster.manager]
    line = f"docker swarm join --availability drain --advertise-addr {address} --token $(cat) {manager}:2377"
    cluster.shell(node, line, stdin=token(cluster), timeout=120)


def refusals(played: Run) -> list[str]:
    """The messages that stopped the run, one for each problem. Nothing was changed before."""
    messages = played.refused().splitlines()
    assert not any(result.changed for result in played.on_hosts)
    return messages


def reachable(cluster: Machines) -> set[str]:
    """The reachable managers, as the first one lists them. Empty while it has no leader."""
    rows = cluster.shell(cluster.manager, "docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'", check=False).splitlines()
    return {row.split()[0] for row in rows if row.endswith((" Leader", " Reachable"))}


def control(cluster: Machines, node: str) -> str:
    return cluster.shell(node, "docker info --format '{{.Swarm.ControlAvailable}}'").strip()


def set_clocks(cluster: Machines, ahead: float = 0, nodes: Iterable[str] | None = None) -> None:
    """Set clocks to the time of the controller plus `ahead` seconds."""
    cluster.everywhere(f"date --set @{time.time() + ahead:.0f}", nodes)
    if not ahead:
        # later tests would find the entries from the future with `journalctl --since`
        cluster.everywhere("journalctl --rotate && journalctl --quiet --vacuum-size=1", nodes)


def leave(cluster: Machines, ansible: Ansible, node: str) -> None:
    """Make the host leave, which is the fix for most states. Docker can still use the gossip port after that."""
    left = ansible.module(node, "membership", LEAVE)
    assert left.returncode == 0 or "restart Docker" in left.only.message, left.output
    assert state(cluster, node) == "inactive"


def only_living_nodes(cluster: Machines) -> bool:
    """Whether each host has exactly one node, and it is ready. Removes nodes that are down."""
    rows = [line.split() for line in cluster.shell(cluster.manager, "docker node ls --format '{{.ID}} {{.Status}}'").splitlines()]
    for node, status in rows:
        if status == "Down":
            cluster.shell(cluster.manager, f"docker node rm {node}")
    return {node for node, status in rows if status == "Ready"} == set(cluster.everywhere_stripped(OWN_ID).values()) and len(rows) == 3


@pytest.fixture(scope="module")
def worker(cluster: Machines) -> Iterator[str]:
    """A worker without tasks, so that it leaves and joins quickly."""
    node = cluster.workers[-1]
    cluster.shell(cluster.manager, f"docker node update --availability drain {node}")
    yield node
    cluster.shell(cluster.manager, f"docker node update --availability active {node_id(cluster, node)}")
    eventually(lambda: sorted(cluster.tasks("agent").values()), lambda seen: seen == cluster.workers, 180, "the agent is back")


@pytest.fixture
def host(cluster: Machines, worker: str) -> Iterator[str]:
    """That worker. After the test, it is a healthy node again."""
    yield worker
    set_clocks(cluster)
    cluster.fault("heal")
    ids = list(cluster.everywhere_stripped(OWN_ID).values())
    listed = cluster.shell(cluster.manager, "docker node ls -q").split()
    address = cluster.shell(worker, "docker info --format '{{.Swarm.NodeAddr}}'").strip()
    own = address == cluster.addresses[worker] and len(set(ids)) == len(ids) and set(ids) <= set(listed)
    if state(cluster, worker) != "active" or not own:
        cluster.leave([worker])
        join(cluster, worker)
    eventually(lambda: only_living_nodes(cluster), lambda seen: seen, 180, "every host has one node, and it is ready")


@pytest.fixture(scope="module")
def managers(cluster: Machines, worker: str) -> Iterator[list[str]]:
    """All three hosts as managers, with 2377/tcp open."""
    others = cluster.nodes[1:]
    cluster.everywhere(f"iptables -w -I INPUT {OPEN}", others)
    cluster.shell(cluster.manager, f"docker node promote {' '.join(others)}")
    eventually(lambda: reachable(cluster), lambda seen: seen == set(cluster.nodes), 120, "three managers")
    yield cluster.nodes
    left = set(cluster.nodes)
    for node in others:
        # one at a time, and only while all others are reachable: otherwise the majority could be lost
        cluster.shell(cluster.manager, f"docker node demote {node}")
        left.remove(node)
        eventually(
            lambda: reachable(cluster), lambda seen, left=frozenset(left): seen == left, 120, f"{node} is not in the list of managers"
        )
        eventually(lambda node=node: control(cluster, node), lambda seen: seen == "false", 120, f"{node} is a worker")
    cluster.everywhere(f"iptables -w -D INPUT {OPEN}", others)


def test_two_hosts_with_the_same_node_id(cluster: Machines, ansible: Ansible, host: str) -> None:
    original = cluster.workers[0]
    identity = cluster.shell(original, "tar -C /var/lib/docker -cf - swarm | base64 --wrap 0")
    cluster.shell(host, f"{STOP}; rm -r /var/lib/docker/swarm; base64 --decode | tar -C /var/lib/docker -xf -", stdin=identity, timeout=120)
    cluster.shell(host, START, timeout=120)
    assert node_id(cluster, host) == node_id(cluster, original) != ""
    (message,) = refusals(ansible.playbook(*ONLY_CLUSTER))
    assert message.startswith(f"{original}, {host}: these hosts are the same node ({node_id(cluster, host)}), because one is a copy")
    assert "On each copy, make the host leave its swarm" in message
    assert "Then restart Docker on the original" in message

    leave(cluster, ansible, host)
    cluster.shell(original, RESTART, timeout=120)
    join(cluster, host)
    assert node_id(cluster, host) != node_id(cluster, original)
    assert state(cluster, original) == "active"
    url = f"http://{cluster.addresses[original]}:8080/"
    eventually(lambda: {cluster.curl(url) for _request in range(4)} - {None}, lambda tasks: len(tasks) == 2, 180, "both tasks answer")


def test_a_join_without_a_connection_to_the_manager(cluster: Machines, ansible: Ansible, host: str) -> None:
    leave(cluster, ansible, host)
    cluster.shell(host, RESTART, timeout=120)
    cluster.fault("drop", host, "--proto", "tcp", "--port", "2377")
    at = f"{cluster.addresses[cluster.manager]}:2377"
    cluster.shell(host, f"timeout 3 docker swarm join --token $(cat) {at}", stdin=token(cluster), check=False)
    assert state(cluster, host) == "pending"
    eventually(lambda: state(cluster, host), lambda seen: seen.startswith("error"), 120, "the Engine gives up")
    (message,) = refusals(ansible.playbook(*ONLY_CLUSTER))
    assert message.startswith(
        f"{host}: this host could not join the swarm, and its Engine has given up: rpc error: code = DeadlineExceeded"
    )
    assert "Let it reach the managers over 2377/tcp" in message and "make the host leave its swarm" in message
    leave(cluster, ansible, host)


def test_an_address_that_exists_on_every_host(cluster: Machines, ansible: Ansible, host: str) -> None:
    leave(cluster, ansible, host)
    join(cluster, host, "172.17.0.1")
    (message,) = refusals(ansible.playbook(*ONLY_CLUSTER))
    assert message.startswith(
        f"{host}: this node advertises 172.17.0.1, but other nodes cannot reach it there, because every host has its own docker0"
    )
    assert f"The managers see connections from {cluster.addresses[host]}" in message and "run the playbook readdress" in message


def test_an_expired_certificate(cluster: Machines, ansible: Ansible, host: str) -> None:
    """A new lifetime of certificates applies after a restart of the manager. Only the worker gets a short one."""
    cluster.shell(cluster.manager, f"docker swarm update --cert-expiry 1h && {RESTART}", timeout=120)
    try:
        leave(cluster, ansible, host)
        join(cluster, host)
    finally:
        cluster.shell(cluster.manager, f"docker swarm update --cert-expiry 2160h && {RESTART}", timeout=120)
    own = node_id(cluster, host)
    cluster.shell(host, STOP, timeout=120)
    set_clocks(cluster, 7260, [host])
    cluster.shell(host, START, timeout=120)
    assert state(cluster, host).startswith("error")
    expired, clock = refusals(ansible.playbook(*ONLY_CLUSTER))
    reason = f"{host}: the swarm certificate of this host (node {own}) had expired when Docker started"
    assert expired.startswith(reason) and expired.endswith(
        "Correct the clock, then restart Docker on this host. The certificate is still valid."
    )
    assert clock.startswith(f"{host}: the clock of this host is 2.0 h ahead of the clock of {cluster.manager}. Set the wrong clock")
    assert "With a difference of more than one hour" in clock

    leave(cluster, ansible, host)
    set_clocks(cluster)
    join(cluster, host)
    assert node_id(cluster, host) != own


@pytest.fixture
def key(cluster: Machines, managers: list[str]) -> Iterator[str]:
    """The unlock key of the swarm, with autolock on."""
    cluster.shell(cluster.manager, "docker swarm update --autolock=true")
    # the other managers encrypt their keys some seconds later
    for manager in managers:
        read = partial(cluster.shell, manager, "head -1 /var/lib/docker/swarm/certificates/swarm-node.key")
        eventually(read, lambda line: "ENCRYPTED" in line, 60, f"{manager} encrypts its key")
    yield cluster.shell(cluster.manager, "docker swarm unlock-key -q").strip()
    cluster.shell(cluster.manager, "docker swarm update --autolock=false")


def test_a_locked_manager_is_unlocked_with_the_key_from_another_manager(
    cluster: Machines, ansible: Ansible, managers: list[str], key: str
) -> None:
    locked = managers[-1]
    cluster.shell(locked, RESTART, timeout=120)
    assert state(cluster, locked).startswith("locked")
    wrong = {"role": "manager", "unlock_key": "SWMKEY-1-" + "A" * 43}
    assert "invalid key provided" in ansible.module(locked, "membership", wrong).refused()
    assert state(cluster, locked).startswith("locked")

    played = ansible.playbook(*ONLY_CLUSTER, "-vvvv", managers=3).succeeded()
    unlocked = [result.host for result in played.of("membership") if "unlock this manager" in result.description]
    # another manager can only be locked if this run has restarted its Docker to restore the routing mesh
    restarted = [each for each in managers if played.shows(f"{each} (manager, active): restart the Engine for its missing routing mesh")]
    assert sorted(unlocked) == sorted({locked, *restarted})
    assert state(cluster, locked) == "active"
    assert key not in played.output and key.split("-")[-1] not in played.output


def test_a_majority_of_locked_managers_needs_the_saved_key(cluster: Machines, ansible: Ansible, managers: list[str], key: str) -> None:
    first, *others = managers
    cluster.everywhere(RESTART, others)
    eventually(lambda: state(cluster, first), lambda seen: "does not have a leader" in seen, 120, "the majority is lost")
    lost, *locked = refusals(ansible.playbook(*ONLY_CLUSTER, managers=3))
    assert lost.startswith(f"{first}: the swarm has lost its majority") and f"Unlock {', '.join(others)}. " in lost
    assert all(f"{cluster.addresses[node]}:2377" in lost for node in others) and f"{cluster.addresses[first]}:2377" not in lost
    assert len(locked) == len(others)
    assert all("Set swarm_unlock_key, since no live manager can return the unlock key" in line for line in locked)

    ansible.playbook(*ONLY_CLUSTER, "-e", f"swarm_unlock_key={key}", managers=3).succeeded()
    assert {state(cluster, node) for node in managers} == {"active"}
    eventually(lambda: reachable(cluster), lambda seen: seen == set(managers), 120, "the others are back")
