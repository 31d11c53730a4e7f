# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""In check mode, the EXAMPLES count on what earlier tasks would create.

tests/integration/test_examples.py runs all of them on a lab.
"""

import importlib

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.module_options import long_forms
from fakes.engine import FakeEngine
from fakes.module import INTERFACES, MODULES


def examples(module):
    return DataLoader().load(trust_as_template(importlib.import_module(MODULES + module).EXAMPLES))


def test_the_examples_plan_a_swarm_that_does_not_exist(run_module, monkeypatch):
    monkeypatch.setitem(INTERFACES, "eth1", ("10.0.0.21",))
    manager = FakeEngine()
    worker = FakeEngine("10.0.0.21", "worker1", hosts=manager.hosts)
    tasks = [examples("cluster")[0], *examples("membership")]
    tasks += [examples(module)[0] for module in ("nodes", "ingress_network", "networks", "services", "containers")]
    variables = {}
    for task in tasks:
        (action,) = [name for name in task if name.startswith("meshwork.")]
        module = action.rpartition(".")[2]
        options = long_forms(module, Templar(DataLoader(), variables).template(task[action]))
        result = run_module(module, worker if module == "membership" else manager, options, check=True)
        assert (result.get("msg"), result["changed"]) == (None, module != "cluster_info"), task["name"]
        variables[task.get("register", "last")] = result
    assert (manager.swarm, worker.swarm) == (None, None)


@pytest.mark.parametrize(("module", "option"), [("services", "planned"), ("containers", "planned_networks")])
def test_check_mode_names_the_option_for_a_network_of_an_earlier_task(run_module, module, option):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    options = long_forms(module, examples(module)[0][f"meshwork.swarm.{module}"])
    assert run_module(module, engine, options, check=True)["changed"]
    del options[option]
    assert option in run_module(module, engine, options, check=True)["msg"]
    assert option not in run_module(module, engine, options)["msg"]
