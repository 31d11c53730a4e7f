# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mistakes in the variables of the inventory: misspelled names, missing options, wrong types and wrong values."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.inventory import check_value, unknown_variables, without
from ansible_collections.meshwork.swarm.plugins.plugin_utils.inventory import VARIABLES

CHECKOUT = Path(__file__).resolve().parents[3]
WEB = {"name": "web", "image": "nginx:1.27"}


def mistakes(variable: str, value: Any) -> list[str]:
    return [str(mistake) for mistake in check_value(VARIABLES[variable], value, (variable,))]


@pytest.mark.parametrize(
    ("variable", "value", "message"),
    [
        ("swarm_services", [{**WEB, "replica": 3}], "swarm_services[0].replica: unknown option. Did you mean replicas?"),
        ("swarm_services", [WEB, {"image": "x"}], "swarm_services[1]: the option name is missing."),
        ("swarm_services", [WEB, None], "swarm_services[1]: this entry is empty."),
        ("swarm_services", {"web": WEB}, "swarm_services: must be a list, not a mapping."),
        ("swarm_services", None, "swarm_services: this variable is empty. Remove it, or set it to []."),
        ("swarm_services", [{**WEB, "replicas": "many"}], "swarm_services[0].replicas: 'many' is not valid. Use a whole number."),
        ("swarm_services", [{**WEB, "replicas": "2.5"}], "swarm_services[0].replicas: '2.5' is not valid. Use a whole number."),
        ("swarm_services", [{**WEB, "image": ["a"]}], "swarm_services[0].image: must be a single value, not a list."),
        ("swarm_services", [{**WEB, "publish": [{"port": 80}]}], "swarm_services[0].publish[0]: the option target_port is missing."),
        ("swarm_networks", "front", "swarm_networks: must be a list, not a single value."),
        ("swarm_networks", [{"name": "a", "encrypted": "sure"}], "swarm_networks[0].encrypted: 'sure' is not valid. Use true or false."),
        ("swarm_availability", "off", "swarm_availability: 'off' is not valid. Use one of active, pause, drain."),
        ("swarm_settings", {"colour": 1}, "swarm_settings.colour: unknown option. Use one of"),
        ("swarm_settings", "default", "swarm_settings: must be a mapping of options, not a single value."),
        ("swarm_settings", None, "swarm_settings: this variable is empty. Remove it, or set it to {}."),
    ],
)
def test_a_mistake_is_reported_with_its_place_and_a_fix(variable: str, value: Any, message: str) -> None:
    assert mistakes(variable, value)[0].startswith(message)


def test_all_mistakes_are_reported_at_once() -> None:
    networks = [{"nane": "front"}, {"name": "back", "mtu": "large", "encrypt": True}]
    assert len(mistakes("swarm_networks", networks)) == 4


@pytest.mark.parametrize(
    ("variable", "value"),
    [
        ("swarm_services", [{**WEB, "replicas": "3", "tty": "yes", "command": "sleep 5", "env": "A=1", "hostname": None}]),
        ("swarm_services", [{**WEB, "env": {"DEBUG": 1}, "configs": [{"source": "web", "mode": 440}]}]),
        ("swarm_services", [{**WEB, "seccomp": {"mode": "custom", "profile": {"defaultAction": "SCMP_ACT_ERRNO"}}}]),
        ("swarm_networks", []),
        ("swarm_availability", None),
        ("swarm_labels", {"zone": "a"}),
    ],
)
def test_values_that_ansible_converts_are_valid(variable: str, value: Any) -> None:
    assert mistakes(variable, value) == []


@pytest.mark.parametrize(
    "value", ["hunter2", ["hunter2"], [{"name": "a", "content": ["hunter2"]}], [{"name": "a", "driver": "hunter2"}], [["hunter2"]]]
)
def test_a_message_does_not_contain_a_secret(value: Any) -> None:
    found = mistakes("swarm_secrets", value)
    assert found and "hunter2" not in "".join(found)


def test_misspelled_variables_are_found() -> None:
    names = ["swarm_netwroks", "swarm_service", "swarm_networks", "swarm_networks_of_shop", "swarm_color", "networks", "swarmnetworks"]
    assert [str(mistake) for mistake in unknown_variables(names, list(VARIABLES))] == [
        "swarm_netwroks: unknown variable. Did you mean swarm_networks?",
        "swarm_service: unknown variable. Did you mean swarm_services?",
    ]


def test_the_rest_of_a_variable_remains_without_its_mistakes() -> None:
    services = [{"image": "x"}, {**WEB, "replica": 3, "publish": [{"port": 80}, {"target_port": 80}]}]
    found = {mistake.place for mistake in check_value(VARIABLES["swarm_services"], services, ("swarm_services",))}
    assert without(services, found, ("swarm_services",)) == [{**WEB, "publish": [{"target_port": 80}]}]


def test_every_variable_of_the_roles_is_checked() -> None:
    files = [*CHECKOUT.glob("roles/*/defaults/*.yml"), *CHECKOUT.glob("roles/*/tasks/*.yml"), CHECKOUT / "docs" / "inventory.md"]
    used = {name for file in files for name in re.findall(r"(?<![\w./])swarm_[a-z_]+", file.read_text(encoding="utf-8"))}
    groups, filters = {"swarm_managers", "swarm_workers"}, {"swarm_view"}
    assert used - groups - filters == set(VARIABLES)
