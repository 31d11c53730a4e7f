# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What survives when the module `services` ends to show its progress, and starts again."""

from __future__ import annotations

from dataclasses import asdict, dataclass, field

from ..._base.core.progress import Watch
from ..._base.core.table import Json
from ..releases.release import Release


@dataclass(frozen=True)
class RunState:
    """It passes the controller as JSON, so it has no secrets. The lists have the names of services."""

    updated: list[str] = field(default_factory=list)
    created: list[str] = field(default_factory=list)
    rolled_back: list[str] = field(default_factory=list)
    resumed: list[str] = field(default_factory=list)
    """Those with the unverified release of an earlier run that this run cannot roll back. The others count as `updated`."""
    taken: list[str] = field(default_factory=list)
    """Those whose record of an unverified release this run has written or taken over."""
    placed: list[str] = field(default_factory=list)
    """Those that the run creates, or whose placement it changes."""
    removed: dict[str, str] = field(default_factory=dict)
    """By ID."""
    deployed: list[str] = field(default_factory=list)
    """The subjects for which this run has recorded a deploy, such as "stack shop"."""
    forced: dict[str, int] = field(default_factory=dict)
    """The number of forced updates that each service must have."""
    replacing: dict[str, float | None] = field(default_factory=dict)
    """When the run first saw each update that replaces tasks, on the clock of the Engine."""
    cutovers: dict[str, bool] = field(default_factory=dict)
    """Those that a cutover has started, and whether a failure rolls them back."""
    attempts: dict[str, dict[str, str]] = field(default_factory=dict)
    """The node of each task that could not start, by service and task."""
    paused: dict[str, Json] = field(default_factory=dict)
    """The progress of each update that the run found paused, and rolls back."""
    unready: dict[str, bool] = field(default_factory=dict)
    """For each service that the run does not change, whether it lacked tasks before the first step."""
    # the memories of `with_repeats`, `OtherClients`, `PortTests` and `CheckTests`
    failures: Json = field(default_factory=dict)
    others: Json = field(default_factory=dict)
    ports: Json = field(default_factory=dict)
    checks: Json = field(default_factory=dict)
    release_lists: Json = field(default_factory=lambda: asdict(Release()))

    @classmethod
    def of(cls, watch: Watch | None) -> RunState:
        """Return the state that the last run has left. The `watch` shares its lists and dictionaries, and hands them to the next one."""
        state = cls(**watch.kept) if watch else cls()
        if watch:
            watch.kept = vars(state)
        return state

    @property
    def release(self) -> Release:
        """What the run reports to the controller. It shares its lists with this state."""
        return Release(**self.release_lists)

    @property
    def changed(self) -> set[str]:
        """The services that the run has written."""
        return {*self.updated, *self.created, *self.rolled_back}

    @property
    def old_failures(self) -> set[str]:
        """The services that lacked tasks before the run, and that it has not written."""
        return {name for name, is_unready in self.unready.items() if is_unready} - self.changed

    @property
    def released(self) -> list[str]:
        """The services for which a rollback by Docker is a failure of this run."""
        return [*self.updated, *self.resumed]
