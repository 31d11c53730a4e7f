# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A macvlan network in use is corrected and removed, and one address follows its task. The controller asks the tasks over br1."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

GATEWAY, WRONG_GATEWAY, FIXED = "10.97.1.1", "10.97.1.254", "10.97.1.53"
LAN = {"name": "lan", "driver": "macvlan", "config_from": "lan-config", "attachable": True}
SERVER = {"image": "meshwork-lab:1", "networks": ["lan"], "endpoint_mode": "dnsrr", "team": "lan", "env": {"DRAIN": "0"}}
SENSORS = {"name": "sensors", "mode": "global", **SERVER}
DNS = {"name": "dns", "replicas": 1, **SERVER}
NETWORKS = ("lan", "house", "lan-config", "house-config")
SERVICES = ("sensors", "dns", "crashing", "home_sensors", "home_lodger")


def config(first: int = 64, **options: Any) -> dict[str, Any]:
    """Each node has 16 addresses, node1 from `first` on."""
    ip_range = f"10.97.1.{{{{ {first - 16} + inventory_hostname[-1] | int * 16 }}}}/28"
    pool = {"subnet": "10.97.1.0/24", "gateway": GATEWAY, "ip_range": ip_range}
    return {"name": "lan-config", "config_only": True, **pool, "driver_opts": {"parent": "eth1"}, **options}


def absent(*names: str) -> list[dict[str, Any]]:
    return [{"name": name, "state": "absent"} for name in names]


def variables(local: list[Any], networks: list[Any], services: list[Any], **more: Any) -> list[str]:
    return ["-e", json.dumps({"swarm_local_networks": local, "swarm_networks": networks, "swarm_services": services, **more})]


def site(ansible: Ansible, *lists: list[Any], tags: str = "networks,services", **more: Any) -> Run:
    return ansible.playbook("site.yml", "--tags", tags, *variables(*lists, **more))


def roles(ansible: Ansible, folder: Path, *lists: list[Any], **more: Any) -> Run:
    play = {
        "hosts": "swarm",
        "become": True,
        "gather_facts": False,
        "vars": {"swarm_prune_follows": True},
        "roles": ["meshwork.swarm.networks", "meshwork.swarm.services", "meshwork.swarm.prune"],
    }
    (folder / "play.yml").write_text(json.dumps([play]))
    # the path is relative to the folder of the playbooks
    return ansible.playbook("../" * 16 + str(folder / "play.yml"), *variables(*lists, **more))


def answering(cluster: Machines, service: str) -> dict[str, tuple[str, str]]:
    """The address and the gateway of the task on each node, if it answers curl with the ID of its container."""
    found = {}
    for node in cluster.nodes:
        for container in cluster.containers(service, node):
            words = cluster.shell(node, f"docker exec {container} ip -4 route", check=False).split()
            if "src" in words and "via" in words:
                address = words[words.index("src") + 1]
                if (cluster.curl(f"http://{address}:8080/") or "").startswith(container[:12]):
                    found[node] = (address, words[words.index("via") + 1])
    return found


def assert_ranges(cluster: Machines, first: int, gateway: str, service: str = "sensors") -> None:
    found = eventually(lambda: answering(cluster, service), lambda seen: len(seen) == len(cluster.nodes), 60, "all tasks answer")
    for number, node in enumerate(cluster.nodes):
        address, via = found[node]
        assert (int(address.rpartition(".")[2]) - first) // 16 == number, found
        assert via == gateway, found


def left(cluster: Machines) -> set[str]:
    """Our networks, services and containers that any node still has."""
    listed = cluster.everywhere("docker network ls --format '{{.Name}}'; docker ps -a --format '{{.Names}}'")
    services = cluster.shell(cluster.manager, "docker service ls --format '{{.Name}}'")
    return {*NETWORKS, *SERVICES, "probe"} & set(" ".join([services, *listed.values()]).split())


@pytest.fixture(autouse=True)
def tidy(cluster: Machines) -> Iterator[None]:
    yield
    cluster.shell(cluster.manager, f"docker service rm {' '.join(SERVICES)}", check=False)

    def remove() -> set[str]:
        cluster.everywhere(f"docker rm -f probe; docker network rm {' '.join(NETWORKS)}", check=False)
        return left(cluster)

    eventually(remove, lambda names: not names, 90, "the objects of the test are gone")


