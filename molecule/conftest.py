# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fixtures of all scenarios. They use SSH, and no modules of this collection."""

from pathlib import Path

import pytest
import testinfra
from stories.machines import LAB_NAME, Machines
from testinfra.host import Host

INVENTORY = Path(__file__).resolve().parent / "common" / "hosts"

pytest.register_assert_rewrite("publishing")


@pytest.hookimpl(tryfirst=True)
def pytest_configure(config: pytest.Config) -> None:
    """Each stage of a scenario is a separate run, and writes its own JUnit file."""
    if config.option.xmlpath:
        file = Path(config.option.xmlpath)
        stage = Path(config.args[0]).parent.name
        config.option.xmlpath = str(file.with_stem(f"{file.stem}-{stage}"))


@pytest.fixture(scope="session")
def hosts() -> dict[str, Host]:
    """The hosts of the lab by name."""
    found = testinfra.get_hosts(["ansible://swarm"], ansible_inventory=str(INVENTORY))
    return {str(host.backend.host): host for host in found}


@pytest.fixture(scope="session")
def lab() -> Machines:
    """The network of the lab, for packet captures and for a client outside of the swarm."""
    return Machines(LAB_NAME)
