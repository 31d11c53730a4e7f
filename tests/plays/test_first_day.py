# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages of the first day, with their own files and commands: for an inventory, and for a team's own playbook."""

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml

from plays.pages import follow
from plays.runner import CHECKOUT
from plays.scenarios import TREE, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
GET_STARTED, FIRST_RELEASE, ROLES, OWN_PLAYS = (
    (CHECKOUT / "docs" / name).read_text()
    for name in ("start/get-started.md", "start/first-release.md", "start/roles.md", "reference/own-plays.md")
)
PLAYBOOK = "ansible-playbook -i inventory.yml "
VAULT = ("--vault-password-file", ".vault-password")
"""The simulated hosts have their own ansible.cfg."""


class Step(NamedTuple):
    command: str
    output: str
    images: dict[str, str]
    """Those of the services afterwards, without their digests."""


def block(page: str, language: str, having: str = "") -> str:
    found: list[str] = re.findall(rf"^```{language}\n(.*?)^```", page, flags=re.MULTILINE | re.DOTALL)
    return next(text for text in found if having in text)


class User:
    """Has the files of get-started.md, with the simulated hosts in place of its own."""

    def __init__(self, stage: Stage) -> None:
        self.stage = stage
        self.variables = yaml.safe_load(block(GET_STARTED, "yaml"))["swarm"]["vars"]
        del self.variables["ansible_user"]
        (stage.project / "ansible.cfg").write_text(block(GET_STARTED, "ini"))

    def follows(self, page: str) -> list[Step]:
        """Return the runs of playbooks. No web server runs on the simulated hosts, so curl is left out."""
        steps = []
        for command in follow(page, self.stage.project):
            if command.startswith(PLAYBOOK):
                steps.append(self.plays(command.removeprefix(PLAYBOOK)))
            elif not command.startswith("curl "):
                environment = {"HOME": str(self.stage.project), "LANG": "C.UTF-8", "PATH": f"{Path(sys.executable).parent}:{os.defpath}"}
                subprocess.run(
                    ["sh", "-c", command], cwd=self.stage.project, env=environment, input="", capture_output=True, check=True, timeout=300
                )
        return steps

    def plays(self, command: str) -> Step:
        name, *arguments = shlex.split(command)
        is_own = name.endswith(".yml")
        playbook = yaml.safe_load((self.stage.project / name).read_text()) if is_own else name.removeprefix("meshwork.swarm.")
        vault = VAULT if (self.stage.project / VAULT[1]).exists() else ()
        ended = self.stage.play(playbook, self.variables, *arguments, *vault)
        assert ended.returncode == 0, f"{command}\n{ended.output}"
        return Step(command, ended.output, self.images())

    def images(self) -> dict[str, str]:
        if not self.stage.swarm.engines["node1"].get("/info")["Swarm"]["ControlAvailable"]:
            return {}
        specs: list[dict[str, Any]] = [service["Spec"] for service in self.stage.swarm.engines["node1"].get("/services")]
        return {spec["Name"]: spec["TaskTemplate"]["ContainerSpec"]["Image"].partition("@")[0] for spec in specs}


def release(stage: Stage, site: str) -> list[Step]:
    """Follow first-release.md with this playbook in place of ours. At the end, revert the tag, as the page says."""
    with stage.hosts():
        user = User(stage)
        stage.write("site.yml", yaml.safe_load(block(ROLES, "yaml")))
        steps = [user.plays(site), *user.follows(FIRST_RELEASE.replace("meshwork.swarm.site", site))]
        (stage.project / "group_vars/swarm/shop.yml").write_text(block(FIRST_RELEASE, "yaml", "shop.yml"))
        return [*steps, user.plays(site)]


def with_an_inventory(stage: Stage) -> list[Step]:
    return release(stage, "meshwork.swarm.site")


def with_a_playbook(stage: Stage) -> list[Step]:
    return release(stage, "site.yml")


@pytest.mark.parametrize("scenario", [with_an_inventory, with_a_playbook])
def test_a_stack_with_a_secret_is_released_and_rolled_back(scenario: Callable[[Stage], list[Step]]) -> None:
    steps = play_scenario(TREE, scenario)
    _built, _validated, _planned, deployed, released, _status, rolled_back, reverted = steps
    (token,) = yaml.safe_load(block(FIRST_RELEASE, "yaml", "vault.yml")).values()

    assert [step.images["shop_app"] for step in (deployed, released, rolled_back)] == ["nginx:1.27", "nginx:1.28", "nginx:1.27"]
    assert "api_token" in deployed.output and "198.51.100.0/24" in deployed.output
    assert "Nothing to do" in reverted.output, reverted.output
    assert [step.command for step in steps if token in step.output] == []
    warned = [step.command for step in steps if re.search(r"^(\[WARNING\]|Warnings)", step.output, re.MULTILINE)]
    assert warned == [rolled_back.command]


def with_an_application_role(stage: Stage) -> list[list[str]]:
    """Return the services after the play of roles.md, with the role wiki, and after the play with swarm_exclusive."""
    with stage.hosts():
        user = User(stage)
        *_planned, built = user.follows(ROLES)
        stage.write("roles/wiki/files/search.yml", {"services": {"index": {"image": "nginx:1.27"}}})
        (play,) = yaml.safe_load(block(ROLES, "yaml"))
        stage.write("site.yml", [{**play, "roles": [*play["roles"], "wiki"]}])
        with_role = user.plays("site.yml")
        stage.write("site.yml", yaml.safe_load(block(OWN_PLAYS, "yaml", "swarm_exclusive")))
        user.variables["swarm_services"] = []
        return [sorted(step.images) for step in (built, with_role, user.plays("site.yml"))]


def test_an_application_role_deploys_beside_the_inventory_and_prune_keeps_its_services() -> None:
    assert play_scenario(TREE, with_an_application_role) == [["web"], ["search_index", "web", "wiki"], ["search_index", "wiki"]]


def test_the_first_day_takes_at_most_4000_words() -> None:
    """That is the path for a team's own playbook. The path for an inventory ends one page earlier."""
    pages = ((CHECKOUT / "README.md").read_text(), GET_STARTED, FIRST_RELEASE, ROLES)
    assert sum(len(page.split()) for page in pages) <= 4000
