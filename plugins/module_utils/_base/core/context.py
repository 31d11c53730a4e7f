# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the controller sends to a module besides the options of the user.

Inside the collection, a field stands among the options, with a leading underscore. Between the controller and the host, all fields
travel in one record, which is in no argument spec, result or journal. Approved plans cover the names of the fields of `daemon_config`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import Any, TypeVar

OPTION = "_context"
Values = Mapping[str, Any]
Family = TypeVar("Family", bound="Context")


@dataclass(frozen=True)
class Context:
    """The fields of several families. A user's own task gets the defaults, except for the fields that its action plugin sets."""

    run: Values = field(default_factory=dict)  # the holder of the locks
    inventory: Values = field(default_factory=dict)  # the hosts, for the names of nodes
    by_name: bool = False  # the user does not have the positions of the entries
    sensitive: Sequence[str] = ()  # the secrets in the options
    site: Values = field(default_factory=dict)  # what other phases create or use
    bridges: Values | None = None  # what a new bridge must not cover
    declared: Sequence[str] = ()  # the objects of other roles, which `exclusive` keeps
    unlisted: Sequence[str] = ()  # the kinds in which a plan looks for objects without an entry
    has_gap: bool = False  # Ansible has skipped a file of the inventory, so the run may not remove
    requires_answer: bool = False  # a published port that is dead fails the run
    returns_effects: bool = False  # as a plan does
    registries: Sequence[Values] = field(default=(), repr=False)  # to ask for the builds of services that the module does not define

    @classmethod
    def of(cls: type[Family], options: Values) -> Family:
        """Return the fields of this family among the options."""
        return cls(**{each.name: value for each in fields(cls) if (value := options.get(f"_{each.name}")) is not None})


@dataclass(frozen=True)
class ContainersContext(Context):
    """For the module `containers`."""

    availability: str = "active"
    attached: Sequence[str] = ()  # the containers that get their networks from the list of attachments
    compares: bool = False  # a new container must serve the ports of the one that it replaces
    defers_ports: bool = False  # a later task judges the ports that do not answer yet
    unjudged: Sequence[str] = ()  # for that task: these containers
    served: Sequence[str] = ()  # and the ports that have answered before the run


@dataclass(frozen=True)
class ServicesContext(Context):
    """For the modules `services` and `stacks`. Only `stacks` has the last four fields."""

    progress: Values | None = None
    listeners: Sequence[dict[str, Any]] = ()  # the ports in use on each host
    subnets: Values = field(default_factory=dict)  # of the networks after the earlier plans of the run
    volume_nodes: Values = field(default_factory=dict)
    shared_volumes: Sequence[str] = ()  # those of the inventory that are no local data
    container_databases: Sequence[Values] = ()  # the standalone containers that run a database server
    backups: Sequence[Values] = ()
    checks: Sequence[Values] = ()
    skip_checks: bool = False
    noted: Sequence[Values] | None = None  # the baseline, if a later task verifies the release
    only_changed: bool = False  # a later task waits for the other services
    only_waits: bool = False  # this is that task
    unready: Sequence[str] | None = None  # the services that did not run when the run was planned
    changed_earlier: Sequence[str] = ()  # the services that other phases or waves of the run change
    spares_failing: bool = False  # a deploy of other services does not fail for them
    drained: Sequence[str] = ()  # the hosts that the inventory drains
    warned: bool = False  # the plan has shown the warnings
    judged_together: bool = False  # the plan of a playbook has the faults between services
    compare_tags: bool = False
    roll_back: Sequence[str] = ()
    timeout_name: str = "wait_timeout"
    pins: Values = field(default_factory=dict)  # from the plan of all waves
    builds: Values = field(default_factory=dict)  # likewise
    continued: Sequence[str] | None = None  # the stacks that have a later wave
    keep_unproved: bool = False  # a later wave verifies the release
    proved: Sequence[str] = ()  # the services of earlier waves that this one verifies
    plans: Values = field(default_factory=dict)  # those that the playbook has just shown
    planned: Values = field(default_factory=dict)  # what earlier roles would create in check mode
    host_addresses: Values = field(default_factory=dict)
    stack_owners: Values = field(default_factory=dict)  # of the stacks that have one


@dataclass(frozen=True)
class NetworksContext(Context):
    """For the modules `networks`, `ingress_network` and `attachments`, and for the networks of `containers`."""

    tested_networks: Values | None = None
    container_nodes: Sequence[str] | None = None  # where the role can move containers
    removals: Values = field(default_factory=dict)  # the services that the run removes later
    bypass: Values | None = None
    stage: str = "prepare"  # of a replacement with a bypass
    move: Values | None = None  # of all containers to another network
    swarm_networks: Values = field(default_factory=dict)  # those that an earlier task creates
    network_traits: Values = field(default_factory=dict)  # of the networks that an earlier task creates


@dataclass(frozen=True)
class FirewallContext(Context):
    """For the module `firewall`."""

    can_install: bool = False  # the caller installs missing packages
    can_restart: bool = False  # the caller restarts Docker if its rules stay lost
    leaving: Sequence[Values] = ()  # the ports that keep their limits for now
    only_demotion: bool = False
    only_limits: bool = False
    without_swarm: bool = False  # act whether or not the host is in a swarm


@dataclass(frozen=True)
class HostContext(Context):
    """For the modules `daemon_config` and `host`."""

    role: Values | None = None  # the variables of the role engine
    installed: str | None = None  # "done" or "up_to_date"
    needs: Values | None = None  # what Docker awaits at boot
    reloads_later: bool = False  # the end of the module `_phases` makes systemd read what only the next start of Docker needs


@dataclass(frozen=True)
class ClusterContext(Context):
    """For the modules `cluster_info`, `membership`, `nodes` and `restore`."""

    name: str | None = None  # to resolve on the host
    sources: Sequence[str] = ()  # the volumes and folders to test for data
    restarted: bool = False  # the run has just restarted Docker
    storage: Values = field(default_factory=dict)  # the mounts of each node
    isolation: Values | None = None
    awaits_mesh: bool = False  # the host has just joined a swarm with an ingress network


@dataclass(frozen=True)
class DiagnosisContext(Context):
    """For the modules `evidence`, `preflight_host` and `probe`."""

    details: bool = False
    watch: int = 0  # seconds
    repeat: Sequence[Values] = ()  # the checks to send during the watch
    members: str = "none"  # the ports that two members test
    untested: Sequence[str] = ()  # the nodes that send no test packet
    firewall: bool = False  # ESP must also pass the firewall
    attempts: str = ""  # the tests of isolation, as JSON
    outside: bool = False  # the host is not in the swarm


_KEYS = frozenset(f"_{each.name}" for family in Context.__subclasses__() for each in fields(family))


def split(options: Values) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the options of the argument spec, and the fields that are set."""
    public = {name: value for name, value in options.items() if name not in _KEYS}
    private = {name: value for name, value in options.items() if name in _KEYS and value is not None}
    return public, private


def packed(options: Values) -> dict[str, Any]:
    """Return the options as a host gets them."""
    public, private = split(options)
    return {**public, OPTION: private} if private else public
