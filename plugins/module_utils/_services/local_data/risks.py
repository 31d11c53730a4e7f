# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the rule for data finds, and how a plan reports it."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from ..._base.core.plan import Problem, Step, Verdict
from ..spec.local_data import ABANDON_LABEL, LocalData

DATA = "<data>"
"""In the texts of a risk, this stands for its mounts, such as "volume db"."""
SOURCE = "<source>"
"""And this for their names, as a label takes them."""


@dataclass(frozen=True)
class DataReport:
    problems: tuple[Problem, ...] = ()
    warnings: tuple[str, ...] = ()
    faults: tuple[Problem, ...] = ()
    judged: frozenset[str] = frozenset()
    """The names of the services that the rule has seen."""

    def given_to(self, step: Step) -> Step:
        """Return a step with the verdict for its service."""
        return replace(step, verdict=Verdict.JUDGED) if step.name in self.judged else step


@dataclass(frozen=True)
class Risk:
    """A reason to refuse a step. In an incident, only a `certain` loss stops a rollback, a drain or a reboot."""

    reason: str
    fix: str
    data: Sequence[LocalData] = ()
    certain: bool = False


@dataclass(frozen=True)
class LooseDatabase:
    """A database in `folder` that ends with its task. A volume belongs at `target`, and is at those that are `misplaced`."""

    service: str
    folder: str
    target: str
    misplaced: Sequence[str]
    known_by_name: bool
    """Whether the spec of the service shows this, too."""


def read_only_first(mounts: Sequence[LocalData], fix: str) -> str:
    """Put the advice that costs least before another one. Many files mount settings without `:ro`."""
    targets = ", ".join(dict.fromkeys(data.target for data in mounts))
    return f"If it only reads {targets}, mount that with `:ro`. {fix}" if mounts else fix


def rescue(folder: str, target: str) -> str:
    """Explain how to move a running database from an anonymous volume to a named one.

    A volume that was mounted above has the mount point in it, and initdb refuses a folder that is not empty.
    """
    return f"Save a dump first. Then mount a new volume at {target}, add the service label {ABANDON_LABEL}={folder}, and load the dump"


def report(risks: Iterable[tuple[str, Risk]], urgent: bool = False) -> DataReport:
    """Turn these risks, each with the name of its service, into problems."""
    problems = []
    for service, risk in risks:
        if risk.certain or not urgent:
            reason = risk.reason.replace(DATA, ", ".join(dict.fromkeys(map(str, risk.data))))
            problems.append(Problem(f"service {service}", reason, risk.fix.replace(SOURCE, _sources(risk.data))))
    return DataReport(tuple(dict.fromkeys(problems)))


def _sources(mounts: Sequence[LocalData]) -> str:
    return ",".join(dict.fromkeys(data.source for data in mounts))
