# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The drawn month on the simulation. A failure prints its shortest sequence, and the command that repeats it."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.programs("unshare", "ip")
TESTS = Path(__file__).resolve().parents[2]


FOUND_FAULTS = "108 119 128 134 137 258 359 378 1000 1005 1013 1015 1019 1027 1032 1063 3032 3041 3058 3063 3134"
"""These seeds found faults that the first 90 miss."""
SLOW = ("2-45", "46-90", FOUND_FAULTS, "2001-2030", "3001-3030")


@pytest.mark.parametrize("seeds", ["1 2000 3000", *(pytest.param(seeds, marks=pytest.mark.slow) for seeds in SLOW)])
def test_each_month_keeps_the_six_rules(seeds: str) -> None:
    command = [sys.executable, "-m", "month", *seeds.split()]
    done = subprocess.run(command, env={**os.environ, "PYTHONPATH": str(TESTS)}, capture_output=True, text=True, timeout=3600, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_judge_knows_nothing_of_the_collection() -> None:
    loaded = "import sys, month.living; print(*(name for name in sys.modules if name.startswith(('ansible', 'fakes', 'month.simulation'))))"
    done = subprocess.run([sys.executable, "-c", loaded], cwd=TESTS, capture_output=True, text=True, timeout=600, check=True)
    assert done.stdout.split() == []
