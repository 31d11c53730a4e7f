# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`adopt` keeps each option of a service, also inside of a list: in an entry of swarm_services, and in a Compose file."""

import copy
from collections.abc import Mapping
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import STACK_LABEL, Item
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.stack import IMAGE_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import parse, show
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.read import ServiceList
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.spec import predicted_service
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.services import service_options, short_service
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.stacks import ComposeFile
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.module_options import long_forms
from ansible_collections.meshwork.swarm.tests.integration.contract.service_values import CONFIGS, FULL, OPTION_NAMES, SECRETS, values_of
from fakes.engine import FakeEngine
from fakes.module import Runner

NAME = "shop_www"
SERVICES: dict[str, dict[str, Any]] = {
    "full": FULL,
    # the options that have their default in FULL, because they conflict with others
    "other": {
        "mode": "global",
        "healthcheck": {"disable": True},
        "selinux": {"disable": True},
        "seccomp": {"mode": "unconfined"},
        "update_config": {"order": "start-first"},
        "rollback_config": {"order": "start-first"},
        "publish": [{"target_port": "80", "published_port": "8080"}],
    },
    # the module disables the health check of a job that has none
    "job": {"mode": "replicated-job", "max_concurrent": 2, "total_completions": 2, "healthcheck": FULL["healthcheck"]},
}
NOT_IN_COMPOSE = {
    *("limits.memory_swappiness", "limits.swap", "publish.name", "seccomp.mode", "seccomp.profile"),
    *("selinux.level", "selinux.role", "selinux.type", "selinux.user"),
}
"""A stack cannot set these values of FULL. `adopt` puts such a service into swarm_services, with a note."""
Options = dict[str, Any]


def as_service(options: Mapping[str, Any]) -> Options:
    """All options of the service that an entry creates, in one canonical form."""
    return show(SERVICE, predicted_service(Item(NAME, parse(SERVICE, options, NAME))).values)


def differing(before: Options, after: Options) -> set[str]:
    """The options whose values differ. The order of the entries in a list does not count."""
    return {name for name in OPTION_NAMES if sorted(map(repr, values_of(before, name))) != sorted(map(repr, values_of(after, name)))}


def in_stack(options: Options) -> Options:
    """The entry with the labels and the alias that each deploy of the stack shop adds."""
    stack = {STACK_LABEL: "shop"}
    entry = {"image": FULL["image"], "networks": FULL["networks"], **copy.deepcopy(options)}
    entry["labels"] = {**entry.get("labels", {}), **stack, IMAGE_LABEL: entry["image"]}
    entry["container_labels"] = {**entry.get("container_labels", {}), **stack}
    for labels in values_of(entry, "mounts.volume_options.labels"):
        labels.update(stack)
    return entry


def adopted(entry: Options, run_module: Runner) -> Options:
    """Create the service, and return the options that `adopt` reads from the Engine."""
    engine = FakeEngine()
    for module, options in (
        ("cluster", {}),
        ("networks", {"networks": [{"name": network["name"]} for network in FULL["networks"]]}),
        ("secrets", {"secrets": [{"name": name, "content": name, "digest": False} for name in SECRETS]}),
        ("configs", {"configs": [{"name": name, "content": name} for name in CONFIGS]}),
        ("services", {"services": [{"name": NAME, **entry}], "wait": False}),
    ):
        result = run_module(module, engine, options)
        assert not result["failed"], result["msg"]
    found, notes = ServiceList(engine).services(), []
    read = service_options(found.items[0], found, notes)
    assert notes == []
    return read


def test_the_services_have_each_option() -> None:
    """The loss of a default would not show. test_left_out.py has the pins."""
    plain = as_service({"image": "other"})
    covered = {name for options in SERVICES.values() for name in differing(plain, as_service(in_stack(options)))}
    assert set(OPTION_NAMES) - covered == {"pinned"}, "Give these options a value in FULL of service_values.py that is not their default."


@pytest.mark.parametrize("name", SERVICES)
def test_an_entry_keeps_each_option(name: str, run_module: Runner) -> None:
    entry = in_stack(SERVICES[name])
    short = {"name": NAME, **short_service(adopted(entry, run_module))}
    (written,) = long_forms("services", {"services": [short]})["services"]
    assert "exact" not in written
    assert differing(as_service(entry), as_service(written)) == set(), "Keep these options in _adopt/services.py."


@pytest.mark.parametrize("name", SERVICES)
def test_a_compose_file_keeps_each_option(name: str, run_module: Runner) -> None:
    entry, file = in_stack(SERVICES[name]), ComposeFile("shop")
    file.add_service(NAME, adopted(entry, run_module))
    (written,) = file.read_back().services
    lost = differing(as_service(entry), as_service({**written, "team": file.team}))
    assert lost == (NOT_IN_COMPOSE if name == "full" else set()), (
        "Write each new option in _adopt/compose_service.py, and read it in _compose/convert_service.py. "
        "If a stack cannot set it, add it to NOT_IN_COMPOSE."
    )
