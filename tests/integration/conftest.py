# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All integration tests use one lab, and most of them one cluster.

The fixtures of a file decide when it runs: first the files with hosts that are in no swarm, then the creation of the cluster, then those
that use this cluster. Each test restores the state of the cluster.
"""

import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).parent))

from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, eventually, run
from stories.playing import Ansible, Run

NODES = 3
NICS = 2
FIGURES = pytest.StashKey[list[str]]()
RECORD = CHECKOUT / ".build" / "results" / f"stories-{LAB_NAME}.txt"
FIRST = ("bare_hosts", "bare", "building")
"""The fixtures that remove the cluster."""
REPAIRS: list[str] = []
"""What the fixtures had to do again. It can hide a fault of the collection, so each run prints it."""


def pytest_configure(config: pytest.Config) -> None:
    config.stash[FIGURES] = []
    RECORD.parent.mkdir(parents=True, exist_ok=True)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Sort the files by their fixtures. The tests of a file keep their order."""
    ranks: dict[Path, int] = {}
    for item in items:
        own = [FIRST.index(name) for name in getattr(item, "fixturenames", ()) if name in FIRST]
        ranks[item.path] = min(ranks.get(item.path, len(FIRST)), *own, len(FIRST))
    # the contract and firewall tests have their own fixtures, and leave no cluster
    items.sort(key=lambda item: ranks[item.path] if item.path.parent == Path(__file__).parent else -1)


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Record a failure at once. pytest prints it at its end, which is many minutes later, or never if the run is stopped."""
    if report.failed:
        with RECORD.open("a") as lines:
            lines.write(f"FAILED {report.nodeid}\n{report.longreprtext}\n")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """Show the measured values and the duration of each file."""
    figures = config.stash[FIGURES]
    if figures:
        terminalreporter.section("measured values")
        for line in figures:
            terminalreporter.line(line)
    if REPAIRS:
        terminalreporter.section(f"repairs by the fixtures: {len(REPAIRS)}")
        for line in REPAIRS:
            terminalreporter.line(line)
    seconds: dict[str, float] = {}
    for reports in terminalreporter.stats.values():
        for report in reports:
            if isinstance(report, pytest.TestReport):
                seconds[report.location[0]] = seconds.get(report.location[0], 0) + report.duration
    for file, spent in sorted(seconds.items()):
        terminalreporter.line(f"{spent:6.1f} s  {file}")


@pytest.fixture(scope="session")
def figures(request: pytest.FixtureRequest) -> list[str]:
    """Measured values, which are shown at the end of the run."""
    return request.config.stash[FIGURES]


@pytest.fixture(scope="session")
def machines(record_testsuite_property: Callable[[str, object], None]) -> Iterator[Machines]:
    """The machines of the lab LAB_NAME (main). Starts them if they are not running."""
    run([str(LAB), "--name", LAB_NAME, "up", "--nodes", str(NODES), "--nics", str(NICS)], timeout=1200)
    yield Machines(LAB_NAME)
    for repair in REPAIRS:
        record_testsuite_property("repair", repair)


@pytest.fixture(scope="session")
def ansible(machines: Machines) -> Ansible:
    return Ansible(machines.name)


def reset(machines: Machines, ansible: Ansible) -> None:
    """Remove the swarm and the firewall rules. The machines keep running. Restarts Docker if an earlier leave blocks it."""
    if set(machines.membership().values()) == {"inactive"} and not any(machines.rules().values()):
        return
    words = ("reset.yml", "-e", "{reset_confirmation: remove the swarm}")
    first = ansible.playbook(*words)
    if first.returncode:
        errors = "; ".join(f"{failure.host}: {failure.message}" for failure in first.failures)
        REPAIRS.append(f"reset failed, and ran again after a restart of Docker: {errors}")
        machines.everywhere("systemctl restart docker")
        # A failed test can leave several swarms, and the playbook refuses these.
        machines.leave()
        ansible.playbook(*words).succeeded()
    assert set(machines.membership().values()) == {"inactive"}
    assert not any(machines.rules().values())


@pytest.fixture(scope="module")
def bare(machines: Machines, ansible: Ansible) -> None:
    """Hosts that are not in a swarm, without firewall rules of this collection."""
    reset(machines, ansible)


@pytest.fixture(scope="session")
def building(machines: Machines, ansible: Ansible) -> list[Run]:
    """The runs that create the cluster, with -vvvv. The first one is interrupted."""
    reset(machines, ansible)
    interrupted = ansible.playbook("site.yml", "-vvvv", interrupt_at="Create, update or remove services]")
    return [interrupted, ansible.playbook("site.yml", "-vvvv").succeeded()]


@pytest.fixture(scope="session")
def cluster(machines: Machines, ansible: Ansible) -> Iterator[Machines]:
    """The machines, with the cluster of inventories/lab. Creates the cluster if an earlier run has not left it."""
    if not (machines.serve_as_defined() and machines.a_worker_calls_the_manager()):
        reset(machines, ansible)
        ansible.playbook("site.yml").succeeded()
    yield machines
    eventually(machines.serve_as_defined, bool, 120, "the cluster of inventories/lab, which each story must leave for the next one")


@pytest.fixture(autouse=True)
def record_nodes(request: pytest.FixtureRequest) -> Iterator[None]:
    """Record the nodes and their Engines after each test that uses the machines."""
    yield
    if "machines" in request.fixturenames:
        machines = request.getfixturevalue("machines")
        for version in machines.engine_versions():
            request.node.user_properties.append(("engine", version))
        listed = (machines.shell(node, "docker node ls 2>/dev/null", check=False) for node in machines.nodes)
        with RECORD.open("a") as lines:
            lines.write(f"{request.node.name}\n{next(filter(None, listed), 'no manager answers')}\n")


@pytest.fixture
def unchanged(cluster: Machines) -> Iterator[None]:
    """Fails if the test changed the swarm."""
    before = cluster.swarm_objects()
    yield
    assert cluster.swarm_objects() == before