def test_site_corrects_and_removes_a_network_in_use(cluster: Machines, ansible: Ansible) -> None:
    site(ansible, [config(gateway=WRONG_GATEWAY)], [LAN], [SENSORS]).succeeded()
    assert_ranges(cluster, 64, WRONG_GATEWAY)

    # its failed tasks keep the network on their nodes
    crash = "--name crashing --network lan --endpoint-mode dnsrr --restart-max-attempts 2 --restart-delay 1s --entrypoint false"
    cluster.shell(cluster.manager, f"docker service create --detach --no-resolve-image {crash} meshwork-lab:1")
    history = "docker service ps crashing --format '{{.CurrentState}}'"
    eventually(lambda: cluster.shell(cluster.manager, history), lambda seen: seen.count("Failed") > 1, 60, "two tasks have failed")
    corrected = [config(128, replace="rolling")], [LAN], [SENSORS]
    site(ansible, *corrected, tags="networks").succeeded()
    assert_ranges(cluster, 128, GATEWAY)

    probe = {"name": "probe", "image": "meshwork-lab:1", "networks": ["lan"]}
    on_node3 = "{{ [probe] if inventory_hostname == 'node3' else [] }}"
    again = site(ansible, *corrected, tags="networks,services,containers", swarm_containers=on_node3, probe=probe).succeeded()
    assert again.planned("networks") == [] and "probe" in left(cluster)
    gone = absent("lan-config"), absent("lan"), absent("sensors", "crashing")
    site(ansible, *gone, tags="networks,services,containers", swarm_containers=absent("probe")).succeeded()
    assert left(cluster) == set()


def test_the_roles_correct_and_remove_a_network_in_use(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    roles(ansible, tmp_path, [config(gateway=WRONG_GATEWAY)], [LAN], [SENSORS]).succeeded()
    roles(ansible, tmp_path, [config(128, replace="rolling")], [LAN], [SENSORS]).succeeded()
    assert_ranges(cluster, 128, GATEWAY)
    roles(ansible, tmp_path, absent("lan-config"), absent("lan"), absent("sensors")).succeeded()
    assert left(cluster) == set()


def test_one_address_follows_its_task_until_exclusive_removes_it(cluster: Machines, ansible: Ansible) -> None:
    local = [config(ip_range=f"{FIXED}/32")]
    for node in cluster.workers:
        done = site(ansible, local, [LAN], [{**DNS, "placement": {"constraints": [f"node.hostname == {node}"]}}]).succeeded()
        assert done.shows("both have the address until that node returns")
        expected = {node: (FIXED, GATEWAY)}
        eventually(lambda: answering(cluster, "dns"), expected.__eq__, 90, f"the task on {node} answers at {FIXED}")

    listed = cluster.shell(cluster.manager, "docker network ls --filter driver=overlay --format '{{.Name}}'")
    others = [{"name": name} for name in listed.split() if name != "ingress"]
    kept = {"name": "sensors", "image": "meshwork-lab:1", "team": "lan", "replicas": 0}
    exclusive = {"networks_exclusive": True, "services_exclusive": True, "services_exclusive_team": "lan"}
    site(ansible, absent("lan-config"), others, [kept], **exclusive).succeeded()
    assert left(cluster) == {"sensors"}


def test_a_stack_on_ipvlan_and_on_a_bridge_is_corrected_and_removed(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    """Each service has one network, so that its default route shows the gateway."""

    def service(network: str) -> dict[str, Any]:
        return {"image": SERVER["image"], "networks": [network], "deploy": {"mode": "global", "endpoint_mode": "dnsrr"}}

    def configs(first: int, gateway: str) -> list[dict[str, Any]]:
        of_bridge = {"name": "house-config", "config_only": True, "subnet": "10.99.7.0/24", "gateway": gateway, "replace": "rolling"}
        return [config(first, replace="rolling"), of_bridge]

    compose = {
        "services": {"sensors": service("lan"), "lodger": service("house")},
        "networks": {"lan": {"external": True}, "house": {"external": True}},
    }
    (tmp_path / "compose.yml").write_text(json.dumps(compose))
    networks = [{**LAN, "driver": "ipvlan"}, {"name": "house", "driver": "bridge", "config_from": "house-config"}]
    stacks = [{"name": "home", "files": [str(tmp_path / "compose.yml")]}]
    site(ansible, configs(64, "10.99.7.1"), networks, [], tags="networks,stacks", swarm_stacks=stacks).succeeded()
    site(ansible, configs(128, "10.99.7.254"), networks, [], tags="networks,stacks", swarm_stacks=stacks).succeeded()
    assert_ranges(cluster, 128, GATEWAY, "home_sensors")
    for node in cluster.nodes:
        (container,) = cluster.containers("home_lodger", node)
        assert "default via 10.99.7.254 " in cluster.shell(node, f"docker exec {container} ip -4 route")
    gone = absent("lan-config", "house-config"), absent("lan", "house"), []
    site(ansible, *gone, tags="networks,stacks", swarm_stacks=absent("home")).succeeded()
    assert left(cluster) == set()
