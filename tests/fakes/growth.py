# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the CPU time of two sizes of an input. Unlike a limit in seconds, this ratio is the same on a slow or busy machine."""

import gc
import time
from collections.abc import Callable

FACTOR = 8
LINEAR = 20
"""The limit for the ratio. Linear time has 8."""
QUADRATIC = FACTOR**2
ATTEMPTS = 5
"""Another process can disturb one measurement, but it cannot make quadratic code look linear each time."""

Work = Callable[[], object]


def cpu_seconds(work: Work) -> float:
    """Run `work`, and return its CPU time. The garbage collector pauses, since its time depends on the objects of other tests."""
    gc.disable()
    try:
        start = time.process_time()
        work()
        return time.process_time() - start
    finally:
        gc.enable()


def assert_growth(prepare: Callable[[int], Work], size: int, below: int = LINEAR) -> None:
    """Compare this size with an eighth of it. `prepare` builds the input of a size, and returns the work to measure."""
    small_size = size // FACTOR
    # the first run fills the caches
    prepare(small_size)()
    ratios = []
    for _attempt in range(ATTEMPTS):
        small_seconds = cpu_seconds(prepare(small_size))
        large_seconds = cpu_seconds(prepare(size))
        ratios.append(round(large_seconds / small_seconds, 1))
        if ratios[-1] < below:
            return
    raise AssertionError(f"the size {size} takes {ratios} times as long as the size {small_size}")
