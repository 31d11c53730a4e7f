# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The inventory with several swarms, as the manual prints it."""

import re

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.report import Report

from .validating import CHECKOUT, project


def example(chosen: str = "") -> Report:
    page = (CHECKOUT / "docs/start/environments.md").read_text()
    hosts = re.search(r"### Several swarms in one inventory.*?```yaml\n(.*?)```", page, re.DOTALL)[1]
    return project(files={"hosts.yml": hosts, "group_vars/all.yml": chosen})


@pytest.mark.parametrize(("group", "hosts"), [("production", 2), ("staging", 1)])
def test_each_group_is_a_swarm(group: str, hosts: int) -> None:
    report = example(f"swarm_group: {group}")
    assert (report.problems, report.counts["host"], report.counts["service"]) == ([], hosts, 1)


def test_a_run_without_the_group_does_not_merge_the_swarms() -> None:
    (problem,) = example().problems
    assert problem.endswith("choose one with -e swarm_group=GROUP.")
