# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No run parts a container or a service from its data or its settings, or leaves it stopped. The docker CLI and curl judge."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

IMAGE, NODE = "meshwork-lab:1", "node2"
QUICK = {"image": IMAGE, "env": {"DRAIN": "0"}}
HEALTH = {"test": ["CMD-SHELL", "wget -q -O /dev/null http://127.0.0.1:8080/"], "interval": "4s", "retries": 4}


@pytest.fixture
def lab(cluster: Machines) -> Iterator[Machines]:
    yield cluster
    remove = "docker {0} ls -q --filter name=kept- | xargs -r docker {0} rm"
    cluster.shell(cluster.manager, "; ".join(map(remove.format, ("service", "secret", "config"))), check=False)
    cluster.shell(
        NODE,
        f"docker ps -aq --filter name=kept- | xargs -r docker rm -fv; {remove.format('volume')}; {remove.format('network')};"
        "docker rmi kept-image:1; rm -rf /srv/kept /etc/systemd/system/{,docker.service.wants/}meshwork-swarm-containers.service",
        check=False,
    )


def site(ansible: Ansible, kind: str, *entries: Any, **options: Any) -> Run:
    """Run site.yml with these containers or volumes on one worker."""
    variables = {"kept": entries, f"swarm_{kind}": f"{{{{ kept if inventory_hostname == '{NODE}' else [] }}}}"}
    return ansible.playbook("site.yml", "--tags", kind, "-e", json.dumps(variables), **options)


def containers(ansible: Ansible, *entries: Any) -> Run:
    return ansible.module(NODE, "containers", {"containers": entries}, "--become")


def port(number: int) -> list[dict[str, int]]:
    return [{"published_port": number, "target_port": 8080}]


def answers(lab: Machines, number: int) -> str | None:
    return eventually(lambda: lab.curl(f"http://127.0.0.1:{number}/", NODE), bool, 20, f"port {number} answers")


def test_a_service_without_a_running_task_keeps_its_volume(lab: Machines, ansible: Ansible) -> None:
    create = f"docker service create -d --no-resolve-image --constraint node.hostname=={NODE} --stop-grace-period 1s"
    for name, options in (("kept-scaled", ""), ("kept-nightly", "--restart-delay 1h")):
        command = "date >>/d/m" + ("" if options else "; exec sleep 9999")
        lab.shell(lab.manager, f"{create} --name {name} {options} --mount src={name},dst=/d {IMAGE} sh -c '{command}'")
    files = "ls /var/lib/docker/volumes/kept-*/_data/m 2>/dev/null | wc -l"
    eventually(lambda: lab.shell(NODE, files).strip(), "2".__eq__, 90, "both tasks have written")
    lab.shell(lab.manager, "docker service scale -d kept-scaled=0")
    eventually(lambda: lab.shell(NODE, "docker ps -q --filter name=kept-"), "".__eq__, 60, "no task runs")
    absent = [{"name": name, "state": "absent"} for name in ("kept-scaled", "kept-nightly")]
    message = site(ansible, "volumes", *absent).refused()
    assert "in use by service kept-scaled" in message and "in use by service kept-nightly" in message
    assert lab.shell(NODE, files).strip() == "2"
    lab.shell(lab.manager, "docker service rm kept-scaled kept-nightly")
    site(ansible, "volumes", *absent).succeeded()
    assert lab.shell(NODE, "docker volume ls -q --filter name=kept-") == ""


def test_the_plan_refuses_to_hide_the_anonymous_volume_below_a_new_mount(lab: Machines, ansible: Ansible) -> None:
    lab.shell(NODE, "docker import -c 'CMD [\"/serve\"]' -c 'VOLUME /imgvol' /usr/share/meshlab/container.tar kept-image:1")
    db = {**QUICK, "name": "kept-db", "image": "kept-image:1"}
    containers(ansible, db).succeeded()
    lab.shell(NODE, "docker exec kept-db sh -c 'echo kept >/imgvol/m'")
    (volume,) = (each["Name"] for each in lab.inspect("container", "kept-db", NODE)["Mounts"])
    refused = site(ansible, "containers", {**db, "mounts": ["kept-data:/imgvol"]})
    assert refused.returncode and refused.shows(f"in volume {volume}")
    containers(ansible, {**db, "mounts": [{"source": volume, "target": "/imgvol"}]}).succeeded()
    assert lab.shell(NODE, "docker exec kept-db cat /imgvol/m") == "kept\n"


