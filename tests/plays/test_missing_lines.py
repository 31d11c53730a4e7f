# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What looks like a deleted line, and is none: a skipped file, the variables of another playbook, and the inventory of `adopt`."""

import json
from typing import Any

from fakes import containers

from plays.hosts import Swarm
from plays.scenarios import TREE, Stage, play_scenario
from plays.test_harmless_plays import play, pytestmark, role  # noqa: F401
from plays.workload_engine import WorkloadEngine

SWARM = {"swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]}}
HOST = {"swarm_labels": {"disk": "ssd"}, "engine_daemon": {"insecure-registries": ["registry.lan:5000"]}}
KEPT = ("ssd", ["registry.lan:5000"])
QUICK = ("--skip-tags", "engine,host,firewall")
WEB = {"name": "web", "image": "web:1", "env": "{{ web_env | default(omit) }}"}


def host_settings(stage: Stage) -> tuple[Any, Any]:
    (node,) = stage.swarm.engines["node1"].managed().nodes.values()
    settings = json.loads((stage.swarm.folder / "node1/etc/docker/daemon.json").read_text())
    return node["Spec"]["Labels"].get("disk"), settings.get("insecure-registries")


def lose_a_linked_file(stage: Stage) -> dict[str, Any]:
    Swarm.engine_type = WorkloadEngine
    variables = {**SWARM, "swarm_services": [WEB], "swarm_labels": {}, "engine_daemon": {}}
    with stage.hosts(workers=()):
        stage.write("private/node1.yml", {**HOST, "web_env": {"REQUIRE_LOGIN": "1"}})
        (stage.project / "host_vars").mkdir()
        (stage.project / "host_vars/node1.yml").symlink_to("../private/node1.yml")
        stage.prepare("site", variables)
        # as in a clone without its submodule
        (stage.project / "private/node1.yml").unlink()
        seen: dict[str, Any] = {"site": stage.play("site", variables), "hosts": stage.play("site", variables, "--tags", "engine,nodes")}
        seen["roles"] = stage.play(play(role("nodes")), variables)
        (web,) = stage.swarm.engines["node1"].get("/services")
        return {**seen, "kept": host_settings(stage), "env": web["Spec"]["TaskTemplate"]["ContainerSpec"].get("Env")}


def test_a_skipped_file_removes_no_label_no_key_and_no_setting() -> None:
    seen = play_scenario(TREE, lose_a_linked_file)
    assert (seen["kept"], seen["env"]) == (KEPT, ["REQUIRE_LOGIN=1"])
    for name, text in {
        "site": "would remove settings of this service: env",
        "hosts": "keeps daemon.json key insecure-registries on node1, label disk on node1",
        "roles": "keeps label disk on node1",
    }.items():
        assert seen[name].returncode and text in " ".join(seen[name].output.split()), seen[name].output[-2500:]


def lose_the_lines_of_networks(stage: Stage) -> dict[str, Any]:
    Swarm.engine_type = WorkloadEngine
    networks = [{"name": name, "attachable": True} for name in ("front", "back")]
    variables = {
        **SWARM,
        "swarm_networks": networks,
        "swarm_attachments": "{{ [{'container': 'agent', 'network': 'front'}] + more | default([]) }}",
        "attachments_exclusive": True,
        "swarm_stacks": [{"name": "shop", "files": ["compose.yml"], "prune": True, "keep_previous": False}],
    }
    with stage.hosts(workers=()):
        containers.add(stage.swarm.engines["node1"], "agent")
        stage.write("compose.yml", {"services": {"web": {"image": "shop:1", "networks": ["old"]}}, "networks": {"old": {}}})
        stage.write("private/node1.yml", {"more": [{"container": "agent", "network": "back"}]})
        (stage.project / "host_vars").mkdir()
        (stage.project / "host_vars/node1.yml").symlink_to("../private/node1.yml")
        stage.prepare("site", variables, *QUICK)
        stage.write("compose.yml", {"services": {"web": {"image": "shop:1"}}})
        stage.prepare("stack", variables, "-e", json.dumps({"stack": "shop", "stack_options": {"prune": False, "prune_settings": True}}))
        (stage.project / "private/node1.yml").unlink()
        return {"site": stage.play("site", variables, *QUICK), "stack": stage.play("stack", variables, "-e", "stack=shop")}


def test_a_skipped_file_fails_the_run_that_keeps_an_attachment_or_the_network_of_a_stack() -> None:
    seen = play_scenario(TREE, lose_the_lines_of_networks)
    for name, item in (("site", "agent on back"), ("site", "network shop_old"), ("stack", "network shop_old")):
        assert seen[name].returncode and f"{item}: it has no line" in " ".join(seen[name].output.split()), seen[name].output[-2500:]


def use_other_folders(stage: Stage) -> dict[str, Any]:
    Swarm.engine_type = WorkloadEngine
    stacks = {"swarm_stacks": [{"name": "shop", "files": ["compose.yml"]}]}
    variables = {**SWARM, "swarm_labels": {}, "engine_daemon": {}}
    with stage.hosts(workers=()):
        stage.write("compose.yml", {"services": {"web": {"image": "shop:1"}}})
        stage.prepare("site", {**variables, **stacks}, "--skip-tags", "firewall,host")
        # the name of a folder starts at the top of its project
        (stage.project / ".git").mkdir()
        stage.write("plays/group_vars/swarm.yml", HOST)
        stage.write("plays/hosts.yml", play(role("engine"), role("nodes")))
        stage.write("other/hosts.yml", play(role("engine"), role("nodes")))
        stage.prepare([{"import_playbook": "plays/hosts.yml"}], variables)
        seen: dict[str, Any] = {"site": stage.play("site", variables, "--tags", "engine,nodes")}
        seen["roles"] = stage.play([{"import_playbook": "other/hosts.yml"}], variables)
        seen["kept"] = host_settings(stage)
        stage.write("plays/group_vars/swarm.yml", {"swarm_labels": {}})
        stage.prepare([{"import_playbook": "plays/hosts.yml"}], {**variables, "engine_restart": "never"})
        seen["deleted"] = host_settings(stage)
        # the inventory is in infra with its Compose file, and the current directory is that of another project
        stage.write("infra/compose.yml", {"services": {"web": {"image": "shop:1"}}})
        stage.write("infra/stacks.yml", {"swarm": {"vars": stacks}})
        stage.write("compose.yml", {"services": {"web": {"image": "blog:1"}}})
        stack = stage.play("stack", SWARM, "-i", "infra/stacks.yml", "-e", "stack=shop")
        return {**seen, "stack": stack}


def test_a_run_keeps_the_keys_of_another_playbook_and_stops_for_the_files_of_another_project() -> None:
    seen = play_scenario(TREE, use_other_folders)
    assert (seen["kept"], seen["deleted"]) == (KEPT, (None, None))
    for name in ("site", "roles"):
        for kept in ("label disk", "daemon.json key insecure-registries"):
            text = f"The run keeps {kept} on node1. The group_vars or host_vars in the folder `plays`"
            assert seen[name].returncode == 0 and text in " ".join(seen[name].output.split()), seen[name].output[-2500:]
    assert "inventory lacks label disk on node1; daemon.json key insecure-registries on node1" in seen["site"].output
    assert seen["stack"].returncode and "beside the inventory" in " ".join(seen["stack"].output.split()), seen["stack"].output[-2500:]


def adopt_a_managed_swarm(stage: Stage) -> dict[str, Any]:
    Swarm.engine_type = WorkloadEngine
    services = [{"name": "mailer", "image": "mailer:1"}]
    managed = {**SWARM, **HOST, "swarm_services": services, "host_sysctls": {"net.ipv4.ip_forward": 1}, "host_prune_days": 7}
    with stage.hosts(workers=()):
        stage.prepare("site", managed)
        stage.prepare("adopt", {}, "-e", "adopt_path=adopted adopt_encrypt=false")
        seen: dict[str, Any] = {"adopted": stage.play("site", {}, "-i", "adopted", "--check")}
        # another inventory, in which the service has a new name
        renamed = {**SWARM, "swarm_services": [{"name": "mail", "image": "mailer:2"}]}
        seen["other"] = stage.play("site", renamed, "--skip-tags", "host")
        return {**seen, "kept": host_settings(stage)}


def test_adopt_changes_nothing_and_another_inventory_names_what_it_leaves() -> None:
    seen = play_scenario(TREE, adopt_a_managed_swarm)
    assert "Nothing to do: 1 host and the swarm are as defined" in seen["adopted"].output, seen["adopted"].output[-2500:]
    assert (seen["other"].returncode, seen["kept"]) == (0, KEPT), seen["other"].output[-2500:]
    (result,) = (line for line in seen["other"].output.splitlines() if line.startswith("Result:"))
    assert result.endswith("The inventory lacks service mailer; label disk on node1; daemon.json key insecure-registries on node1.")
