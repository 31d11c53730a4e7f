# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The EXAMPLES of all public modules build a swarm. Each task runs in check mode first, which must predict whether it changes something.

Only addresses, hosts, packages and images are replaced, by those of the lab.
"""

import importlib
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_pages import is_internal
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, eventually, run
from stories.playing import Ansible

Task = dict[str, Any]
OF_LAB = {
    "10.0.0.11": "10.97.0.11",
    "10.0.0.14": "10.97.0.11",
    "10.0.0.21": "'{{ ansible_host }}'",
    "10.77.0.": "10.97.0.",
    "fd00:77::": "fd97::",
    "swarm_address": "ansible_host",
    '"docker-ce=5:28.*", containerd.io': "containerd",
    "manager1": "node1",
    "worker1": "node2",
    "worker2": "node3",
    "registry.example.org": "localhost:5000",
    "nginx:": "localhost:5000/nginx:",
    "prom/node-exporter:v1.8.2": "meshwork-lab:9100",
    "postgres:17": "meshwork-lab:5432",
    "2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae": "'{{ archive.stdout[:64] }}'",
}
VARIABLES = {
    "range_of_this_host": "192.0.2.16/28",
    "vault_db_password": "tide-1",
    "vault_door_pin": "tide-2",
    "vault_registry_password": "tide-3",
    "vault_swarm_ca_key": "{{ lookup('file', 'ca/swarm.key') }}",
}
FILES = {
    "web.conf.j2": "host {{ inventory_hostname }}",
    "compose.yml": "services: {web: {image: 'localhost:5000/shop:${TAG}'}}",
    "compose.production.yml": "services: {web: {environment: {MESSAGE: shop}}}",
}
# A published port must answer, so each image listens on the target ports of its example.
ON_EACH_NODE = r"""set -e
build() { docker import --change "$2" /usr/share/meshlab/container.tar $1; }
for port in 80 5432 9100; do build meshwork-lab:$port "CMD [\"/serve\", \"$port\"]"; done
for image in nginx:1.27 nginx:1.28 shop:7; do docker tag meshwork-lab:80 localhost:5000/$image; done
build localhost:5000/shop:1.4 'CMD ["sh", "-c", "seq 8001 8005 | xargs -n 1 httpd -h /www -p; exec /serve 8000"]'
build localhost:5000/import:3 'ENTRYPOINT ["true"]'
mkdir -p /etc/ssl/private; echo key >/etc/ssl/private/shop.key
"""
FOR_SERVICES = """set -e
echo a | docker secret create database_password -
docker node update --label-add disk=ssd node1
docker rm --force db
docker run --detach --name postgres meshwork-lab:1
"""
PROMOTE = """docker node promote node2 node3
timeout 300 sh -c 'until [ $(docker node ls | grep -c Reachable) = 2 ]; do sleep 1; done'
"""
NEW_CA = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=swarm-ca"


def examples(module: str) -> list[Task]:
    text = importlib.import_module(f"ansible_collections.meshwork.swarm.plugins.modules.{module}").EXAMPLES
    for example, real in OF_LAB.items():
        text = text.replace(example, real)
    return list(yaml.safe_load(text))


def twice(tasks: list[Task]) -> Iterator[Task]:
    """Yield each example in check mode, then as it is, and then the comparison of both."""
    for task in tasks:
        if "shell" in task:
            yield task
            continue
        result = task.get("register", "applied")
        yield {**task, "check_mode": True, "register": "planned"}
        yield {**task, "register": result}
        yield {"name": task["name"], "assert": {"that": f"planned.changed == {result}.changed", "quiet": True}}


def story(folder: Path) -> list[tuple[str, list[Task]]]:
    """Return the examples with their hosts, in an order in which each finds what it needs."""
    deploy, removal = examples("stacks")
    (stack,) = deploy["meshwork.swarm.stacks"]["stacks"]
    stack["files"] = [str(folder / name) for name in stack["files"]]
    of_three_managers, of_one_manager = examples("backup")
    loss = {"shell": "sha256sum /root/swarm.tar.gz && docker swarm leave --force", "register": "archive"}
    return [
        ("node1", [*examples("host"), *examples("daemon_config"), *examples("gwbridge"), *examples("firewall")]),
        ("node1", [*examples("cluster"), of_one_manager, loss, *examples("restore")]),
        ("node2,node3", examples("membership")),
        ("node1", [*examples("ingress_network"), *examples("networks"), *examples("secrets"), *examples("configs")]),
        ("node1", [*examples("volumes"), *examples("containers"), {"shell": FOR_SERVICES}, *examples("attachments")]),
        ("node1", [*examples("nodes"), deploy, *examples("services"), *examples("cluster_info"), removal]),
        ("node1", [{"shell": PROMOTE}, of_three_managers]),
    ]


@pytest.fixture(scope="module")
def lab() -> Iterator[Machines]:
    """A lab of its own, since the examples change the hosts."""
    name = f"{LAB_NAME}-examples"
    run([str(LAB), "--name", name, "up", "--nodes", "3", "--nics", "2"], timeout=1200)
    yield Machines(name)
    run([str(LAB), "--name", name, "down"])


def test_the_story_has_each_example(tmp_path: Path) -> None:
    public = [path.stem for path in (CHECKOUT / "plugins" / "modules").glob("*.py") if not is_internal(path)]
    names = [task["name"] for _hosts, tasks in story(tmp_path) for task in tasks if "name" in task]
    assert sorted(names) == sorted(task["name"] for module in public for task in examples(module))


def test_the_examples_run(lab: Machines, tmp_path: Path) -> None:
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    authority = tmp_path / "ca"
    authority.mkdir()
    run([*NEW_CA.split(), "-keyout", str(authority / "swarm.key"), "-out", str(authority / "swarm.crt")])
    lab.everywhere(ON_EACH_NODE)
    # one run shows all examples that fail
    common = {"become": True, "ignore_errors": True, "gather_facts": False, "vars": VARIABLES}
    plays = [{**common, "hosts": hosts, "tasks": list(twice(tasks))} for hosts, tasks in story(tmp_path)]
    (tmp_path / "play.yml").write_text(yaml.safe_dump(plays))
    done = Ansible(lab.name).playbook(os.path.relpath(tmp_path / "play.yml", CHECKOUT / "playbooks"), "--diff", timeout=3600)
    assert not done.succeeded().shows("tide-")
    assert [(result.host, result.message) for result in done.failures] == []
    web = lab.inspect("service", "web")["Spec"]["TaskTemplate"]["ContainerSpec"]
    assert (web["Image"], web["Env"]) == ("localhost:5000/nginx:1.28", ["DEBUG=1"])
    # the last example has stopped the Engine of node1, so the swarm replaces its tasks
    eventually(lambda: len(lab.tasks("web")), lambda count: count == 5, 180, "five tasks of web run")
    assert lab.inspect("node", "node2")["Spec"]["Availability"] == "drain"
    assert "encrypted" in lab.inspect("network", "front")["Options"]
