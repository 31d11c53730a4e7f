# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What has happened in the earlier plays of this run."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from .changes import expect, needed_to

reads_failures = needed_to("tell whether a failure has skipped a task")


class Failures(NamedTuple):
    """The hosts that have `failed` or were unreachable, and those whose failure a block has `rescued`."""

    failed: Sequence[str]
    rescued: Sequence[str]


@reads_failures
def failures() -> Failures:
    """Return the failures of all plays so far. The process of a task is a fork, so it has the statistics of the main process."""
    from ansible._internal._plugins._strategy import StrategyContext

    stats = StrategyContext._current.tqm._stats
    return Failures(sorted({*stats.failures, *stats.dark}), sorted(stats.rescued))


@reads_failures
def loaded_files(loader: Any) -> Mapping[str, Any]:
    """Return the content of each YAML file that this run has loaded, such as its playbooks, roles and included tasks."""
    expect(loader._FILE_CACHE, "the loader keeps no files")
    return dict(loader._FILE_CACHE)
