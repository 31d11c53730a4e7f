# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `firewall`, from reading the host to the last step."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, Callable, Protocol

from .._base.core.commands import Commands
from .._base.core.context import FirewallContext
from .._base.core.errors import SwarmError
from .._base.core.plan import Plan, Problem, Step
from .._base.core.waiting import look_until
from .._base.core.work import Reconciliation
from .._base.kernel.ports import programs
from .._base.system.host import Host
from . import apply_rollback
from .apply_guard_setup import guard_at_work, pause_guard, read_guard
from .backends.apply_firewalld import RELOAD, Firewalld, reload_firewalld
from .backends.apply_firewalld_nftables import FirewalldOnNftables, uses_nftables
from .backends.apply_iptables import Iptables
from .backends.apply_iptables_boot import restore_command
from .backends.apply_nftables import Nftables
from .blocked import Blocked, ClosedPort
from .docker_copy.read_copy import can_restore, read_closed
from .guard_service.read_networks import read_unprotected
from .guard_service.read_overlays import read_options_in_use
from .limits import kept_limits, named_ports, without
from .published_ports import DockerRules, open_to_all
from .read_backend import Active, choose, previous_backends, read_active, why_chosen
from .read_blocked import read_blocked
from .read_losses import GUARD_SECONDS, follows_firewalld, loss_message, read_losses
from .read_published_ports import read_docker_rules
from .read_stale_targets import removal_step
from .rules import guard
from .rules.model import ANY_SOURCE, ESP, OPTIONS, Desired, Entry, Layer, Published, parse_firewall, parse_published
from .rules.peers import Uses
from .rules.plan import (
    ABSENT,
    OUTGOING_TEXTS,
    OUTPUT_TEXTS,
    PUBLISHED_TEXTS,
    SWARM_TEXTS,
    Backend,
    Observed,
    Requires,
    current_published,
    last_options,
    plan,
    replace_previous,
    with_current,
    with_move,
)
from .rules.ssh_guard import read_connection, ssh_problems
from .summary import Line, summarize


class HostBackend(Backend, Protocol):
    """A backend on this host."""

    def read(self) -> Observed:
        """Read the current rules. Raises CommandFailed."""


EDGE_ON_NODE = Problem(
    "role",
    "this host is a node of a swarm, and edge would remove the rules for its ports",
    "use manager or worker. To only limit a port, set swarm_published and use the role firewall",
)
BACKENDS: Mapping[str, Callable[[Host], HostBackend]] = {
    "firewalld": Firewalld,
    "ufw": lambda host: Iptables(host, "ufw"),
    "nftables": Nftables,
    "iptables": Iptables,
}


