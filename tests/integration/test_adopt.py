# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A swarm that the docker CLI alone has made gets an inventory, with which `site` changes nothing in it. The tests run in their order."""

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories.machines import CHECKOUT, LAB, Machines, eventually, run
from stories.playing import Ansible, Run

FILES = Path(__file__).parent / "adopt"
ON_NODE = "/root/story-adopt"
UNIT = "meshwork-swarm-containers.service"
STACKS = ("shop", "monitor", "tools")
OF_HOSTS = {"engine", "host", "firewall"}
"""The roles that configure the hosts. All others change the swarm, or containers."""


class Adopted:
    """The folder of the inventory, and the playbooks on it."""

    def __init__(self, machines: Machines, ansible: Ansible, folder: Path) -> None:
        self._ansible = ansible
        self.folder = folder / "inventory"
        self.lab = json.loads(run([str(LAB), "--name", machines.name, "status", "--json"]).stdout)
        self.password = folder / "password"
        self.password.write_text("story")

    def _play(self, name: str, inventory: str, *arguments: str) -> Run:
        command = ["ansible-playbook", "-i", inventory, f"playbooks/{name}.yml", "--vault-password-file", str(self.password), *arguments]
        return self._ansible._run(command, {}, "", 400).succeeded()

    def adopt(self) -> Run:
        ssh = f"-F {self.lab['ssh_config']} -o ControlPath={self.lab['folder']}/ansible-%h"
        variables = {"adopt_path": str(self.folder), "ansible_user": "root", "ansible_ssh_common_args": ssh}
        return self._play("adopt", "node1,", "-vvvv", "-e", json.dumps(variables))

    def site(self, *arguments: str) -> Run:
        return self._play("site", str(self.folder), *arguments)


@pytest.fixture(scope="module")
def swarm(bare: None, machines: Machines) -> Iterator[Machines]:
    """Two managers and a worker, with all that adopt/create.sh creates."""
    # another story can have left the unit, which `site` would remove
    machines.everywhere(f"systemctl disable --now {UNIT}; rm -f /etc/systemd/system/{UNIT}", check=False)
    address = machines.addresses["node1"]
    machines.shell("node1", f"docker swarm init --advertise-addr {address} --default-addr-pool 10.30.0.0/16")
    for node, role in (("node2", "manager"), ("node3", "worker")):
        token = machines.shell("node1", f"docker swarm join-token -q {role}").strip()
        machines.shell(node, f"docker swarm join --advertise-addr {machines.addresses[node]} --token {token} {address}:2377")
    machines.send("node1", FILES, ON_NODE)
    machines.shell("node1", f"cd {ON_NODE} && bash create.sh", timeout=300)
    listed = "docker service ls --format '{{.Name}} {{.Replicas}}'"
    eventually(lambda: machines.shell("node1", listed), all_run, 180, "all services run")
    yield machines
    machines.everywhere("docker rm -f standalone; docker network rm house", check=False)
    machines.leave()
    machines.everywhere("docker volume rm -f data more archive shop_data", check=False)


@pytest.fixture(scope="module")
def adopted(swarm: Machines, ansible: Ansible, tmp_path_factory: pytest.TempPathFactory) -> Adopted:
    return Adopted(swarm, ansible, tmp_path_factory.mktemp("adopt"))


def all_run(listed: str) -> bool:
    """Whether the last two numbers in each line are the same: the tasks of a service, or the completions of a job."""
    return all(len(set(re.findall(r"(\d+)/(\d+)", line)[-1])) == 1 for line in listed.splitlines())


def tasks(machines: Machines) -> set[str]:
    """All tasks with their state, and the standalone container with the time of its start."""
    shown = "docker service ps --no-trunc --format '{{.Name}} {{.ID}} {{.DesiredState}}' $(docker service ls -q)"
    return set(machines.shell("node1", shown + "; docker inspect --format '{{.Id}} {{.State.StartedAt}}' standalone").splitlines())


def changes(played: Run) -> list[str]:
    """The changes of the swarm. The record of the takeover changes no object."""
    return [each["description"] for each in played.plan["changes"] if each["role"] not in OF_HOSTS and each["action"] != "record"]


def test_the_services_use_every_option_of_the_docker_cli(swarm: Machines) -> None:
    options = re.findall(r"^ +(?:-\w, )?(--[a-z-]+)", swarm.shell("node1", "docker service create --help"), re.MULTILINE)
    assert len(options) > 60
    assert set(options) - set(re.findall(r"--[a-z-]+", (FILES / "create.sh").read_text())) == set()


