# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The same tests run with the fake Engine of the unit tests and with a real one. So they prove that both behave the same.

`make unit` uses the fake (-m "not lab"), and the gate the real one. The real Engine is that of node1 in the lab LAB_NAME. The tests
remove it from its swarm.
"""

from collections.abc import Iterator

import pytest
from fakes import versions
from fakes.module import Runner
from stories.machines import Machines

from .subjects import Fake, Real, Subject

FAKES = {"fake": versions.NEWEST, "fake-20.10": versions.OLDEST}
ALSO_ON_20_10 = ("test_attachments", "test_network_options", "test_network_versions", "test_networks", "test_outside")
"""The files in which the answers of the fake depend on its version."""


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if "subject" in metafunc.fixturenames:
        fakes = list(FAKES) if metafunc.definition.path.stem in ALSO_ON_20_10 else ["fake"]
        metafunc.parametrize("subject", [*fakes, pytest.param("real", marks=pytest.mark.lab)], indirect=True, scope="module")


@pytest.fixture(scope="module")
def subject(request: pytest.FixtureRequest) -> Iterator[Subject]:
    """An Engine that is not in a swarm, for all tests of a file."""
    chosen: Subject = Fake(FAKES[request.param]) if request.param in FAKES else request.getfixturevalue("real")
    chosen.reset()
    yield chosen
    chosen.reset()


@pytest.fixture(scope="session")
def real(machines: Machines) -> Iterator[Real]:
    """The Engine of node1 in the lab, through a socket on this machine."""
    with Real.connected(machines.name) as engine:
        yield engine


@pytest.fixture(scope="module")
def swarm(subject: Subject) -> Subject:
    """The Engine as the only manager of a new swarm."""
    subject.init()
    return subject


@pytest.fixture
def run_module(subject: Subject, monkeypatch: pytest.MonkeyPatch) -> Runner:
    """Runs modules with the Engine. For the fake, time passes only during a sleep."""
    return Runner(monkeypatch, real_time=isinstance(subject, Real))
