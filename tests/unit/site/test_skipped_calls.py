# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Only a block with `rescue` that can skip a call keeps the role prune from its work."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.skipped_calls import ROLES, leads_to_prune, rescued_calls

OURS = {"ansible.builtin.include_role": {"name": "meshwork.swarm.services"}}
OTHER = {"slurp": {"src": "/etc/optional.conf"}}
FILES = {
    "/p/optional.yml": [OTHER, {"include_tasks": "optional.yml", "when": "again"}],
    "/p/deploy.yml": [{"block": [OURS]}],
    "/p/roles/ntp/tasks/main.yml": [OTHER],
    "/p/roles/shop/tasks/main.yml": [{"import_tasks": "../../../deploy.yml"}],
    "/p/roles/blog/tasks/main.yml": [OTHER],
    "/p/roles/blog/meta/main.yml": {"dependencies": ["shop"]},
}


@pytest.mark.parametrize(
    ("task", "can_skip"),
    [
        (OTHER, False),
        ({"include_tasks": "optional.yml"}, False),
        ({"import_role": {"name": "ntp"}}, False),
        (OURS, True),
        ({"meshwork.swarm.services": {"services": []}}, True),
        ({"include_tasks": {"file": "deploy.yml"}}, True),
        ({"include_tasks": "{{ team }}.yml"}, True),
        ({"include_role": {"name": "shop"}}, True),
        ({"include_role": {"name": "blog"}}, True),
        ({"include_role": {"name": "ntp", "tasks_from": "unread"}}, True),
    ],
)
def test_which_block_can_skip_a_call(task, can_skip):
    play = {"hosts": "swarm", "tasks": [{"block": [OTHER, task], "rescue": [OTHER]}, OURS]}
    assert rescued_calls({**FILES, "/p/site.yml": [play]}) == ("/p/site.yml" if can_skip else "")


@pytest.mark.parametrize("section", ["rescue", "always"])
@pytest.mark.parametrize(
    ("task", "can_skip"),
    [
        ({"meta": "end_host"}, True),
        ({"ansible.builtin.meta": "end_play"}, True),
        ({"block": [{"meta": "end_role"}]}, True),
        ({"import_tasks": "give_up.yml"}, True),
        ({"include_tasks": "optional.yml"}, False),
        ({"include_tasks": "{{ team }}.yml"}, True),
        ({"meta": "flush_handlers"}, False),
    ],
)
def test_a_rescue_that_ends_the_work_skips_the_calls_after_its_block(section, task, can_skip):
    play = {"hosts": "swarm", "tasks": [{"block": [OTHER], "rescue": [OTHER], section: [task]}, OURS]}
    files = {**FILES, "/p/give_up.yml": [{"meta": "end_play"}], "/p/site.yml": [play]}
    assert rescued_calls(files) == ("/p/site.yml" if can_skip else "")


@pytest.mark.parametrize(
    ("task", "can_follow"),
    [
        (OTHER, False),
        (OURS, False),
        ({"import_role": {"name": "ntp"}}, False),
        ({"include_role": {"name": "meshwork.swarm.prune"}}, True),
        ({"include_role": {"name": "meshwork.swarm.{{ item }}"}}, True),
        ({"block": [{"ansible.builtin.include_role": {"name": "cleanup"}}]}, True),
        ({"include_tasks": "last.yml"}, True),
        ({"action": "include_tasks last.yml"}, True),
    ],
)
def test_only_an_include_can_lead_to_a_prune_that_ansible_has_not_loaded(task, can_follow):
    files = {"/p/site.yml": [{"hosts": "swarm", "tasks": [task]}], f"{ROLES}/services/tasks/main.yml": [{"include_tasks": "check.yml"}]}
    assert leads_to_prune(files) == can_follow
    assert leads_to_prune({**files, f"{ROLES}/prune/tasks/main.yml": []})