class FirewallWork(Reconciliation[Observed]):
    """Opens the ports of the swarm for its hosts, and blocks them for all others."""

    deadline = 20.0
    uninterruptible = True

    def __init__(self, options: Mapping[str, Any], host: Host) -> None:
        """Parse the options of the module. Raises InvalidOption, CommandFailed."""
        self._host = host
        self._missing: list[str] = []
        self._docker: DockerRules | None = None
        self._lost: list[str] = []
        self._kept_limits: list[Published] = []
        self._opened: Sequence[str] | None = FirewallContext.of(options).site.get("opened")
        self._held: Sequence[str] | None = None
        self._closed_ports: list[ClosedPort] = []
        self._reloads = False
        self._pending = False
        self._has_applied = False
        self._options = options
        self._desired: Desired = parse_firewall(options)
        self._active = read_active(host)
        self._docker_follows = options["backend"] == "firewalld" and not self._active.firewalld and follows_firewalld(host)
        may_start = options["start_firewalld"] or (self._docker_follows and FirewallContext.of(options).can_restart)
        self._name, self._problems = choose(options["backend"], self._active, self._desired.present, bool(may_start))
        self._starts = self._name == "firewalld" and not self._active.firewalld and self._active.firewalld_installed
        self._connection = read_connection(host.ssh_connection()) if self._desired.present else None
        if not self._problems:
            blocked = ssh_problems(self._desired, self._connection, self._starts)
            self._problems = blocked + apply_rollback.rollback_problems(host, self._desired.confirm_within)
        self._backend: HostBackend = BACKENDS[self._name](host)
        if self._name == "firewalld" and uses_nftables(host):
            self._backend = FirewalldOnNftables(host, FirewallContext.of(options).only_limits, FirewallContext.of(options).can_install)
        self._previous = self._previous_backends(self._active)
        self._systemd = host.exists("/run/systemd/system")
        # None leaves the guard as it is
        self._guard: bool | None = options.get("keep_rules") if self._desired.present and self._systemd else False

    def _previous_backends(self, active: Active) -> tuple[str, ...]:
        """Return the other backends whose rules this run removes."""
        names = previous_backends(self._name, active)
        if isinstance(self._backend, FirewalldOnNftables):
            return tuple(name for name in names if name != "nftables" and self._desired.present)
        if self._desired.present:
            return names
        # the table with the limits outlasts a stop of firewalld
        has_table = "firewalld" in active.ours and self._options["backend"] == "auto"
        return tuple(name for name in names if name == "nftables" and has_table)

    def _read_docker(self) -> DockerRules:
        return read_docker_rules(self._host, self._name == "firewalld", self._active.docker)

    def read(self) -> Observed:
        """Read the current rules. If there is a problem already, nothing is read."""
        if self._problems:
            return Observed(self._name, problems=self._problems)
        # Docker's rules before a reload: rules that are missing afterwards were lost.
        if self._docker is None or self._docker.corrections or self._docker.stale:
            current = self._read_docker()
            if self._docker is None and current.restorable and can_restore(self._host):
                # A flush has come just before this run. The guard needs no restart of Docker.
                with guard_at_work():
                    current = look_until(self._read_docker, lambda rules: not rules.restorable, GUARD_SECONDS, pause=1.0)
            self._docker = replace(self._docker or current, corrections=current.corrections, stale=current.stale)
        previous = self._previous_backends(read_active(self._host)) if self._previous else ()
        others = {name: BACKENDS[name](self._host).read() for name in previous}
        installed = read_guard(self._host, bool(self._guard))
        if self._guard and (self._docker.closed or installed.closes_ports):
            self._docker = replace(self._docker, closed=self._still_closed(installed))
        if self._guard and self._docker.runs:
            installed = replace(installed, unprotected=read_unprotected(self._host))
        found = replace(self._backend.read(), previous=others, guard=installed, corrections=self._docker.corrections)
        if self._opened is not None and self._held is None and self._unlisted_limits(found):
            # Docker listens on a port until its last task has left it, also if no spec names it
            self._held = [port for port in programs() if port not in self._opened]
        is_edge = self._options.get("role") == "edge" and not FirewallContext.of(self._options).only_limits
        has_unset = None in (self._options["encrypted"], self._options["data_path_port"])
        if self._desired.present and (is_edge or has_unset):
            found = replace(found, in_use=read_options_in_use())
        if not self._desired.present and not FirewallContext.of(self._options).without_swarm:
            from .removal.read import read_remaining

            found = replace(found, remaining=read_remaining(self._host, found))
        if is_edge and found.in_use and last_options(found).get("data_path_port"):
            return replace(found, problems=(EDGE_ON_NODE,))
        # a firewalld that this run starts has no rules to read yet
        if self._desired.present and not (found.problems or self._starts):
            desired = parse_firewall(with_current(self._options, found))
            uses = Uses(**FirewallContext.of(self._options).site.get("uses", {}))
            found = replace(found, blocked=read_blocked(self._host, found, desired, self._docker, uses))
        return found

    def _still_closed(self, installed: guard.Guard) -> tuple[Problem, ...]:
        """Let the guard check the rules first. It can be new, or the administrator can just have loaded them."""
        if installed.outdated or not installed.running:
            return ()
        with guard_at_work():
            return tuple(look_until(lambda: read_closed(self._host), lambda closed: not closed, GUARD_SECONDS))

    def plan(self, found: Observed) -> Plan[Observed]:
        """Plan the steps from the current to the requested rules."""
        if self._desired.present:
            self._complete_options(found)
            problems = found.problems or ssh_problems(self._desired, self._connection, self._starts) or self._refuse_encryption(found)
            found = replace(found, problems=problems)
        own = plan(self._desired, found, self._backend)
        required = [step.call.package for step in own.steps if isinstance(step.call, Requires)]
        self._missing = required or list(found.missing)
        self._reloads |= any(step.action == RELOAD for step in own.steps)
        others = {name: BACKENDS[name](self._host) for name in found.previous}
        removals = {name: plan(ABSENT, found.previous[name], other) for name, other in others.items()}
        planned = replace_previous(tuple(removals.values()), own)
        if self._desired.present:
            left = [name for name, removal in removals.items() if removal.steps]
            planned = with_move(planned, left, why_chosen(self._options["backend"], self._name, self._active))
        rollback = [] if planned.problems else apply_rollback.rollback_actions(own, self._backend)
        rollback += [action for name, removal in removals.items() for action in apply_rollback.rollback_actions(removal, others[name])]
        complete = apply_rollback.with_rollback(planned, rollback, self._desired.confirm_within, os.getpid())
        self._pending |= len(complete.steps) > len(planned.steps)
        complete = self._with_guard(self._with_corrections(complete))
        docker = self._docker or DockerRules()
        blocked: Blocked = found.blocked or Blocked()
        self._closed_ports = list(blocked.unused)
        if not complete.problems:
            has_no_guard = self._options.get("keep_rules") and self._desired.present and not self._systemd and not self._is_encrypted
            warnings = (*docker.warnings, *blocked.warnings(), *([guard.NO_SYSTEMD_WARNING] if has_no_guard else ()))
            faults = (*blocked.faults(has_steps=bool(own.steps)), *self._cleartext(found), *self._after_flush(docker))
            complete = replace(complete, warnings=warnings, faults=faults)
        if self._desired.present or FirewallContext.of(self._options).without_swarm:
            return complete
        from .removal.plan import with_consequences

        return with_consequences(complete, found.remaining, docker.published | docker.published_in_ipv6)

    def _after_flush(self, docker: DockerRules) -> Iterator[Problem]:
        """Yield what a flush has left that only the administrator can mend."""
        if self._guard is not False:
            yield from docker.closed
        if self._desired.present:
            yield from (guard.replaced_problem(table, 4) for table in docker.replaced)

    def _unlisted_limits(self, found: Observed) -> list[Published]:
        listed = self._options.get("published")
        return [] if listed is None else without(parse_published(current_published(found)), parse_published(listed))

    def _complete_options(self, found: Observed) -> None:
        """Add what must stay to the requested rules, and note the limits that stay without an entry."""
        options = with_current(self._options, found)
        if found.blocked:
            options["opens_output"] = options["opens_output"] or found.blocked.needs_outgoing_rules
            options["openings"] = found.blocked.outgoing.openings
        open_ports = [*FirewallContext.of(options).leaving, *named_ports(self._held or ())]
        # a host without IPv6 has only the rule for IPv4 of a port that is open on purpose
        unlisted = [limit for limit in self._unlisted_limits(found) if 6 in found.runtime or ANY_SOURCE[4] not in limit.sources[4]]
        self._kept_limits = kept_limits(unlisted, open_ports)
        kept = [limit.shown() for limit in self._kept_limits]
        self._desired = parse_firewall({**options, "published": [*options["published"], *kept]})

    def _with_corrections(self, planned: Plan[Observed]) -> Plan[Observed]:
        """Give overruled rules of Docker their effect again. A rollback keeps that. A reload of firewalld removes them anyway."""
        if planned.problems or not self._desired.present:
            return planned
        steps = list(planned.steps)
        for correction in planned.before.corrections:
            if correction.lines and not (self._reloads or self._starts):
                command = restore_command(correction.key.family, correction.lines)
                steps.append(Step("update", "Docker", correction.describe(), Commands((command,))))
        if self._docker and not (self._reloads or self._starts):
            steps += map(removal_step, self._docker.stale)
        return replace(planned, steps=tuple(steps), after=replace(planned.after, corrections=()))

    def _with_guard(self, planned: Plan[Observed]) -> Plan[Observed]:
        """Add the steps for the guard.

        The guard comes before the rules, so that it covers a reload of firewalld. A rollback leaves it alone.
        """
        if self._guard is None or planned.problems:
            return planned
        packages = [step for step in planned.steps if isinstance(step.call, Requires)]
        rules = [step for step in planned.steps if step not in packages]
        found = planned.before.guard
        if self._has_applied:
            # A second start would add no further table, and the verification applies no step for a namespace that is new by then.
            found = replace(found, unprotected=())
        steps = (*packages, *guard.guard_steps(self._guard, found, rules), *rules)
        after = guard.Guard(installed=self._guard, enabled=self._guard, running=self._guard)
        return replace(planned, steps=steps, after=replace(planned.after, guard=after))

    @property
    def _is_encrypted(self) -> bool:
        return any(rule.subject == ESP for rule in self._desired.rules)

    def _refuse_encryption(self, found: Observed) -> tuple[Problem, ...]:
        """Refuse the first encrypted network of a host whose guard is known to be unable to protect it."""
        last = last_options(found)
        return tuple(self._cannot_guard(found)) if last and not last["encrypted"] and not self._has_applied else ()

    def _cannot_guard(self, found: Observed) -> Iterator[Problem]:
        if self._options.get("keep_rules") and self._is_encrypted:
            if not self._systemd:
                yield guard.NO_SYSTEMD
            elif not found.guard.can_mark:
                yield guard.CANNOT_MARK

    def _cleartext(self, found: Observed) -> Iterator[Problem]:
        """Yield why an encrypted network can send cleartext. Only a guard that has started knows what the kernel supports."""
        yield from self._cannot_guard(found)
        if found.guard.unprotected and self._has_applied and found.guard.can_mark:
            yield Problem(guard.NAME, f"it has {guard.no_table(found.guard.unprotected)}, {guard.CLEARTEXT}", guard.JOURNAL_FIX)
        has_guard = found.guard.running if self._guard is None else self._guard
        if self._desired.present and not (has_guard and found.guard.can_mark):
            yield from (correction.problem() for correction in found.corrections if not correction.lines)

    def final_results(self, found: Observed) -> Mapping[str, Any]:
        """Check what is known only after the last step. Raises SwarmError if the change has removed rules of Docker."""
        # with start_firewalld, the caller restarts an older Docker in any case
        if self._docker and (self._docker_follows or not self._starts):
            with guard_at_work():
                self._lost = read_losses(self._docker, self._read_docker, self._reloads, found.guard.running)
        if self._lost:
            raise SwarmError(loss_message(self._lost))
        return {}

    def apply_results(self) -> Mapping[str, Any]:
        """Return the rules of Docker that the change has removed."""
        return {"lost_docker_rules": self._lost} if self._lost else {}

    def summary(self, planned: Plan[Observed]) -> list[Line]:
        """Return the lines that stand for the steps of the backend in the plan of `site`."""
        return summarize(self._desired, planned, self._opened or ())

    def apply(self, step: Step) -> None:
        """Apply one step. Raises CommandFailed, and SwarmError if a package is not installed."""
        if isinstance(step.call, Requires):
            package = step.call.package
            raise SwarmError(f"Package {package} is not installed on this host. Install it, or use the role meshwork.swarm.firewall.")
        self._has_applied = True
        if step.action == RELOAD:
            reload_firewalld(self._host, step.call)
        else:
            self._host.do(step.call)

    def show(self, state: Observed) -> Mapping[str, Any]:
        """Return the peers and the rules, in force and at boot."""
        layers = {"in force": state.runtime, "at boot": state.permanent}
        return {name: _shown(families) for name, families in layers.items() if not all(layer.empty for layer in families.values())}

    def results(self, state: Observed) -> Mapping[str, Any]:
        """Return the results of the module."""
        docker = self._docker or DockerRules()
        results: dict[str, Any] = {
            "backend": self._name,
            "peers": [address for addresses in self._desired.peers.values() for address in addresses],
            "rules": [rule.shown() for rule in self._desired.rules],
            "reloads_firewalld": self._reloads,
            "starts_firewalld": self._starts,
            "confirmation_pending": self._pending,
            "docker_rules": docker.names,
            "missing_docker_rules": list(docker.missing),
            "open_ports": open_to_all(docker.published | docker.published_in_ipv6, self._desired),
            "missing_packages": self._missing,
        }
        if self._starts and not self._docker_follows:
            results["_restarts_docker"] = True
        if self._kept_limits:
            results["_kept_limits"] = [limit.shown() for limit in self._kept_limits]
        if self._closed_ports:
            results["_closed_ports"] = self._closed_ports
        if docker.user_rules:
            results["_user_rules"] = docker.user_rules
        return results


