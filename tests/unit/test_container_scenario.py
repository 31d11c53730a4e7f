# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shipped molecule scenario knows each variable through which a run could reach production."""

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.plugins.connection import ssh
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.model import scheduled_unit
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import OF_INVENTORY, variables_by_role

CHECKOUT = Path(__file__).resolve().parents[2]
SCENARIO = CHECKOUT / "extensions" / "molecule" / "containers"
KEPT = {
    "hosts and groups of the inventory, which are containers": """
        swarm_group swarm_managers_group swarm_workers_group cluster_managers_group nodes_managers_group attachments_manager
        images_manager ingress_manager networks_manager nodes_manager services_manager stacks_manager edge_manager
    """,
    "the team's own workloads, which the manual names": """
        swarm_services swarm_stacks swarm_containers swarm_secrets swarm_configs services_image_references stacks_image_references
        edge_extra_config
    """,
    "registries and mirrors, which a run only reads": """
        swarm_registries engine_registry_cas engine_pip_arguments engine_python_requirements engine_repository_url engine_repository_key
        engine_repository_key_checksum engine_repository_channel engine_repository_release
    """,
    "images_copy_from replaces the only host in it": "swarm_images",
    "settings that stay inside of the containers": """
        swarm_labels swarm_unlock_key swarm_ingress swarm_networks swarm_local_networks swarm_host_local_networks swarm_gwbridge
        swarm_published swarm_ignored_variables attachments_networks services_networks services_exclusive_team nodes_accept_data_loss
        nodes_zone_label preflight_ignore images_copy host_sysctls engine_packages engine_python_packages engine_system_python
        engine_venv engine_version edge_bind_addresses edge_certificates edge_check_interval edge_client_timeout edge_connect_timeout
        edge_drain_timeout edge_server_timeout edge_firewalld_zone edge_statistics edge_trusted_proxies
    """,
}
"""Why the scenario leaves a variable as it is. A new variable belongs here, in vars/overrides.yml or in isolate.yml."""


def load(path: Path) -> Any:
    return yaml.safe_load(path.read_text())


def replaced() -> set[str]:
    (play,) = load(SCENARIO / "isolate.yml")
    facts = {name for task in play["tasks"] for name in task.get("ansible.builtin.set_fact", ())}
    return facts | set(load(SCENARIO / "vars/overrides.yml"))


def free_text_variables() -> set[str]:
    """The variables of the inventory, of the roles of site, and of the edge that can hold an address, a path or a URL."""
    (site,) = load(CHECKOUT / "roles" / "site" / "tasks" / "main.yml")
    roles = ["edge", *(tag for task in site["block"] for tag in task.get("tags", ()))]
    specs = {**VARIABLES, **{name: spec for role in roles for name, spec in variables_by_role().get(role, {}).items()}}
    return {name for name, spec in specs.items() if spec.get("type") not in ("bool", "int", "float") and "choices" not in spec}


def test_each_variable_is_replaced_or_known_to_stay_in_the_test() -> None:
    kept = {name for names in KEPT.values() for name in names.split()}
    assert kept - free_text_variables() == set()
    # The variable of a role wins over that of the inventory.
    kept |= {name for name, source in OF_INVENTORY.items() if source in kept}
    hidden = {OF_INVENTORY.get(name) for name in replaced()}
    unknown = free_text_variables() - kept - replaced() - hidden
    assert unknown == set(), "Add these to KEPT, unless they could reach a real system from the scenario. In that case, replace them there."


def test_the_scenario_replaces_only_variables_that_exist() -> None:
    assert {name for name in replaced() if not name.startswith(("ansible_", "scenario_"))} <= free_text_variables()


@pytest.mark.parametrize("option", ["host", "remote_user", "password", "ssh_executable", "ssh_args", "ssh_common_args", "ssh_extra_args"])
def test_the_scenario_sets_the_name_of_an_ssh_option_that_wins(option: str) -> None:
    names = [entry["name"] for entry in yaml.safe_load(ssh.DOCUMENTATION)["options"][option]["vars"]]
    assert [name for name in names if name.startswith("ansible_")][-1] in replaced()


def test_the_drop_in_applies_to_the_unit_of_each_scheduled_job() -> None:
    assert f"/etc/systemd/system/{scheduled_unit('')}.d/" in (SCENARIO / "Dockerfile").read_text()


def test_the_inventory_has_the_example_of_the_readme() -> None:
    (example,) = re.findall(r"```yaml\n(swarm:.*?)```", (CHECKOUT / "README.md").read_text(), re.DOTALL)
    expected = yaml.safe_load(example)["swarm"]["vars"]
    shipped = load(SCENARIO / "inventory" / "group_vars" / "swarm.yml")
    assert {name: shipped[name] for name in expected} == expected
