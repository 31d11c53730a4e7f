# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The advice to replace the network of a stack names the place in which the option works."""

import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import apply_stacks, load_stacks
from fakes.releases import CheckedStack, http_server, plan_modules


def test_both_messages_name_the_entry_of_the_stack(run_module, tmp_path):
    with http_server() as server:
        engine = CheckedStack(run_module, server, tmp_path).engine

    def load(network, **entry):
        compose = {"services": {"app": {"image": "app:1", "networks": ["private"]}}, "networks": {"private": network}}
        (tmp_path / "one.yml").write_text(yaml.safe_dump(compose))
        stack = {"name": "one", "files": [str(tmp_path / "one.yml")], "check_image": False, **entry}
        return load_stacks({"stacks": [stack], "docker_host": "tcp://127.0.0.1:9"})

    first = load({})
    assert apply_stacks(first, plan_modules(first.entries), True, lambda name, options: run_module(name, engine, options))["changed"]
    (problem,) = plan_modules(load({"attachable": True}).entries)["stack_networks"]["problems"]
    assert "`replace: rolling` in the entry of stack one in swarm_stacks" in problem
    (mistake,) = load({"attachable": True, "replace": "rolling"}).problems
    assert "Set `replace` in the entry of this stack in swarm_stacks" in str(mistake)
    plan = plan_modules(load({"attachable": True}, replace="rolling").entries)["stack_networks"]
    assert plan["steps"] and not plan["problems"]