def _shown(families: Mapping[int, Layer]) -> dict[str, Any]:
    """Return the rules in force or at boot. Rules that are the same in all address families are shown once."""
    rules = {family: [_describe(entry, SWARM_TEXTS) for entry in layer.entries or ()] for family, layer in families.items()}
    same = all(texts == rules[4] for texts in rules.values())
    published = [_describe(entry, PUBLISHED_TEXTS) for layer in families.values() for entry in layer.published or ()]
    output = [_describe(entry, OUTPUT_TEXTS) for layer in families.values() for entry in layer.output or ()]
    output += [_describe(entry, OUTGOING_TEXTS) for layer in families.values() for entry in layer.outgoing or ()]
    shown: dict[str, Any] = {
        "peers": [address for layer in families.values() for address in layer.peers or ()],
        "active": all(layer.attached for layer in families.values()),
    }
    if same:
        shown["rules"] = rules[4]
    else:
        shown.update({f"rules for IPv{family}": texts for family, texts in rules.items()})
    if published:
        shown["published ports"] = list(dict.fromkeys(published))
    if output:
        shown["outgoing packets"] = list(dict.fromkeys(output))
    return shown


def _describe(entry: Entry, texts: Mapping[str, str]) -> str:
    return texts[entry.verb].format(entry.subject, "peers") if entry.verb else entry.text


def build(module: Any) -> FirewallWork:
    """Pause the guard, unless in check mode, and choose the backend."""
    if not module.check_mode:
        pause_guard()
    return FirewallWork(module.params, Host())


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    return {**OPTIONS, **guard.OPTIONS}