def test_a_failed_recreation_leaves_no_other_container_stopped(lab: Machines, ansible: Ansible) -> None:
    one, other = ({**QUICK, "name": name} for name in ("kept-a", "kept-b"))
    containers(ansible, {**one, "publish": port(7610)}, {**other, "publish": port(7611)}).succeeded()
    before = [answers(lab, 7610), answers(lab, 7611)]
    moved, broken = [{**one, "publish": port(7611)}, {**other, "publish": port(7612)}], {"command": ["/no-such"]}
    assert "Container kept-b runs again" in containers(ansible, {**moved[0], **broken}, moved[1]).refused()
    assert [answers(lab, 7610), answers(lab, 7611)] == before
    assert "The previous container kept-a is restored" in containers(ansible, moved[0], {**moved[1], **broken}).refused()
    assert [answers(lab, 7610), answers(lab, 7611)] == before


def test_a_recreated_container_keeps_what_has_no_option(lab: Machines, ansible: Ansible) -> None:
    addresses = ["02:00:00:00:76:01", "02:00:00:00:76:02"]
    networks = " ".join(f"--network name=kept-{number},mac-address={each}" for number, each in enumerate(addresses))
    lab.shell(NODE, "mkdir -p /srv/kept && docker network create kept-0 && docker network create kept-1")
    lab.shell(NODE, f"docker run -d --name kept-web -e DRAIN=0 {networks} -v /srv/kept:/db:Z --tmpfs /scratch:uid=33,size=1m {IMAGE}")
    lab.shell(NODE, f"docker run -d --name kept-side --network container:kept-web --stop-timeout 1 {IMAGE} sleep 9999")
    mounts = [{"type": "bind", "source": "/srv/kept", "target": "/db", "read_only": True}, {"type": "tmpfs", "target": "/scratch"}]
    web = {"name": "kept-web", "recreate": True, "working_dir": "/www/", "mounts": [*mounts, {"source": "kept-new", "target": "/new"}]}
    side = {"name": "kept-side", "recreate": True, "working_dir": "//www/."}
    assert [containers(ansible, side, web).succeeded().only.changed for _run in range(2)] == [True, False]
    containers(ansible, {**web, "networks": [{"name": "kept-1", "aliases": ["www"]}, {"name": "kept-0"}]}).succeeded()
    inside = lab.shell(NODE, "docker exec kept-web sh -c 'pwd; stat -c %u /scratch; cat /sys/class/net/eth*/address | sort'")
    assert inside.split() == ["/www", "33", *addresses]
    assert lab.inspect("container", "kept-web", NODE)["HostConfig"]["Binds"] == ["/srv/kept:/db:ro,Z"]


def test_a_secret_of_the_docker_cli_is_rotated_only_for_another_content(lab: Machines, ansible: Ansible) -> None:
    def deploy(content: str, *arguments: str) -> Run:
        objects = {f"swarm_{kind}s": [{"name": f"kept-{kind}", "content": content}] for kind in ("secret", "config")}
        return ansible.playbook(
            "site.yml", "--tags", "services", "-e", json.dumps({**objects, "swarm_services": []}), *arguments
        ).succeeded()

    def seen() -> str:
        return lab.shell(NODE, "docker exec $(docker ps -q --filter name=kept-app) cat /run/secrets/kept-secret /kept-config", check=False)

    options = f"--no-resolve-image --constraint node.hostname=={NODE} -e DRAIN=0 --secret kept-secret --config kept-config"
    lab.shell(lab.manager, "for kind in secret config; do printf first | docker $kind create kept-$kind -; done")
    lab.shell(lab.manager, f"docker service create -d --name kept-app {options} {IMAGE}")
    eventually(seen, "firstfirst".__eq__, 90, "the task runs")
    before = lab.inspect("secret", "kept-secret")
    assert deploy("first").plan["changes"] == []
    assert deploy("second", "--check").shows("create secret kept-secret-2 to replace kept-secret: new content")
    assert lab.inspect("secret", "kept-secret") == before
    deploy("second")
    assert seen() == "secondsecond"


def test_the_last_working_container_survives_a_power_failure(lab: Machines, ansible: Ansible) -> None:
    good = {**QUICK, "name": "kept-app", "publish": port(7601), "healthcheck": HEALTH}
    bad = {**good, "env": {"DRAIN": "0", "PORT": "9999"}}
    containers(ansible, good).succeeded()
    before = answers(lab, 7601)

    def fail_power() -> bool:
        listed = lab.shell(NODE, "docker ps -a --filter name=kept-app --format '{{.Names}} {{.State}}'; sync")
        halfway = "kept-app running" in listed and ".replaced-" in listed
        if halfway:
            lab.fault("kill", NODE)
        return halfway

    try:
        site(ansible, "containers", bad, kill_when=fail_power)
    finally:
        lab.fault("start", NODE)
    assert ".replaced-" in lab.shell(NODE, "docker ps -a --format '{{.Names}}'")
    assert "The previous container is restored" in site(ansible, "containers", bad).refused()
    assert answers(lab, 7601) == before
