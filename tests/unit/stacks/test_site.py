# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook site plans the stacks of the inventory together with everything else."""

from pathlib import Path
from typing import Any

import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.on_each_host import HostPlans, explained, requested_plans
from fakes.site import report, run_of

INVENTORY = {
    "swarm_networks": [{"name": "front"}, {"name": "old", "state": "absent"}],
    "swarm_secrets": [{"name": "tls", "content": "x"}],
    "swarm_registries": [{"server": "registry.example.org", "username": "deploy"}],
}


ADDRESSES = {"routes": [{"subnet": "192.168.1.0/24", "interface": "eth0"}], "addresses": [], "nameservers": [], "mtus": {}, "networks": []}


def request(folder: Path, service: dict[str, Any] | None) -> HostPlans:
    """The plans of the stack `shop` of an inventory, with one service."""
    file = folder / "compose.yml"
    file.write_text(yaml.safe_dump({"services": {"web": service}}))
    stacks = [{"name": "shop", "files": [str(file)], "prune": True}] if service else []
    manager = {**INVENTORY, "swarm_stacks": stacks, "live_manager_info": {**report(1, "manager"), "addresses": ADDRESSES}}
    return requested_plans(run_of({"m1": manager}, planning=True, check_mode=True, tags=["stacks"]))


def test_stacks_can_use_what_the_inventory_creates(tmp_path: Path) -> None:
    found = request(tmp_path, {"image": "web:1"})
    assert set(found.phases.values()) == {"stacks", "job_timers"}
    (services,) = (entry["options"] for entry in found.entries if entry["name"] == "stack_services")
    traits = {"front": {}, "shop_default": {"driver": "overlay", "internal": False, "attachable": False}}
    assert services["planned"] == {"networks": ["front", "shop_default"], "secrets": ["tls"], "configs": [], "_traits": traits}
    assert (services["registries"], services["wait_timeout"]) == (INVENTORY["swarm_registries"], 300)


def test_networks_of_stacks_are_compared_with_the_addresses_of_the_hosts(tmp_path: Path) -> None:
    options = {entry["name"]: entry["options"] for entry in request(tmp_path, {"image": "web:1"}).entries}
    assert options["stack_networks"]["used_subnets"] == [{"subnet": "192.168.1.0/24", "used_by": "route on eth0 of m1"}]
    assert "used_subnets" not in options["stack_services"]


def test_an_inventory_without_stacks_has_no_plans(tmp_path: Path) -> None:
    # the timer of a job that has left the swarm must still go
    assert [entry["name"] for entry in request(tmp_path, None).entries] == ["job_timers"]


def test_a_variable_that_is_not_set_is_named_if_the_file_is_not_valid(tmp_path: Path) -> None:
    mount, variable = request(tmp_path, {"image": "web:1", "volumes": ["${MEDIA}:/media"], "depends_on": ["db"]}).problems
    assert "services.web.volumes[0]: ':/media' is not valid." in mount
    assert "the variable MEDIA is not set" in variable


def test_problems_of_files_are_in_the_plan(tmp_path: Path) -> None:
    found = request(tmp_path, {"image": "web:1", "privileged": True, "container_name": "web"})
    assert [problem.partition(" does")[0] for problem in found.problems] == ["stack shop: services.web: Docker Swarm"]
    assert found.warnings == []
    plans = {"stack_services": {"problems": ["service shop_web: no image."], "warnings": []}}
    assert explained(run_of({"m1": {}}), found, plans)["stack_services"]["problems"] == ["service shop_web: no image."]
