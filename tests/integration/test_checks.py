# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run fails if the application no longer answers, although Docker reports that all tasks run."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

PORT = 8473
SERVER = r"""
mkdir -p /app/cgi-bin
cat > /app/cgi-bin/health <<'END'
#!/bin/sh
[ "$(cat /run/secrets/checked-password)" = first ] || STATUS=503
printf 'HTTP/1.0 %s -\r\n\r\nstatus %s' "$STATUS" "$STATUS"
END
chmod +x /app/cgi-bin/health
exec httpd -f -p 8080 -h /app
"""
"""An application whose database accepts only the first password."""
CLOSING = f"""
[Unit]
After=nftables.service meshwork-swarm-firewall.service meshwork-swarm-nftables.service
Before=docker.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=iptables -w -t raw -I PREROUTING -p tcp --dport {PORT} -j DROP
ExecStart=iptables -w -t raw -I OUTPUT -p tcp --dport {PORT} -j DROP
ExecStop=iptables -w -t raw -D PREROUTING -p tcp --dport {PORT} -j DROP
ExecStop=iptables -w -t raw -D OUTPUT -p tcp --dport {PORT} -j DROP
[Install]
WantedBy=multi-user.target
"""
"""Stands for another program that closes the port at boot. After a flush of Docker's rules, docker-proxy would still serve it."""
UNIT = "/etc/systemd/system/story-closing.service"
SERVICES: dict[str, dict[str, Any]] = {
    "checked-web": {"publish": [f"{PORT}:8080"], "placement": {"constraints": ["node.role==manager"]}},
    "checked-api": {"networks": ["checked"], "placement": {"constraints": ["node.role==worker"]}},
}


def deploy(ansible: Ansible, password: str) -> Run:
    common = {
        "image": "meshwork-lab:1",
        "command": ["sh", "-c", SERVER],
        "env": {"STATUS": "200"},
        "secrets": ["checked-password"],
        "stop_grace_period": "1s",
        "on_failure": "rollback",
        "failure_timeout": 15,
    }
    variables = {
        "service": ",".join(SERVICES),
        "swarm_services": [{"name": name, **common, **options} for name, options in SERVICES.items()],
        "swarm_networks": [{"name": "checked"}],
        "swarm_secrets": [{"name": "checked-password", "content": password}],
        "swarm_checks": [{"service": name, "port": 8080, "path": "/cgi-bin/health"} for name in SERVICES],
        "swarm_compare_timeout": 15,
    }
    return ansible.playbook("service.yml", "-e", json.dumps(variables))


@pytest.fixture(scope="module")
def swarm(cluster: Machines, ansible: Ansible) -> Iterator[Machines]:
    deploy(ansible, "first").succeeded()
    yield cluster
    cluster.shell(cluster.manager, f"docker service rm {' '.join(SERVICES)}; docker secret rm $(docker secret ls -q -f name=checked)")
    remove = "docker network rm checked > /dev/null 2>&1; docker network ls -q --filter name=checked"
    eventually(lambda: cluster.shell(cluster.manager, remove).strip(), lambda left: not left, 120, "the network is removed")


def assert_works(swarm: Machines, name: str) -> None:
    def page() -> str:
        node, container = swarm.container(name)
        return swarm.shell(node, f"docker exec {container} wget -qO- http://127.0.0.1:8080/cgi-bin/health", check=False)

    eventually(page, lambda text: "status 200" in text, 60, f"{name} works")


def test_a_password_that_the_database_refuses_is_rolled_back(swarm: Machines, ansible: Ansible) -> None:
    run = deploy(ansible, "second")
    assert run.returncode == 2
    # the manager sends the first check, and a worker the second one
    web, api = (failure.message for failure in run.failures)
    assert "status 503" in web and "roll back service checked-web" in web
    assert "status 503" in api and "Rolled back: checked-api." in api
    for name in SERVICES:
        assert_works(swarm, name)


def test_a_node_that_returns_with_a_dead_port_stops_the_reboot(swarm: Machines, ansible: Ansible) -> None:
    first, second = swarm.workers[:2]
    boot = "cat /proc/sys/kernel/random/boot_id"
    booted = swarm.shell(second, boot)
    swarm.shell(first, f"cat > {UNIT} && systemctl enable story-closing", stdin=CLOSING)
    try:
        message = ansible.playbook("reboot.yml", "--limit", f"{first},{second}", "-e", "reboot_wait_timeout=90", timeout=900).refused()
        assert first in message and f"port {PORT}/tcp" in message
        assert swarm.shell(second, boot) == booted
    finally:
        swarm.shell(first, f"systemctl disable --now story-closing; rm {UNIT}")
        ansible.playbook("reboot.yml", "--limit", first, timeout=900).succeeded()
