# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs cosmic-ray on the code whose faults cost data or an outage, and lists the mutants that no test finds.

It changes a copy of the last commit in .build/mutants. cosmic-ray takes its mutants in random order, so a limited time gives a sample.

Usage: make mutants [MINUTES=60] [AREAS="locks checks"]
"""

import argparse
import json
import os
import shlex
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
FOLDER = CHECKOUT / ".build" / "mutants"
PROGRAMS = Path(sys.executable).absolute().parent
TIMED_OUT = 124


@dataclass(frozen=True)
class Area:
    """Files below plugins, and their tests below tests/unit. `markers` selects among these tests. `plans` adds a folder of golden plans."""

    files: tuple[str, ...]
    tests: tuple[str, ...]
    markers: str = "not playbook and not slow"
    plans: str = ""

    def selection(self) -> list[str]:
        """The arguments for pytest."""
        arguments = ["-m", self.markers]
        if self.plans:
            arguments += ["-k", f"not test_cases.py or test_plan[{self.plans}-", "tests/unit/plans/test_cases.py"]
        return arguments + [f"tests/unit/{test}" for test in self.tests]


@dataclass
class Outcomes:
    """The diffs of the tested mutants. A timeout can be an endless loop or a busy machine, so it proves nothing."""

    found: list[str] = field(default_factory=list)
    survivors: list[str] = field(default_factory=list)
    timeouts: list[str] = field(default_factory=list)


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
            "module_utils/_services/releases/on_failure.py",
            "module_utils/_services/releases/unverified.py",
            "module_utils/_services/releases/apply_verification.py",
            "module_utils/_services/progress/stuck.py",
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
        ("module_utils/_services/http_checks/answers.py",),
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
    "membership": Area(
        (
            "module_utils/_cluster/membership/plan.py",
            "module_utils/_cluster/membership/problems.py",
            "module_utils/_cluster/membership/quorum.py",
            "module_utils/_cluster/membership/replaced_managers.py",
        ),
        (
            "cluster/membership",
            "cluster/nodes/test_quorum.py",
            "operations/swarm/test_compare_hosts.py",
        ),
        plans="membership",
    ),
    "firewall_plan": Area(
        (
            "module_utils/_firewall/rules/plan.py",
            "module_utils/_firewall/rules/peers.py",
            "module_utils/_firewall/rules/ssh_guard.py",
            "module_utils/_firewall/limits.py",
        ),
        (
            "firewall/rules",
            "firewall/test_limits.py",
            "firewall/test_unset_published.py",
            "firewall/test_summary.py",
            "firewall/backends/test_switch_backend.py",
            "firewall/backends/test_nftables.py",
        ),
    ),
    "networks": Area(
        (
            "module_utils/_networks/definitions/plan.py",
            "module_utils/_networks/definitions/problems.py",
            "module_utils/_networks/definitions/address_plan.py",
        ),
        (
            "networks/test_conditions.py",
            "networks/test_address_plan.py",
            "networks/test_mtu.py",
            "networks/test_kept_options.py",
            "networks/test_bridge_subnets.py",
            "networks/test_plan_and_run.py",
        ),
        plans="networks",
    ),
    "ingress": Area(
        ("module_utils/_operations/ingress/plan.py",),
        ("operations/ingress",),
        plans="ingress",
    ),
    "ports": Area(
        (
            "module_utils/_services/endpoints/plan.py",
            "module_utils/_services/endpoints/conflicts.py",
            "module_utils/_services/endpoints/port_change.py",
            "module_utils/_services/endpoints/port_order.py",
            "module_utils/_services/endpoints/taken_ports.py",
        ),
        (
            "services/test_port_conditions.py",
            "services/test_taken_ports.py",
            "services/test_port_changes.py",
            "services/test_cutovers.py",
        ),
        plans="services",
    ),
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


def sample(name: str, seconds: float) -> Outcomes:
    """Test mutants of an area."""
    area, copy = AREAS[name], FOLDER / name
    shutil.rmtree(copy, ignore_errors=True)
    subprocess.run(["git", "-c", "advice.detachedHead=false", "clone", "--quiet", CHECKOUT, copy], check=True, timeout=300)
    environment = dict(os.environ)

    def run(*argv: str | Path, accepted: int = 0) -> str:
        done = subprocess.run(argv, cwd=copy, env=environment, capture_output=True, text=True, check=False, timeout=seconds + 1800)
        if done.returncode not in (0, accepted):
            sys.exit(f"{name}: {shlex.join(map(str, argv))} has failed:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
        return done.stdout

    tests = [str(CHECKOUT / ".venv/bin/pytest"), "-qx", *area.selection()]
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


def outcomes(session: Path) -> Outcomes:
    """Read a database of cosmic-ray, which calls a mutant killed also after a timeout."""
    # only the environment of `make mutants` has it
    from cosmic_ray.work_db import use_db

    tested = Outcomes()
    with use_db(str(session)) as database:
        for _job, result in database.results:
            if result.output == "timeout":
                tested.timeouts.append(result.diff)
            elif result.test_outcome == "killed":
                tested.found.append(result.diff)
            elif result.test_outcome == "survived":
                tested.survivors.append(result.diff)
    return tested


def report(name: str, tested: Outcomes) -> None:
    (FOLDER / f"{name}.diff").write_text("\n".join(tested.survivors))
    (FOLDER / f"{name}-timeouts.diff").write_text("\n".join(tested.timeouts))
    count = len(tested.found) + len(tested.survivors)
    print(f"{name}: the tests find {len(tested.found)} of {count} mutants. Survivors: .build/mutants/{name}.diff", flush=True)
    if tested.timeouts:
        print(f"{name}: {len(tested.timeouts)} more timed out: .build/mutants/{name}-timeouts.diff", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=60)
    parser.add_argument("areas", nargs="*")
    arguments = parser.parse_args()
    names = arguments.areas or list(AREAS)
    if unknown := set(names) - set(AREAS):
        parser.error(f"there is no area {', '.join(sorted(unknown))}. Use {', '.join(AREAS)}.")
    for name in names:
        report(name, sample(name, arguments.minutes * 60 / len(names)))


if __name__ == "__main__":
    main()
