# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Creates a swarm on three virtual machines: ``make demo``.

Installs missing packages, starts the lab ``LAB_NAME`` (demo) and runs ``site.yml`` twice. The second run must not change anything. Then
``report.yml`` tests the swarm with traffic and draws it as a page. Prints the results and the durations. The lab keeps running. Uses the
Python of this machine, since the virtual environment does not exist at the start.
"""

import json
import os
import re
import sys
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import IO, Any

from phases import CHECKOUT, Phase, PhaseFailed, Track, run

LOGS = CHECKOUT / ".build" / "demo"
REPORT = LOGS / "report.json"
PAGE = LOGS / "swarm.html"
LAB_NAME = os.environ.get("LAB_NAME") or "demo"
NODES = 3
LAB = f"tests/lab/lab --name {LAB_NAME}"
PLAYBOOK = ["ansible-playbook", "-i", "inventories/lab"]


def changes(log: str) -> dict[str, int]:
    """``{host: changed}`` from the play recap in the output of ansible-playbook."""
    recap = log.rpartition("PLAY RECAP")[2]
    found = re.findall(r"^(\S+)\s*: ok=\d+\s+changed=(\d+)\s", recap, flags=re.MULTILINE)
    return {host: int(count) for host, count in found}


def require_no_change(phase: Phase) -> None:
    counts = changes(phase.log.read_text(errors="replace"))
    if not counts:
        raise phase.failure("there is no play recap in the output")
    changed = [f"{host} changed={count}" for host, count in counts.items() if count]
    if changed:
        raise phase.failure(f"the second run changed hosts: {', '.join(changed)}")


def require_passed_tests(phase: Phase, path: Path) -> None:
    """The playbook shows failed tests on its page, and does not fail."""
    failed = json.loads(path.read_text(encoding="utf-8"))["failed"] if path.exists() else [f"it did not write {path}"]
    if failed:
        raise phase.failure("\n".join(failed))


def print_report(path: Path) -> None:
    """Print the tables of the report of ``verify.yml``, and the skipped tests."""
    report: dict[str, Any] = json.loads(path.read_text(encoding="utf-8"))
    for heading in ("nodes", "networks", "services", "tests"):
        print(f"\n{heading.capitalize()}")
        for line in table(report[heading]):
            print(f"  {line}")
    for line in report["skipped"]:
        print(f"  not tested: {line}")


def table(rows: Sequence[Mapping[str, Any]]) -> list[str]:
    """The rows as aligned lines. The first line has the names of the columns."""
    if not rows:
        return ["none"]
    names = list(dict.fromkeys(name for row in rows for name in row))
    cells = [names, *([as_text(row.get(name)) for name in names] for row in rows)]
    widths = [max(len(line[column]) for line in cells) for column in range(len(names))]
    return ["  ".join(text.ljust(width) for text, width in zip(line, widths, strict=True)).rstrip() for line in cells]


def as_text(value: Any) -> str:
    if value is None:
        return "-"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, list):
        return ", ".join(map(as_text, value)) or "-"
    return str(value)


def environment() -> dict[str, str]:
    return os.environ | {
        "LAB_NAME": LAB_NAME,
        "PATH": f"{CHECKOUT / '.venv' / 'bin'}{os.pathsep}{os.environ.get('PATH', os.defpath)}",
        "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
        "ANSIBLE_NOCOLOR": "1",
    }


def prepare(out: IO[str], env: Mapping[str, str]) -> list[Phase]:
    packages = Phase("Debian packages", ["make", "--no-print-directory", "system"], LOGS / "packages.log")
    venv = Phase("virtual environment from PyPI", ["make", "--no-print-directory", "venv", "CONTROLLER_ONLY=1"], LOGS / "venv.log")
    # The demo always starts with new machines.
    # The virtual environment is created at the same time, so its Python cannot run the lab yet.
    program = f"{sys.executable} {LAB}"
    boot = f"{program} down && {program} up --nodes {NODES}"
    lab = Phase(f"lab: image, and {NODES} nodes", ["sh", "-c", boot], LOGS / "lab.log")
    return [*run(out, Track([packages], env)), *run(out, Track([lab], env), Track([venv], env))]


def provision(out: IO[str], env: Mapping[str, str]) -> list[Phase]:
    site = Phase("site.yml on new machines", [*PLAYBOOK, "playbooks/site.yml"], LOGS / "site.log")
    again = Phase("site.yml, second run", [*PLAYBOOK, "playbooks/site.yml"], LOGS / "site-again.log")
    # the report runs the tests of verify.yml, so they run only once
    files = json.dumps({"verify_report_path": str(REPORT), "report_path": str(PAGE)})
    report = Phase("report.yml, with doctor and verify", [*PLAYBOOK, "playbooks/report.yml", "--extra-vars", files], LOGS / "report.log")
    done = list(run(out, Track([site, again], env)))
    require_no_change(again)
    done += run(out, Track([report], env))
    require_passed_tests(report, REPORT)
    return done


def next_steps() -> str:
    return f"""
The lab "{LAB_NAME}" is running. Try:
  {LAB} ssh node1            open a shell on a node
  {LAB} exec node1 -- docker service ls
  {LAB} status
The logs are in {LOGS.relative_to(CHECKOUT)}/. To remove the lab:
  make lab-down LAB_NAME={LAB_NAME}

Open the picture of the swarm in a browser:
  {PAGE.as_uri()}"""


def main() -> int:
    out = sys.stdout
    LOGS.mkdir(parents=True, exist_ok=True)
    for path in (REPORT, PAGE):
        path.unlink(missing_ok=True)
    env = environment()
    started = time.monotonic()
    try:
        phases = prepare(out, env) + provision(out, env)
    except PhaseFailed as error:
        print(f"\nThe demo stopped after {time.monotonic() - started:.0f} s. {error}", file=sys.stderr)
        print(f"The lab can still be running. To remove it, run `make lab-down LAB_NAME={LAB_NAME}`.", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print(f"\nInterrupted. The lab can still be running. To remove it, run `make lab-down LAB_NAME={LAB_NAME}`.", file=sys.stderr)
        return 130
    took = time.monotonic() - started
    print_report(REPORT)
    print("\nDurations")
    for phase in phases:
        print(f"{phase.seconds:6.1f} s  {phase.title}")
    print(f"{took:6.1f} s  total. The second run of site.yml changed nothing.")
    print(next_steps())
    return 0


if __name__ == "__main__":
    sys.exit(main())
