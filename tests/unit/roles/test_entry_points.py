# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only what the manual teaches is public, and each variable of a version 1.x leads to one of today."""

import re
from pathlib import Path

import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.names import FORMER
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.site import known_variables

ROLES = Path(__file__).resolve().parents[3] / "roles"


def test_the_specs_have_main_and_the_entry_points_that_the_page_of_their_role_teaches() -> None:
    for spec in ROLES.glob("*/meta/argument_specs.yml"):
        taught = re.findall(r"tasks_from: (\w+)", (spec.parents[1] / "README.md").read_text())
        assert set(yaml.safe_load(spec.read_text())["argument_specs"]) == {"main", *taught}, spec


def test_each_former_variable_is_gone_and_names_a_known_one() -> None:
    assert known_variables().isdisjoint(FORMER)
    assert known_variables() >= set(FORMER.values())
