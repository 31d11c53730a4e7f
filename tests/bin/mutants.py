# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs cosmic-ray on the code whose faults cost data or an outage, and lists the mutants that no test finds.

It changes a copy of the last commit in .build/mutants. cosmic-ray takes its mutants in random order, so a limited time gives a sample.

Usage: make mutants [MINUTES=60] [AREAS="locks checks"]
"""

from __future__ import annotations

import argparse
import json
import os
import shlex
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
FOLDER = CHECKOUT / ".build" / "mutants"
PROGRAMS = Path(sys.executable).absolute().parent
TIMED_OUT = 124


@dataclass(frozen=True)
class Area:
    """Files below plugins, and their tests below tests/unit. `markers` selects among these tests."""

    files: tuple[str, ...]
    tests: tuple[str, ...]
    markers: str = "not playbook and not slow"


AREAS = {
    "switch": Area(
        (
            "module_utils/_backups/restore_and_move/apply_switch.py",
            "module_utils/_backups/restore_and_move/apply_service.py",
            "module_utils/_backups/restore_and_move/apply_move.py",
        ),
        (
            "backups/restore_and_move/test_switch.py",
            "backups/restore_and_move/test_stop_and_start.py",
            "backups/restore_and_move/test_operations.py",
            "sweep/test_data.py",
        ),
    ),
    "undo": Area(
        (
            "module_utils/_backups/restore_and_move/undo.py",
            "module_utils/_backups/restore_and_move/history.py",
            "module_utils/_backups/restore_and_move/apply_history.py",
        ),
        ("backups/restore_and_move/test_history.py", "backups/restore_and_move/test_operations.py", "released/test_data_history.py"),
    ),
    "snapshots": Area(
        ("module_utils/_backups/restic/snapshots.py",),
        ("backups/restic/test_snapshots.py", "backups/restic/test_snapshot_choice.py", "backups/restore_and_move/test_restore_plans.py"),
    ),
    "rollback": Area(
        (
            "module_utils/_services/rollout/on_failure.py",
            "module_utils/_services/rollout/unverified.py",
            "module_utils/_services/rollout/apply_verification.py",
            "module_utils/_services/rollout/stuck.py",
        ),
        (
            "services/test_second_run.py",
            "services/test_stale_records.py",
            "released/test_release_record.py",
            "services/test_failures.py",
            "services/test_port_changes.py",
            "stacks/test_releases.py",
            "sweep/test_releases.py",
        ),
    ),
    "locks": Area(
        ("module_utils/_base/engine/lock.py", "module_utils/_base/engine/kept_lock.py", "module_utils/_base/core/apply_lock.py"),
        ("base/core/test_one_run.py", "base/core/test_kept_lock.py", "base/core/test_deploy_queue.py"),
    ),
    "checks": Area(
        ("module_utils/_services/http_checks/answers.py", "module_utils/_services/http_checks/rounds.py"),
        (
            "services/http_checks/test_baseline.py",
            "services/http_checks/test_rounds.py",
            "services/http_checks/test_comparison.py",
            "services/http_checks/test_blame.py",
            "services/http_checks/test_modules.py",
        ),
    ),
    "firewall": Area(("module_utils/_firewall/apply.py",), ("firewall", "action/test_firewall.py")),
    "guard": Area(
        ("module_utils/_firewall/apply_guard.py", "module_utils/_firewall/guard_service/apply_guard_encryption.py"),
        (
            "firewall/guard_service/test_guard.py",
            "firewall/guard_service/test_guard_kernel.py",
            "firewall/encryption/test_encryption_order.py",
        ),
    ),
    "exec": Area(("action/_exec.py",), ("operations/test_exec.py", "playbooks/test_exec.py"), markers="not slow"),
}


def configuration(area: Area, command: list[str], timeout: float) -> str:
    """The file for cosmic-ray. In this code, most `|` are in annotations, where a mutant changes nothing."""
    return f"""
[cosmic-ray]
module-path = {json.dumps([f"plugins/{file}" for file in area.files])}
timeout = {timeout:.1f}
excluded-modules = []
test-command = {json.dumps(shlex.join(command))}
distributor.name = "local"
filters.operators-filter.exclude-operators = ["core/ReplaceBinaryOperator_BitOr_.*"]
"""


def sample(name: str, seconds: float) -> tuple[int, list[str]]:
    """Test mutants of an area. Returns their number, and the diffs of the survivors."""
    area, copy = AREAS[name], FOLDER / name
    shutil.rmtree(copy, ignore_errors=True)
    subprocess.run(["git", "-c", "advice.detachedHead=false", "clone", "--quiet", CHECKOUT, copy], check=True, timeout=300)
    environment = dict(os.environ)

    def run(*argv: str | Path, accepted: int = 0) -> str:
        done = subprocess.run(argv, cwd=copy, env=environment, capture_output=True, text=True, check=False, timeout=seconds + 1800)
        if done.returncode not in (0, accepted):
            sys.exit(f"{name}: {shlex.join(map(str, argv))} has failed:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
        return done.stdout

    tests = [str(CHECKOUT / ".venv/bin/pytest"), "-qx", "-m", area.markers, *(f"tests/unit/{test}" for test in area.tests)]
    began = time.monotonic()
    run(*tests)
    (copy / "ray.toml").write_text(configuration(area, tests, timeout=30 + 3 * (time.monotonic() - began)))
    # Python takes bytecode for current if a mutant has the size and the second of the one before
    environment["PYTHONDONTWRITEBYTECODE"] = "1"
    for file in map(Path, area.files):
        for cached in (copy / "plugins" / file.parent).glob(f"__pycache__/{file.stem}.*"):
            os.remove(cached)
    run(PROGRAMS / "cosmic-ray", "init", "ray.toml", "ray.sqlite")
    run(PROGRAMS / "cr-filter-operators", "ray.sqlite", "ray.toml")
    run("timeout", f"{seconds:.0f}", PROGRAMS / "cosmic-ray", "exec", "ray.toml", "ray.sqlite", accepted=TIMED_OUT)
    return outcomes(copy / "ray.sqlite")


def outcomes(session: Path) -> tuple[int, list[str]]:
    """The number of tested mutants in a database of cosmic-ray, and the diffs of the survivors."""
    # only the environment of `make mutants` has it
    from cosmic_ray.work_db import use_db

    with use_db(str(session)) as database:
        results = [result for _job, result in database.results if result.test_outcome in ("killed", "survived")]
    return len(results), [result.diff for result in results if result.test_outcome == "survived"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=60)
    parser.add_argument("areas", nargs="*")
    arguments = parser.parse_args()
    names = arguments.areas or list(AREAS)
    if unknown := set(names) - set(AREAS):
        parser.error(f"there is no area {', '.join(sorted(unknown))}. Use {', '.join(AREAS)}.")
    for name in names:
        count, survivors = sample(name, arguments.minutes * 60 / len(names))
        (FOLDER / f"{name}.diff").write_text("\n".join(survivors))
        print(f"{name}: the tests find {count - len(survivors)} of {count} mutants. Survivors: .build/mutants/{name}.diff", flush=True)


if __name__ == "__main__":
    main()
