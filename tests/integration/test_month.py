# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drawn months on real Engines. Each passes the judge, and each of its steps ends as on the simulation.

MONTH_SEEDS chooses other months. Each begins with a new swarm, and leaves none.
"""

import json
import os
import sys
from dataclasses import asdict
from pathlib import Path

import pytest
from month.lab import Lab
from month.living import Month
from month.steps import draw
from stories.machines import CHECKOUT, Machines, run

pytestmark = pytest.mark.lab
EPISODES = 2
SEEDS = os.environ.get("MONTH_SEEDS", "87 823").split()


@pytest.mark.usefixtures("bare")
@pytest.mark.parametrize("seed", SEEDS)
def test_a_month_passes_and_is_that_of_the_simulation(machines: Machines, tmp_path: Path, seed: str) -> None:
    simulation = ["env", f"PYTHONPATH={CHECKOUT / 'tests'}", sys.executable, "-m", "month", seed, f"--episodes={EPISODES}", "--outcomes"]
    simulated = json.loads(run(simulation, timeout=600).stdout.splitlines()[0])
    plot, lab = draw(int(seed), EPISODES), Lab(machines, tmp_path)
    print(plot)
    month = Month(lab, tmp_path, lab.connection, print)
    try:
        month.live(plot)
    finally:
        month.repair()
        lab.clean()
    assert [asdict(outcome) for outcome in month.outcomes] == simulated