def test_adopt_needs_one_manager_and_changes_nothing(swarm: Machines, adopted: Adopted, figures: list[str]) -> None:
    before = swarm.swarm_objects()
    played = adopted.adopt()
    figures.append(f"adopt, with 16 services: {played.seconds:.0f} s")
    assert swarm.swarm_objects() == before
    vault = adopted.folder / "group_vars/swarm/vault.yml"
    assert vault.stat().st_mode & 0o777 == 0o600
    assert vault.read_text().startswith("$ANSIBLE_VAULT;")
    written = b"".join(path.read_bytes() for path in adopted.folder.rglob("*") if path.is_file())
    assert b"s3cret" not in written and "s3cret" not in played.output
    assert played.shows("node2, node3: a manager does not know their containers")


def test_site_replaces_no_task(swarm: Machines, adopted: Adopted) -> None:
    before = swarm.swarm_objects(), tasks(swarm)
    assert changes(adopted.site()) == []
    assert (swarm.swarm_objects(), tasks(swarm)) == before
    assert all(swarm.curl(f"http://{address}:8080") for address in swarm.addresses.values())


def test_the_plan_has_exactly_the_change_by_hand(swarm: Machines, adopted: Adopted) -> None:
    before = swarm.inspect("service", "texts")["Spec"], tasks(swarm)
    swarm.shell("node1", "docker service update --detach --label-rm jinja --label-rm node --label-add version=1.1 --label-rm enabled texts")
    (change,) = adopted.site().plan["changes"]
    assert change["description"] == "update service texts: labels (enabled added, jinja added, node added, version from '1.1' to '1.10')"
    before[0]["Labels"]["io.meshwork.swarm.defined-by"] = "inventory"
    assert (swarm.inspect("service", "texts")["Spec"], tasks(swarm)) == before


def test_the_docker_cli_deploys_the_compose_files_without_a_new_task(swarm: Machines, adopted: Adopted) -> None:
    before = tasks(swarm)
    swarm.send("node1", adopted.folder / "group_vars/swarm/stacks.d", f"{ON_NODE}/adopted")
    variables = (
        "SHOP_WEB_MESSAGE='s3cret-of-shop $5 {{.Task.Slot}}' SHOP_WEB_DEBUG=no SHOP_DB_MESSAGE=s3cret-of-shop-db TOOLS_LOCAL_PORT=8099"
    )
    for stack in STACKS:
        swarm.shell(
            "node1", f"{variables} docker stack deploy --detach=true --resolve-image never -c {ON_NODE}/adopted/{stack}.yml {stack}"
        )
    assert tasks(swarm) == before


def test_the_inventory_plugin_lists_the_nodes_over_ssh(swarm: Machines, adopted: Adopted, tmp_path: Path) -> None:
    source = tmp_path / "swarm.yml"
    options = {"managers": ["ssh://admin@node2", "ssh://admin@node1"], "become": True, "ssh_args": f"-F {adopted.lab['ssh_config']}"}
    source.write_text(json.dumps({"plugin": "meshwork.swarm.nodes", "keyed_groups": [{"key": "swarm_node.labels.zone"}], **options}))

    program = str(Path(sys.executable).with_name("ansible-inventory"))
    done = run(["env", f"ANSIBLE_CONFIG={CHECKOUT / 'ansible.cfg'}", program, "-i", str(source), "--list"])
    groups, warnings = json.loads(done.stdout, object_hook=lambda each: each.get("__ansible_unsafe", each)), done.stderr
    assert [groups[name]["hosts"] for name in ("swarm_managers", "swarm_workers", "_b")] == [["node1", "node2"], ["node3"], ["node2"]]
    shown = swarm.shell("node1", "docker node ls --format '{{.Hostname}} {{.EngineVersion}} {{.ManagerStatus}}' | grep Leader").split()
    leader = groups["_meta"]["hostvars"][shown[0]]
    assert (groups["swarm_leader"]["hosts"], leader["swarm_node"]["engine_version"], warnings) == ([shown[0]], shown[1], "")
    assert groups["_meta"]["hostvars"]["node1"]["swarm_node"]["labels"] == swarm.inspect("node", "node1")["Spec"]["Labels"]
