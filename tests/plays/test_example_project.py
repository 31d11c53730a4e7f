# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""examples/own-project builds its swarm, and the playbooks of the collection see its variables."""

import shutil
from typing import Any

import pytest
import yaml

from plays.runner import CHECKOUT
from plays.scenarios import TREE, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
EXAMPLE = CHECKOUT / "examples" / "own-project"
VAULT = ("--vault-password-file", "example-vault-password")


def build_the_example(stage: Stage) -> dict[str, Any]:
    """The simulated hosts replace hosts.yml, so group_vars moves beside theirs."""
    with stage.hosts() as hosts:
        shutil.copytree(EXAMPLE / "roles", stage.project / "roles")
        shutil.copytree(EXAMPLE / "inventory/group_vars", stage.project / "group_vars")
        shutil.copy(EXAMPLE / "example-vault-password", stage.project)
        plays = yaml.safe_load((EXAMPLE / "site.yml").read_text())
        variables = {"cache_image": "memcached:1.6", "swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]}}
        arguments = (*VAULT, "--skip-tags", "firewall,host,engine")
        runs = {"first": stage.play(plays, variables, *arguments), "second": stage.play(plays, variables, *arguments)}
        runs["validate"] = stage.play("validate", variables, *VAULT)
        services = sorted(service["Spec"]["Name"] for service in hosts["node1"].engine.get("/services"))
        return {"runs": runs, "services": services, "motd": (stage.swarm.folder / "node2/etc/motd").read_text()}


def test_the_example_deploys_the_services_of_its_inventory_and_of_its_role() -> None:
    seen = play_scenario(TREE, build_the_example)
    for ended in seen["runs"].values():
        assert ended.returncode == 0 and "example-password" not in ended.output, ended.output
    assert seen["services"] == ["blog", "cache"]
    assert seen["motd"].startswith("Ansible manages this host")
    assert seen["runs"]["second"].output.count("changed=0") == 2, seen["runs"]["second"].output
    assert "1 service" in seen["runs"]["validate"].output
