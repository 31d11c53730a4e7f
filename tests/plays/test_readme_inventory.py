# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A correct inventory prints no warning."""

import re

import yaml

from plays.runner import CHECKOUT
from plays.scenarios import TREE, Ended, Stage, play_scenario
from plays.test_harmless_plays import pytestmark  # noqa: F401


def build_and_repeat(stage: Stage) -> list[Ended]:
    example = re.findall(r"```yaml\n(.*?)```", (CHECKOUT / "README.md").read_text(), re.DOTALL)[0]
    variables = yaml.safe_load(example)["swarm"]["vars"]
    with stage.hosts():
        return [stage.play("site", variables, *arguments) for arguments in (["--check"], [], [])]


def test_the_inventory_of_the_readme_prints_no_warning() -> None:
    runs = play_scenario(TREE, build_and_repeat)

    for ended in runs:
        assert ended.returncode == 0, ended.output
        assert not re.search(r"^(\[WARNING\]|Warnings)", ended.output, re.MULTILINE), ended.output
    assert "as defined in the inventory" in runs[-1].output


def build_with_the_role(stage: Stage) -> list[Ended]:
    examples = re.findall(r"```yaml\n(.*?)```", (CHECKOUT / "README.md").read_text(), re.DOTALL)
    (plays,) = [yaml.safe_load(example) for example in examples if "meshwork.swarm.site" in example]
    variables = {"swarm_stacks": [{"name": "shop", "files": ["compose.yml"]}]}
    with stage.hosts():
        stage.write("compose.yml", {"services": {"web": {"image": "nginx:1.27", "environment": {"OLD": "1"}}}})
        built = stage.play(plays, variables)
        stage.write("compose.yml", {"services": {"web": {"image": "nginx:1.27"}}})
        return [built, stage.play(plays, variables), stage.play("site", {**variables, **plays[0]["vars"]})]


def test_the_role_of_the_readme_leaves_nothing_to_the_playbook() -> None:
    built, changed, repeated = play_scenario(TREE, build_with_the_role)

    for ended in (built, changed, repeated):
        assert ended.returncode == 0, ended.output
        assert not re.search(r"^(\[WARNING\]|Warnings)", ended.output, re.MULTILINE), ended.output
    assert "create overlay network back" in built.output and "OLD removed" in changed.output
    assert "as defined in the inventory" in repeated.output
