# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only one run at a time changes a swarm. If a run is killed, its modules end on the hosts."""

import json
from collections.abc import Iterator

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible

SERVICE = "story-stuck"
LOCK = "meshwork.swarm.lock"


@pytest.fixture
def stuck(cluster: Machines) -> Iterator[Machines]:
    """A service that no node can run, so that a module waits for its tasks."""
    placement = "--no-resolve-image --constraint node.labels.story==none"
    cluster.shell(cluster.manager, f"docker service create --detach --name {SERVICE} {placement} meshwork-lab:1 /serve")
    yield cluster
    cluster.shell(cluster.manager, f"docker service rm {SERVICE}")


def replicas(cluster: Machines) -> int:
    return int(cluster.inspect("service", SERVICE)["Spec"]["Mode"]["Replicated"]["Replicas"])


def running_module(cluster: Machines) -> str:
    """The process ID of the module. Its command line is only the interpreter, since Ansible sends the module through stdin."""
    return cluster.shell(cluster.manager, "pgrep --exact --full /usr/bin/python3", check=False).strip()


def test_the_module_of_a_killed_run_ends_and_the_next_run_starts(stuck: Machines, ansible: Ansible) -> None:
    words = json.dumps({"scale_services": {SERVICE: 3}})
    ansible.playbook("scale.yml", "-e", words, kill_when=lambda: replicas(stuck) == 3 and bool(running_module(stuck)))
    eventually(lambda: running_module(stuck), lambda process: not process, 15, "the module ends on the manager")
    assert not stuck.shell(stuck.manager, f"docker config ls --quiet --filter name={LOCK}").strip()
    following = ansible.module(stuck.manager, "services", {"services": [{"name": SERVICE, "replicas": 2}], "wait": False}).succeeded()
    assert following.only.changed and replicas(stuck) == 2


def test_a_second_run_on_another_manager_fails_and_names_the_first_one(stuck: Machines, ansible: Ansible) -> None:
    other = stuck.workers[0]
    # the firewall of a worker does not let other managers in
    rule = "INPUT -p tcp --dport 2377 -j ACCEPT"
    stuck.shell(other, f"iptables -I {rule}")
    stuck.shell(stuck.manager, f"docker node promote {other}")
    control = "docker info --format '{{.Swarm.ControlAvailable}}'"
    eventually(lambda: stuck.shell(other, control).strip(), lambda seen: seen == "true", 60, "a second manager")
    change = {"services": [{"name": SERVICE, "replicas": 5}], "wait": False}
    messages: list[str] = []

    def refused() -> bool:
        if replicas(stuck) == 4:
            messages.append(ansible.module(other, "services", change).refused())
        return bool(messages)

    try:
        ansible.playbook("scale.yml", "-e", json.dumps({"scale_services": {SERVICE: 4}}), kill_when=refused)
        assert replicas(stuck) == 4
        assert messages[0].startswith("this swarm: another run is in progress: ansible-playbook scale.yml by ")
        assert f"(module services on {stuck.manager}, since " in messages[0] and "or stop it with `kill " in messages[0]
    finally:
        stuck.shell(stuck.manager, f"docker node demote {other}")
        # a node that loses the leader before it has its new certificate tries to become a manager again, without end
        subject = "openssl x509 -noout -subject -in /var/lib/docker/swarm/certificates/swarm-node.crt"
        eventually(lambda: stuck.shell(other, subject), lambda seen: "swarm-worker" in seen, 120, "the node is a worker again")
        stuck.shell(other, f"iptables -D {rule}")


def test_the_lock_of_a_restarted_manager_expires(stuck: Machines, ansible: Ansible) -> None:
    words = json.dumps({"scale_services": {SERVICE: 6}})

    def power_cut() -> bool:
        if replicas(stuck) != 6:
            return False
        stuck.fault("kill", stuck.manager)
        stuck.fault("start", stuck.manager)
        return True

    ansible.playbook("scale.yml", "-e", words, kill_when=power_cut)
    active = eventually(lambda: stuck.membership()[stuck.manager], lambda state: state == "active", 120, "the manager is active")
    assert active and stuck.shell(stuck.manager, f"docker config ls --quiet --filter name={LOCK}").strip(), "the lock still exists"
    ansible.module(stuck.manager, "services", {"services": [{"name": SERVICE, "replicas": 1}], "wait": False}).succeeded()
    assert not stuck.shell(stuck.manager, f"docker config ls --quiet --filter name={LOCK}").strip()
