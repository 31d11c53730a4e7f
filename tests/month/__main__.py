# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lives drawn months on the simulation: `PYTHONPATH=tests python -m month 1-500`. Fails if one of them breaks a rule."""

import argparse
import json
import os
import subprocess
import sys
import tempfile
import traceback
from collections import defaultdict
from collections.abc import Callable
from dataclasses import asdict, dataclass
from pathlib import Path

from .judge import Violation
from .living import Month, Outcome
from .seen import NODES
from .shrinking import shrunk
from .steps import Plot, draw

CHECKOUT = Path(__file__).resolve().parents[2]
UNSHARE = ("unshare", "--map-root-user", "--net", "--mount", "--pid", "--fork", "--mount-proc", "--kill-child")
FOLDER = "MONTH_FOLDER"


@dataclass(frozen=True)
class Lived:
    """`plot` ends with the last step that has begun."""

    plot: Plot
    violation: Violation | None
    log: list[str]
    outcomes: list[Outcome]


def parse_arguments() -> argparse.Namespace:
    def seeds(text: str) -> range:
        first, _dash, last = text.partition("-")
        return range(int(first), int(last or first) + 1)

    parser = argparse.ArgumentParser(prog="python -m month", description=__doc__)
    parser.add_argument("seeds", nargs="+", type=seeds, help="a seed, or a range such as 1-500")
    parser.add_argument("--tree", type=Path, default=CHECKOUT, help="the collection to test, such as the checkout of an earlier version")
    parser.add_argument("--episodes", type=int, default=3, help="the length of a month; an episode has one to four runs")
    parser.add_argument("--shrink", type=int, default=1, metavar="N", help="shrink N failures of each kind")
    parser.add_argument("--log", action="store_true", help="print the output of all runs of a failure, and not only of the last one")
    parser.add_argument("--outcomes", action="store_true", help="print the outcome of each step as JSON, for the comparison with the lab")
    return parser.parse_args()


def isolated() -> int:
    """Start again in new namespaces, so that no module reaches this machine or another one."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "CI", "GIT")) and name != "TAG"}
    with tempfile.TemporaryDirectory(prefix="month-") as folder:
        environment |= {
            FOLDER: folder,
            "PYTHONHASHSEED": "0",
            "PYTHONPATH": str(CHECKOUT / "tests"),
            "PATH": f"{os.environ['PATH']}:/usr/sbin",
        }
        return subprocess.run(
            [*UNSHARE, sys.executable, *sys.orig_argv[1:]], env=environment, stdin=subprocess.DEVNULL, check=False
        ).returncode


def start_simulation(tree: Path, folder: Path) -> Callable[[Plot], Lived]:
    subprocess.run(["mount", "-t", "tmpfs", "month", folder], check=True)
    link = folder / "ansible_collections/meshwork/swarm"
    link.parent.mkdir(parents=True)
    link.symlink_to(tree)
    (folder / "ansible.cfg").write_text(f"[defaults]\nlocal_tmp = {folder}/tmp\n[inventory]\nenable_plugins = yaml\n")
    os.environ.update(ANSIBLE_CONFIG=str(folder / "ansible.cfg"), ANSIBLE_HOME=str(CHECKOUT / ".build/month"))

    # the clock comes before the import of Ansible, and Ansible before that of the collection
    from .simulation import clock

    clock.install()
    from .simulation.machines import Machines
    from .simulation.playbooks import Playbooks

    machines = Machines(folder)
    playbooks = Playbooks(tree, folder, machines, folder)
    from .simulation.world import Simulation

    def live(plot: Plot) -> Lived:
        log: list[str] = []
        violation = None
        with tempfile.TemporaryDirectory(dir=folder) as projects:
            connection = {node: {"ansible_host": address} for node, address in NODES.items()}
            month = Month(Simulation(machines, playbooks), Path(projects), connection, log.append)
            try:
                month.live(plot)
            except Violation as error:
                violation = error
            except Exception as error:  # noqa: BLE001 - it is shrunk like any other failure
                violation = Violation(0, f"{type(error).__name__} in {traceback.extract_tb(error.__traceback__)[-1].name}", error)
                log.append(traceback.format_exc(limit=-6))
            os.chdir(folder)
        return Lived(Plot(plot.first, plot.steps[: sum(line.startswith("==> ") for line in log)]), violation, log, month.outcomes)

    return live


def shrink(lived: Lived, live: Callable[[Plot], Lived]) -> Lived:
    def fails(plot: Plot) -> bool:
        violation = live(plot).violation
        return bool(violation) and violation.kind == lived.violation.kind

    return live(shrunk(lived.plot, fails))


def main(arguments: argparse.Namespace) -> int:
    live = start_simulation(arguments.tree.resolve(), Path(os.environ[FOLDER]))
    seeds = [seed for span in arguments.seeds for seed in span]
    failures: defaultdict[str, list[int]] = defaultdict(list)
    for seed in seeds:
        lived = live(draw(seed, arguments.episodes))
        if arguments.outcomes:
            print(json.dumps([asdict(outcome) for outcome in lived.outcomes]))
        if not lived.violation:
            continue
        failures[lived.violation.kind].append(seed)
        is_shrunk = len(failures[lived.violation.kind]) <= arguments.shrink
        lived = shrink(lived, live) if is_shrunk else lived
        print(f"Seed {seed} breaks {lived.violation}\n    {lived.plot}")
        for text in lived.log if arguments.log else lived.log[-1:]:
            print(*(f"    | {line}" for line in text.splitlines() if line), sep="\n")
        print(f"    To repeat it: PYTHONPATH=tests python -m month {seed} --episodes {arguments.episodes} --log", flush=True)
    for kind, failed in sorted(failures.items()):
        print(f"{kind}: seeds {' '.join(map(str, failed))}")
    print(f"{len(seeds) - sum(map(len, failures.values()))} of {len(seeds)} months have passed.")
    return int(bool(failures))


if __name__ == "__main__":
    given = parse_arguments()
    sys.exit(main(given) if FOLDER in os.environ else isolated())
