# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hand-written playbooks often keep their first manager in a group of its own."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.groups import find_groups

GROUPS = {"all": ["a", "b"], "first": ["a"], "others": ["b"], "managers": ["a", "b"]}


@pytest.mark.parametrize("value", ["first:others", "first,others", "['first', 'others']"])
def test_the_advice_leads_to_a_parent_group(value):
    (problem,) = find_groups(GROUPS, lambda name: value if name == "swarm_managers_group" else "").problems
    assert "[managers:children]" in problem
    assert find_groups(GROUPS, lambda name: "managers" if name == "swarm_managers_group" else "").managers == ("a", "b")
