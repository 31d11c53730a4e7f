# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a task knows: the site, the hosts of the play, and what they have reported. All decisions take it as their only argument."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._inventory.gaps import Gap
from .._members.addresses import choose_addresses, only_for_ssh
from .._results.common import (
    LIVE_MANAGER_HOSTS,
    LIVE_MANAGER_INFO,
    LIVE_MANAGER_VIEW,
    SITE_PHASE,
    SITE_PLAN,
    STACKS_PLAN,
    Report,
    ShownPlan,
    View,
)
from .._results.result import Result
from .removals import removal_obstacle
from .site import Site
from .variables import Variables

SWARM_ROLES = ("ingress", "networks", "services", "stacks")
"""These roles change the swarm through a live manager, also if their play has none."""


PRUNE = "prune"
"""The last role of a user's plays. It calls other roles for what they have left to it."""


@dataclass(frozen=True)
class Hosts:
    """What follows from all hosts. One task compares them, so that the task of a host never looks at the others.

    `manager` changes the swarm: the first live manager, else the one that will create it. `addresses` are those that the run has chosen.
    `peers` are the addresses that the firewalls allow; they are `complete` if no node can be missing. `unlisted` are the nodes that the
    inventory lacks. Without `address_problems`, all addresses are known. `encrypted` is true if any network is or will be.
    `attachable` are the networks that containers can use. With `network_problems`, these two can be wrong. `defined` has what their
    plans must know about them before they exist, and `of_stacks` are those that stacks create. `mounts` is true if a service has any.
    """

    manager: str = ""
    addresses: Mapping[str, str] = field(default_factory=dict)
    address_problems: Sequence[str] = ()
    join_problems: Sequence[str] = ()
    """The addresses of the inventory with which new hosts cannot join. A run that joins no host can still allow them in the firewalls."""
    network_problems: Sequence[str] = ()
    peers: Sequence[str] = ()
    node_addresses: Sequence[str] = ()
    uses: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """Which of the peers are for what. See `Uses` in peers.py."""
    strays: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The addresses that no known node has. See `Strays` in peers.py."""
    unlisted: Sequence[str] = ()
    complete: bool = True
    encrypted: bool = False
    data_path_port: int = 0
    attachable: Sequence[str] = ()
    defined: Mapping[str, Json] = field(default_factory=dict)
    of_stacks: Sequence[str] = ()
    overlay_subnets: Mapping[str, str] = field(default_factory=dict)
    """The subnets that the inventory and its Compose files give to overlay networks, each with its network."""
    mounts: bool = False
    new_udp_ports: Sequence[int] = ()
    """The UDP ports that the routing mesh does not have yet."""
    limits: Sequence[Mapping[str, Any]] = ()
    """The limits of published ports that nodes can lack. See `NeededLimits` in limits.py."""
    leaving_ports: Sequence[Json] = ()
    """The ports that a later role or run will take from their services. They keep their limits."""
    newly_encrypted: Sequence[str] = ()
    """The encrypted networks that a swarm of several nodes does not have yet."""
    preflight_peers: Sequence[Json] = ()
    floating: Mapping[str, Any] = field(default_factory=dict)
    """Which hosts share each floating address. Empty if no node has the variable."""
    identities: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """How a module finds the name of a node in the inventory. See node_names.py."""


@dataclass(frozen=True)
class OwnPlay:
    """A play of the user, which calls our `role`.

    `hosts` are those of all its batches. `skipping` are those that a condition keeps out of the role.
    `limit` has all hosts that `--limit` allows, also outside of the play. It is None without this option.
    """

    role: str
    hosts: Collection[str] = ()
    skipping: Collection[str] = ()
    limit: Collection[str] | None = None
    runs_role: Callable[[str], bool] = lambda _host: True
    """Returns whether the conditions of the role are true for a host of another batch."""

    def allows(self, host: str) -> bool:
        """Return whether the run may change a host."""
        return self.limit is None or host in self.limit


@dataclass(frozen=True)
class Run:
    """One task on one host. `host` is the one on which its module runs.

    `targeted` are the hosts for which the play was started, `active` those that have not failed. The tags are those of the command line.
    A phase asks what its run has, and not who has started the run:
    - which phases: `applies`, `pending`, and the `plan` that was shown
    - which objects: the variables in `site`, which a deploy narrows (`is_whole`, `from_swarm`)
    - which hosts: `targeted`, `active`, `may_change` and `lost_hosts`

    The callers fill these from the fields below. A task is `planning`, or `in_site` as a phase of a plan, or neither.
    A deploy has the `selection` of its objects, and a single role in a user's play has `own_play`.
    """

    site: Site
    host: str
    targeted: Sequence[str]
    active: Sequence[str]
    check_mode: bool = False
    limited: bool = False
    tags: Sequence[str] = ("all",)
    skipped_tags: Sequence[str] = ()
    roles: Sequence[str] = ()
    """The role of the task and those that have included it, if they are of this collection."""
    planning: bool = False
    caller: str = ""
    """The host of the play whose task this is, if it is delegated. Tasks register their results there."""
    selection: Mapping[str, Any] = field(default_factory=dict)
    own_play: OwnPlay | None = None
    has_own_plays: Callable[[], bool] = lambda: False
    """Returns whether the command line also has plays of the user."""
    can_call_prune: Callable[[], bool] = lambda: True
    """Returns false if the plays of the command line certainly lack the role prune."""
    skipped_calls: Callable[[], str] = str
    """Returns why a failure in any play so far can have skipped a call of our roles, and its fix. Empty if none has."""
    inventory: Callable[[str], Mapping[str, Any]] | None = None
    """Returns the variables of a host without those of plays, roles, tasks and `-e`. None if all variables are those of the inventory."""

    @property
    def own(self) -> Variables:
        """Return the variables of the host."""
        return self.site[self.host]

    @property
    def info(self) -> Report:
        """Return what the role live_manager read on the host."""
        return self.info_of(self.host)

    @property
    def view(self) -> View:
        """Return what the role live_manager found in the reports of all hosts."""
        return self.result(LIVE_MANAGER_VIEW)

    @property
    def live_manager(self) -> str:
        """Return the first live manager, "" if there is none."""
        return self.site[self.caller or self.host].text("live_manager_host")

    @property
    def in_site(self) -> bool:
        """Return whether `site` or a deploy included the task as a phase: to read what its plan needs, or to apply it."""
        return SITE_PHASE.name in self.site[self.caller or self.host].raw

    @property
    def with_plan(self) -> bool:
        """Return whether the task makes a plan or is one of its phases, so that all selected roles run in their order."""
        return self.planning or self.in_site

    @property
    def plan(self) -> ShownPlan:
        """Return the plan that the task applies, {} if there is none. That of an earlier play does not count."""
        return self.result(SITE_PLAN) if self.in_site and not self.planning else {}

    @property
    def locked_plans(self) -> Mapping[str, Json]:
        """Return the plans of the manager that are still true, since the run has had the lock when it made them."""
        return self.result(STACKS_PLAN).get("plans", {}) if self.selection and not self.planning else {}

    def applies(self, *roles: str) -> bool:
        """Return whether the list of phases that the task belongs to has one of these roles."""
        if self.with_plan:
            return any(map(self.selects, roles))
        return self.own_play is not None and self.own_play.role in roles

    def pending(self, *roles: str) -> bool:
        """Return whether the run will apply one of these roles, and has changed nothing yet. So the reports lack its changes."""
        return self.planning and self.applies(*roles)

    def may_change(self, host: str) -> bool:
        """Return false if `--limit` excludes a host. A role can also change hosts outside of its play."""
        return self.own_play.allows(host) if self.own_play else host in self.targeted

    @property
    def lost_hosts(self) -> list[str]:
        """Return the hosts of the play that are unreachable or have failed. A deploy ends those that it does not need."""
        return [] if self.selection else [name for name in self.targeted if name not in self.active]

    @property
    def has_other_owners(self) -> bool:
        """Return whether other tasks of the command line can have entries, too."""
        return bool(self.own_play) or self.has_own_plays()

    @property
    def changes_swarm(self) -> bool:
        """Return false if `--limit` excludes the live manager. The swarm itself does not change then, unless the user names objects."""
        play = self.own_play
        if not play or play.role not in SWARM_ROLES:
            return bool(self.selection) or self.live_manager in ("", *self.targeted)
        manager = self.live_manager or self.hosts.manager
        if manager in ("", *self.targeted, *play.skipping):
            return True
        # with `serial`, the batch of the manager changes the swarm, unless it skips the role
        if manager in play.hosts:
            return not play.runs_role(manager)
        return any(map(play.allows, self.site.groups.managers))

    @property
    def known_hosts(self) -> list[str]:
        """Return the active hosts, and those that skip this role although the run has read them."""
        skipping = self.own_play.skipping if self.own_play else ()
        return [*self.active, *(name for name in skipping if name in self.reports)]

    @cached_property
    def removal_obstacle(self) -> Gap | None:
        """Return the file because of which this run removes nothing. A task for all hosts looks for it once."""
        return removal_obstacle(self.own)

    @cached_property
    def hosts(self) -> Hosts:
        """Return the comparison of all hosts."""
        return Hosts(**self.result(LIVE_MANAGER_HOSTS).get("hosts", {}))

    @cached_property
    def names(self) -> tuple[str, ...]:
        """Return all hosts of the swarm, its managers, and the hosts of the play."""
        return tuple(dict.fromkeys((*self.site.groups.hosts, *self.site.groups.managers, *self.targeted)))

    @cached_property
    def reports(self) -> dict[str, Report]:
        """Return what the role live_manager read on each host that answered."""
        return {name: self.info_of(name) for name in self.names if "membership" in self.info_of(name)}

    @cached_property
    def translated(self) -> set[str]:
        """Return the hosts without swarm_address that Ansible reaches through NAT or a forwarded port."""
        ssh_addresses = {name: self.configured_address(name) for name in self.names if not self.site[name].cluster_advertise_addr}
        return only_for_ssh(ssh_addresses, self.reports)

    @cached_property
    def chosen_addresses(self) -> tuple[dict[str, str], list[str]]:
        """Return the addresses of the hosts for which the inventory has none, and the problems with them."""
        configured = {name: self.configured_address(name) for name in self.names}
        return choose_addresses(configured, self.reports, self.site.groups.managers, self.translated)

    def result[Fields: Mapping[str, Any]](self, result: Result[Fields]) -> Fields:
        """Return what an earlier task registered, {} if nothing."""
        return self.site[self.caller or self.host].result(result)

    def info_of(self, host: str) -> Report:
        """Return what the role live_manager read on a host, {} if nothing."""
        return self.site[host].result(LIVE_MANAGER_INFO)

    def variable(self, name: str) -> Any:
        """Return a variable that a role defines for the task, with its templates rendered. Raises SwarmError if it is not set."""
        variables = self.site[self.caller or self.host]
        if name not in variables.raw:
            raise SwarmError(f"{name} is not set. Set it in the variables of the role.")
        return variables.template(variables.raw[name])

    def selects(self, *tags: str) -> bool:
        """Return whether the command line selects a task with these tags."""
        own = {"all", "tagged", *tags}
        return bool(own.intersection(self.tags)) and not own.intersection(self.skipped_tags)

    def configured_address(self, host: str) -> str:
        """Return the address, interface or name that the inventory has for a host."""
        return self.site[host].cluster_advertise_addr or self.site[host].text("ansible_host") or host

    def documents(self, hosts: Sequence[str]) -> list[Json]:
        """Return the hosts with their addresses and reports, for the functions that compare hosts. These also take `hostvars`."""
        documents = []
        for name in hosts:
            own = self.site[name]
            ssh_address = "" if name in self.translated else own.text("ansible_host")
            chosen, _problems = self.chosen_addresses
            documents.append(
                {
                    "inventory_hostname": name,
                    "ansible_host": ssh_address,
                    "swarm_address": chosen.get(name) or own.cluster_advertise_addr,
                    "swarm_data_path_addr": own.cluster_data_path_addr,
                    LIVE_MANAGER_INFO.name: self.info_of(name),
                }
            )
        return documents


def playbook_variable(run: Run, name: str, convert: Callable[[Any], Any]) -> Any:
    """Return a variable of a playbook, which is text after `-e name=value`. None if it is not set or has another type."""
    value = run.own.template(run.own.raw.get(name))
    try:
        return convert(value) if value else None
    except TypeError:
        return None
