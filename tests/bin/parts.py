# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of ``make test``, ``make check`` and ``make test-release``. Each part creates what it needs."""

import ast
import re
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import firewall_matrix
from phases import CHECKOUT, Phase

RESULTS = CHECKOUT / ".build" / "results"
STORIES = CHECKOUT / "tests" / "integration"
PYTEST = str(Path(sys.executable).with_name("pytest"))
MAKE = ("make", "--no-print-directory")
BESIDE_A_LAB = 5
"""The niceness of the phases without a lab. They can use all cores later, but the lab takes one step after the other."""
FAULT_SHARES, HEALING_SHARES = 10, 4
"""The fault matrix runs in this many parts, so that each takes less than 30 minutes."""
SOAK_SEEDS = (1, 2)
"""Two consecutive seeds cover all operations."""
ONLY_BY_NAME = ("properties", "fuzz")
"""These parts of `make check` draw new examples each time."""


@dataclass(frozen=True)
class Part:
    """A part of `make test-release`. `paths` have its tests.

    A part that `shares_cluster` leaves the cluster of inventories/lab for the next one. Each other part begins without a lab.
    """

    name: str
    command: Sequence[str]
    paths: Sequence[str]
    shares_cluster: bool = False
    has_packaged_engine: bool = False
    """Whether the part tests the Engine of a Debian package, and ignores LAB_ENGINE."""

    def phase(self) -> Phase:
        return phase(self.name, *self.command)


def phase(name: str, *command: str, niceness: int = 0) -> Phase:
    return Phase(name, command, RESULTS / f"{name}.log", niceness=niceness)


def pytest(name: str, *selection: str) -> tuple[str, ...]:
    return (PYTEST, f"--junitxml={RESULTS / name}.xml", *selection)


def of_test() -> list[list[Phase]]:
    """The phases of `make test`, in two lists that run at the same time. The lab ends before the unit tests."""
    on_the_lab = [
        phase("lab-up", *MAKE, "lab-up"),
        phase("molecule", *MAKE, "molecule"),
        phase("test_life", *pytest("test_life", "tests/integration/test_life.py")),
        phase("lint-quick", *MAKE, "lint", "QUICK=1"),
    ]
    return [on_the_lab, [phase("unit", *MAKE, "unit", niceness=BESIDE_A_LAB)]]


def of_check() -> list[list[Phase]]:
    """The phases of `make check`, in two lists that run at the same time."""
    others = [
        phase("lint", *MAKE, "lint"),
        phase("sanity", sys.executable, "tests/bin/sanity.py"),
        phase("plays", *MAKE, "plays"),
        phase("browser", *pytest("browser", "tests/browser")),
        phase("docs", *MAKE, "docs"),
        phase("galaxy-import", *MAKE, "build", "IMPORT=1"),
        phase("properties", *pytest("properties", "tests/unit", "-m", "hypothesis", "--hypothesis-profile", "random")),
        phase("fuzz", "sh", "-c", "PYTHONPATH=tests:.build/collections python -m fuzz.parsers ${FUZZ_SECONDS:-60} $SEED"),
    ]
    return [[phase("unit-playbooks", *MAKE, "unit", "SLOW=1")], others]


def of_release() -> list[Part]:
    """All tests that need a lab. Those that share the cluster come last, so that each lab builds it once."""
    stories = [_story(path) for path in sorted(STORIES.glob("test_*.py"))]
    scenarios = [_scenario(path.parent.name) for path in sorted(CHECKOUT.glob("molecule/*/molecule.yml"))]
    contract = "tests/integration/contract"
    # its processes share the lab
    matrix = f"make lab-up && python tests/bin/firewall_matrix.py 3 {RESULTS.relative_to(CHECKOUT)}"
    others = [
        Part("contract", pytest("contract", contract, "-m", "lab"), [contract]),
        Part("firewall-matrix", ("sh", "-c", matrix), firewall_matrix.FILES),
        _story(STORIES / "firewall" / "test_nftables.py"),
        *(Part(f"soak-{seed}", (*MAKE, "soak", f"SEED={seed}"), ["tests/soak"]) for seed in SOAK_SEEDS),
        *_faults("faults", FAULT_SHARES),
        *_faults("healing", HEALING_SHARES, "--heal"),
    ]
    return sorted([*scenarios, *stories, *others], key=lambda part: part.shares_cluster)


def _story(path: Path) -> Part:
    text, relative = path.read_text(), str(path.relative_to(CHECKOUT))
    fixtures = {node.arg for node in ast.walk(ast.parse(text)) if isinstance(node, ast.arg)}
    fixtures.update(re.findall(r'usefixtures\("(\w+)', text))
    needs_new_lab = bool(fixtures & {"bare", "building"}) or '"up", "--' in text
    shares_cluster = "cluster" in fixtures and not needs_new_lab
    return Part(path.stem, pytest(path.stem, relative), [relative], shares_cluster, "PACKAGED_ENGINE" in text)


def _scenario(name: str) -> Part:
    return Part(f"molecule-{name}", (*MAKE, "molecule", f"SCENARIO={name}"), ["molecule", ".config/molecule"])


def _faults(name: str, shares: int, *options: str) -> list[Part]:
    parts = []
    for share in range(1, shares + 1):
        faults = " ".join((*options, f"--share={share}/{shares}"))
        parts.append(Part(f"{name}-{share}", (*MAKE, "fault-matrix", f"FAULTS={faults}"), ["tests/faults", "tests/bin/fault_*.py"]))
    return parts
