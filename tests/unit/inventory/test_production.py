# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""inventories/production, with its templates evaluated."""

import re
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from fakes.engine import FakeEngine
from fakes.module import Runner

from .reading import clean, parse

FOLDER = Path(__file__).resolve().parents[3] / "inventories" / "production"
FILES = sorted(FOLDER.glob("group_vars/swarm/*.yml"))
VAULT = set(re.findall(r"vault_\w+", "".join(file.read_text() for file in FILES)))


@pytest.fixture(scope="module")
def example() -> dict[str, Any]:
    variables = {
        "groups": {"swarm": ["a"], "swarm_managers": ["a"]},
        "hostvars": {"a": {"ansible_host": "192.0.2.11"}},
        **{name: name for name in VAULT},
    }
    for file in FILES:
        variables |= DataLoader().load_from_file(str(file), unsafe=True, trusted_as_template=True)
    return {name.removeprefix("swarm_"): clean(parse(variables, name)) for name in variables if name.startswith("swarm_")}


def test_the_page_lists_each_variable_of_the_vault() -> None:
    assert set(re.findall(r"vault_\w+", (FOLDER / "README.md").read_text())) == VAULT


def test_only_traefik_is_open_to_any_client(example: dict[str, Any]) -> None:
    published = {int(port["published_port"]) for service in example["services"] for port in service.get("publish") or ()}
    assert published - {int(limit["port"]) for limit in example["published"]} == {80, 443}


def test_a_second_run_changes_nothing(example: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    engine, run = FakeEngine(), Runner(monkeypatch)
    tasks = [("cluster", {"advertise_addr": "10.0.0.11", **example["settings"]}), ("ingress_network", example["ingress"])]
    tasks += [(name, {name: example[name]}) for name in ("networks", "secrets", "configs", "services")]
    for changed in (True, False):
        for name, options in tasks:
            result = run(name, engine, options)
            assert not result["failed"], result["msg"]
            assert result["changed"] is changed, name


def test_each_service_with_data_is_restored_on_new_hosts(example: dict[str, Any]) -> None:
    kept = [service for service in example["services"] if "meshwork.swarm.disposable" not in service.get("labels", {})]
    with_data = {service["name"] for service in kept if any(mount["type"] == "volume" for mount in service.get("mounts") or ())}
    assert with_data == {backup["service"] for backup in example["backups"] if backup["restore_on_create"]} == {"db", "files"}
