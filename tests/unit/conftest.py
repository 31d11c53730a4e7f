# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures of all unit tests."""

import os
import sys
from collections.abc import Iterator

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import sensitive
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.bridge_subnets import LocalAddresses
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import Naming
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import local_addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import mounted_namespaces
from fakes.module import Runner
from fakes.playing import Ansible


@pytest.fixture(autouse=True)
def without_own_routes(monkeypatch: pytest.MonkeyPatch) -> None:
    """The routes and the SSH client of this machine are not those of a simulated host."""
    monkeypatch.setattr(local_addresses, "read_kernel", LocalAddresses)


@pytest.fixture(autouse=True)
def without_own_namespaces(monkeypatch: pytest.MonkeyPatch) -> None:
    """The namespaces of this machine are not those of a simulated host."""
    monkeypatch.setattr(mounted_namespaces, "MOUNTS", os.devnull)


@pytest.fixture(scope="session", autouse=True)
def without_caches() -> Iterator[None]:
    """Modules with a local connection must leave nothing in /run of this machine."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("MESHWORK_SWARM_CACHE", "false")
        yield


@pytest.fixture(scope="session", autouse=True)
def probed_ansible() -> None:
    """The first task of a process probes ansible-core. That must not happen in a test that has replaced parts of it."""
    if boundary := sys.modules.get("ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals"):
        boundary.require_safeguards()


@pytest.fixture
def run_module(monkeypatch: pytest.MonkeyPatch) -> Runner:
    """Runs a module against a fake Engine."""
    return Runner(monkeypatch)


@pytest.fixture(scope="session")
def ansible(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Ansible]:
    """Runs ansible-playbook."""
    running = Ansible(tmp_path_factory.mktemp("ansible"))
    yield running
    running.end()


@pytest.fixture(autouse=True)
def forget_context() -> None:
    """Begin as a task does, which has a process of its own."""
    sensitive.KNOWN.clear()
    Naming.by_name = False


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark the tests that run playbooks. They are few, and take most of the time."""
    if "ansible" in getattr(item, "fixturenames", ()):
        item.add_marker(pytest.mark.playbook)
