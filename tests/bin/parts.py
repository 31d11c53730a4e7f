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

import fault_choice
import firewall_matrix
from fault_table import FAULTS, Fault, read_faults
from phases import CHECKOUT, Phase

RESULTS = CHECKOUT / ".build" / "results"
STORIES = CHECKOUT / "tests" / "integration"
PYTEST = str(Path(sys.executable).with_name("pytest"))
MAKE = ("make", "--no-print-directory")
BESIDE_A_LAB = 5
"""The niceness of the phases without a lab. They can use all cores later, but the lab takes one step after the other."""
SOAK_SEEDS = (1, 2)
SOAK_STEPS = 9
"""With this many steps, the seeds run each operation once."""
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
    injects_faults: bool = False
    """Such a part leaves a cluster that works, but that has another service and a history. Only other faults can use it."""

    def can_follow(self, earlier: Part) -> bool:
        """Whether this part can use the lab of a part that has passed."""
        return self.shares_cluster and earlier.shares_cluster and (self.injects_faults or not earlier.injects_faults)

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
        *(Part(f"soak-{seed}", (*MAKE, "soak", f"SEED={seed}", f"STEPS={SOAK_STEPS}"), ["tests/soak"]) for seed in SOAK_SEEDS),
        *_faults(),
    ]
    return sorted([*scenarios, *stories, *others], key=lambda part: (part.shares_cluster, part.injects_faults))


def _story(path: Path) -> Part:
    text, relative = path.read_text(), str(path.relative_to(CHECKOUT))
    fixtures = {node.arg for node in ast.walk(ast.parse(text)) if isinstance(node, ast.arg)}
    fixtures.update(re.findall(r'usefixtures\("(\w+)', text))
    needs_new_lab = bool(fixtures & {"bare", "building"}) or '"up", "--' in text
    shares_cluster = "cluster" in fixtures and not needs_new_lab
    return Part(path.stem, pytest(path.stem, relative), [relative], shares_cluster, "PACKAGED_ENGINE" in text)


def _scenario(name: str) -> Part:
    return Part(f"molecule-{name}", (*MAKE, "molecule", f"SCENARIO={name}"), ["molecule", ".config/molecule"])


def _faults() -> list[Part]:
    def command(chosen: Sequence[Fault], *options: str) -> tuple[str, ...]:
        return (*MAKE, "fault-matrix", "FAULTS=" + " ".join((*options, *(fault.name for fault in chosen))))

    faults, paths = read_faults((FAULTS / "faults.yml").read_text()), ["tests/faults", "tests/bin/fault_*.py"]
    parts = [Part("healing", command(fault_choice.to_heal(faults), "--heal"), paths, injects_faults=True)]
    for number, chosen in enumerate(fault_choice.in_parts(fault_choice.to_diagnose(faults)), 1):
        parts.append(Part(f"faults-{number}", command(chosen), paths, shares_cluster=True, injects_faults=True))
    return parts
