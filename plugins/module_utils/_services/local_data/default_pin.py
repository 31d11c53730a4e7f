# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which services get the default pin.

Where another number of replicas would choose between copies of the data, or decide whether several tasks share a node, the user decides.
"""

from __future__ import annotations

from ..._base.core.constraint import named_node
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._cluster.nodes.model import hostname
from ..spec.auto_pin import AUTO, NEVER, has_auto_pin
from ..spec.local_data import (
    ABANDON_LABEL,
    CONCURRENT_LABEL,
    SHARED_LABEL,
    declares,
    label_entries,
    state_of,
)
from ..spec.schedule import schedule_of
from ..spec.scheduling import Candidates
from .data_change import one_task_per_node
from .database_mounts import database_mounts, possible_settings
from .homes import Homes, Subject
from .risks import read_only_first

CONSTRAINTS = "placement.constraints"


class DefaultPins(Homes):
    """Decides whether a service without `pinned: true` has a pin. Pins then chooses its node."""

    def _needs_node(self, service: Subject) -> bool:
        """Return whether Docker can start a task where the data of a service is not. Another node can get a label or a role."""
        own = service.values[CONSTRAINTS]
        if service.name not in self._users.by_name or any(map(named_node, own)):
            return False
        state = state_of(service.spec, self.storage)
        if self._users.by_name[service.name].is_job:
            # a job without a schedule has no next run that could miss its files
            has_own = schedule_of({"Spec": service.spec}) and any(data.kind == "volume" for data in state)
            return bool(has_own or self._node_of_owners(service))
        return bool(state or self._node_of_owners(service))

    def _no_pin(self, service: Subject, bound: str) -> tuple[bool | str, str]:
        """Return the option and the constraint for `pinned: false`. That alone does not end the default pin of a database."""
        is_database = bool(database_mounts(service.spec))
        if is_database and bound and has_auto_pin(service.before):
            homes = [hostname(node) for node in self.bound_copies(service, bound)] or [named_node(bound)]
            if not set(homes) <= set(service.abandoned):
                reason = f"without its pin, Docker could start it on another node with an empty database. Its data is on {', '.join(homes)}"
                fix = "Remove `pinned: false` (in a stack: its name in `unpinned`). To leave the data behind, add the service label "
                self.problems.append(Problem(service.item.where, reason, f"{fix}{ABANDON_LABEL}={','.join(homes)}"))
                return AUTO, bound
        if is_database and not bound and service.replicas == 1:
            # the history of its tasks still shows the copies that an earlier change has given up
            copies, given_up = self.copies(service), label_entries(service.before, ABANDON_LABEL)
            self.one_copy(service, [*copies[:1], *(node for node in copies[1:] if hostname(node) not in given_up)])
        self.remember(service.name, None)
        return NEVER, ""

    def _stay_together(self, service: Subject, bound: str) -> bool:
        """Return whether several replicas have the default pin. They follow a volume that they read, and get none for their own data."""
        if bound and "image" not in service.item.values and service.replicas <= max(service.replicas_before, service.earlier_replicas):
            # a restart or a scale to an earlier number leaves the tasks with their data
            return True
        state = [data for data in state_of(service.spec, self.storage) if data.is_for_one_task]
        is_cluster = any(declares(service.spec, CONCURRENT_LABEL, data) for data in database_mounts(service.spec))
        if is_cluster or one_task_per_node(service.spec) or any("{{" in data.source for data in state):
            return False
        if (bound or service.starts) and self._node_of_owners(service):
            return True
        has_data_there = bool(bound and state and service.current)
        if has_data_there:
            reason = (
                f"its data on {named_node(bound)} would be missing on other nodes. Only a service with one replica is pinned by default"
            )
            fix = f"To run all replicas with the data, set `pinned: true`. If all nodes have the files, name the mount in {SHARED_LABEL}"
            if database_mounts(service.spec):
                # several servers on one database are refused, also with a pin
                fix = "Run one replica"
            settings = possible_settings(service.spec)
            if max(service.replicas_before, service.earlier_replicas) <= 1:
                self.problems.append(Problem(service.item.where, reason, read_only_first(settings, fix)))
            elif "image" in service.item.values and not self.rolls_back and not database_mounts(service.spec):
                # another client has scaled it. That stops no `scale` and no rollback. A database has its own fault, which no pin mends
                reason = f"all its {service.replicas} replicas run on one node, {named_node(bound)}, and write to the same files"
                self.faults.append(Problem(service.item.where, reason, read_only_first(settings, f"Set `replicas: 1`. {fix}")))
        return has_data_there

    def _follows_others(self, name: str) -> bool:
        """Return whether a service belongs on the node of those whose data it mounts: it is a job, or only reads."""
        user = self._users.by_name.get(name)
        return bool(user and (user.is_job or not (user.written or user.has_own_volume)))

    def _node_of_owners(self, service: Subject) -> Item | None:
        """Find the node of the pinned services whose data a job or a reader mounts, if it can run there."""
        if not self._follows_others(service.name):
            return None
        follower = self._users.by_name[service.name]
        owners = [
            user for user in self._users.find(writing=follower.mounted, mounting=follower.written) if user.is_bound and not user.is_job
        ]
        if not follower.is_job:
            # a folder of the host often exists on each node
            owners = [user for user in owners if user.shared_volumes(follower)]
        owners.sort(key=lambda user: (not user.written & follower.mounted, user.name))
        homes = self.named_by(self.planned.get(service.name, ""))
        homes += [user.home for user in owners if user.home]
        suitable = Candidates(self.nodes).suitable(service.values)
        return next((node for node in homes if node in suitable), None)
