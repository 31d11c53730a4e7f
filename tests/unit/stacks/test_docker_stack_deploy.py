# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`docker stack deploy` and this collection create the same services from the same files.

deployed_by_docker.yml has the services of a real swarm. tests/integration/test_stacks.py compares both on the lab.
"""

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import differences
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE, read_service
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.spec import all_options, service_spec
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.convert import Stack, convert_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.load import load_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.model import Content

TESTS = Path(__file__).resolve().parents[2]
FILES = sorted((TESTS / "integration" / "stacks").glob("*.yml"))
DEPLOYED: dict[str, Any] = yaml.safe_load(Path(__file__).with_name("deployed_by_docker.yml").read_text())
EACH = pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)


def stack(file: Path) -> Stack:
    project = load_project([str(file)], lambda path: Path(path).read_text(), {}, (), f"story-{file.stem.replace('_', '-')}")
    return convert_project(project, lambda options: Content(Path(options["file"]).read_bytes()))


def filled(value: Any) -> Any:
    """The value without empty values, which Docker ignores. It does not ignore an empty section, such as Placement."""
    if isinstance(value, dict):
        return {name: filled(each) for name, each in value.items() if isinstance(each, dict) or each not in (None, "", 0, [])}
    return [filled(each) for each in value] if isinstance(value, list) else value


@EACH
def test_a_new_service_has_the_spec_of_docker_stack_deploy(file: Path) -> None:
    """Docker replaces the tasks of a service if the next `docker stack deploy` differs in any value, order or empty section."""
    for item in parse_items(SERVICE, stack(file).services, "services"):
        assert filled(service_spec(item, exact=True)) == {"Name": item.name, **filled(DEPLOYED[item.name])}


@EACH
def test_a_service_of_docker_stack_deploy_is_unchanged(file: Path) -> None:
    for item in parse_items(SERVICE, stack(file).services, "services"):
        document = {"ID": "1", "Version": {"Index": 1}, "Spec": {"Name": item.name, **DEPLOYED[item.name]}}
        assert differences(SERVICE, all_options(item), read_service(document).values) == ()


def test_all_services_of_docker_are_compared() -> None:
    assert {service["name"] for file in FILES for service in stack(file).services} == set(DEPLOYED)
