# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Walks the phases of `site` for each host, and collects what their parsers and planners refuse."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from functools import partial
from itertools import combinations
from typing import Any

from ...module_utils._base.core.bridge_subnets import GWBRIDGE, ipv4
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from ...module_utils._base.core.values import host_part
from ...module_utils._cluster.membership.model import Membership, show_membership
from ...module_utils._services.containers.ports import PREDEFINED
from ...module_utils._site.read import site_module
from .._compose.plan import planned_networks
from .._edge.line_breaks import line_break_problem
from .._inventory.read_unparsed import unparsed_sources
from .._inventory.source import located, where
from .._members.local_networks import UNREAD, overlapping_ranges, parse_host, shared_pools
from .._members.shared_addresses import SharedAddresses
from .._members.states import one_machine
from .._model.groups import no_hosts
from .._model.run import Hosts, Run
from .._model.site import OF_MANAGER, Site
from .._model.variables import Variables, variables_by_role
from .._model.without_effect import files_for_no_host, variables_without_effect
from .._plan.on_each_host import LISTS
from .._plan.phases import PHASES, Phase
from .._results.common import LIVE_MANAGER_HOSTS, LIVE_MANAGER_INFO, LIVE_MANAGER_VIEW
from .._roles.checks_role.unknown_services import check_problems
from .._roles.firewall_role.limits import misplaced_limits
from .._roles.firewall_role.missed_ports import missed_limits
from .._roles.live_manager_role.tasks import compare_reports
from .._roles.networks_role.addresses import host_addresses
from .._roles.networks_role.fixed_addresses import without_fixed_pools
from .._roles.networks_role.parents import judge_parents
from .._roles.networks_role.requested import requested_local
from .._roles.services_role.ports import listeners_option
from .._runtime.loaded_inventory import inventory_of_task
from .._runtime.messages import with_variables
from .._runtime.node_names import entries_by_name
from .contradictions import check_absent_objects, check_addresses, check_drivers, check_interfaces, check_listed_ingress
from .entries import Entry, entries_of, find_problems, names_placeholder, with_place
from .existing import assume_existing, schedules, undefined_networks, undefined_objects
from .nodes import INGRESS, check_on_nodes
from .places import has_place, typed_value, variable_place
from .planners import MODULES, Messages, module_messages
from .report import Report
from .stacks import stack_objects
from .unknown import LOCKED_FILES, tolerant_template

ANY_PEER = "192.0.2.1"
"""The options of the firewall need one peer."""
HOST_KEYS = (
    *("address_here", "address_interface", "certificate", "clock", "clock_offset"),
    *("manager_addr", "manager_addr_here", "routing_mesh"),
)
LIST_OPTIONS = {"firewall": "published", "_volume_backups": "backups"}
"""The option with the entries, for the modules that it is not named after."""
NOUNS = {
    "networks": "network",
    "services": "service",
    "secrets": "secret",
    "configs": "config",
    "containers": "container",
    "volumes": "volume",
    "_volume_backups": "backup",
    "firewall": "port limit",
}
MAIN_VARIABLES = {
    **LISTS,
    "engine": ("engine_daemon",),
    "firewall": ("cluster_settings", "firewall_published"),
    "gwbridge": ("host_gwbridge",),
    "cluster": ("cluster_settings",),
    "floating": ("swarm_floating_addresses",),
    "ingress": ("ingress_network",),
    "job_timers": ("swarm_job_notifications",),
    "stacks": ("stacks_list",),
}
ROUTE = ("ansible_port", "ansible_ssh_port", "ansible_user", "ansible_ssh_common_args", "ansible_ssh_extra_args", "ansible_ssh_args")
"""With these variables, one address can lead to several machines."""


def validate(site: Site, host: str, templar: Any) -> Report:
    """Return all that the inventory and its Compose files alone can show. `host` is any host of the `site`."""
    report = Report()
    if inventory := inventory_of_task(site[host].raw):
        unparsed = unparsed_sources(inventory)
        LOCKED_FILES.update(source.place for source in unparsed if source.is_locked)
        report.refuse(source.message for source in unparsed if source.stops and not source.is_locked)
    report.refuse(site.groups.problems)
    if not site.groups.hosts and not site.groups.problems:
        report.refuse([no_hosts(site[host].raw["groups"], site[host].text)])
    if report.problems:
        return report
    try:
        with entries_by_name():
            _check_site(assumed_run(site, templar, report), site, report)
    except SwarmError as error:
        report.problems += str(error).splitlines()
    return report


def _check_site(run: Run, given: Site, report: Report) -> None:
    """Check the hosts of the `run`. `given` has their variables without the assumptions."""
    for file in sorted(LOCKED_FILES):
        report.skip(f"{file}: this file needs its vault password or its key.")
    _check_variables(run, report)
    _check_edge(run, report)
    report.refuse(same_machines(run))
    check_addresses(run, report)
    report.warn(variables_without_effect(given, run.active))
    if unused := files_for_no_host(given[run.host]):
        report.skip(f"{', '.join(unused)}: Ansible applies these variables to no host of this inventory.")
    listed: dict[str, list[Entry]] = defaultdict(list)
    valid: dict[str, list[Entry]] = defaultdict(list)
    for phase in PHASES:
        hosts = [run.host] if phase.manager else run.active
        for name in hosts:
            _PhaseCheck(replace(run, host=name), phase, report, listed, valid).check()
    local = {network["name"] for name in run.active for network in requested_local(run.site[name])}
    attachable = {*PREDEFINED, *local, *run.hosts.attachable}
    for message in (*undefined_objects(valid["services"], listed), *undefined_networks(valid["containers"], attachable)):
        report.skip(message)
    for message in schedules([*valid["services"], *valid["_volume_backups"]]):
        report.skip(message)
    _compare_local_networks(run, report)
    check_absent_objects(valid["services"], listed, report)
    check_drivers(listed["networks"], report)
    check_listed_ingress(run, listed["networks"], report)
    if not given[run.host].networks_skip_encryption_check:
        check_interfaces(run, valid["networks"], report)
    check_on_nodes(run, valid["services"], valid["networks"], report)
    report.refuse([*misplaced_limits(run, run.host), *missed_limits(run)])
    parent_problems, parent_warnings = judge_parents(run, run.host)
    report.refuse(parent_problems)
    report.refuse(check_problems(run))
    report.warn(parent_warnings)
    report.counts = _counts(run, listed)


def _counts(run: Run, listed: dict[str, list[Entry]]) -> dict[str, int]:
    """Return the numbers for the last line. A 0 for the usual objects shows that their file was not read."""
    counts = {"host": len(run.active), "network": 0, "service": 0, "stack": len(run.own.stacks_list)}
    for module, noun in NOUNS.items():
        if listed[module]:
            counts[noun] = len({(entry.name, entry.options.get("protocol")) for entry in listed[module]})
    return counts


def _check_variables(run: Run, report: Report) -> None:
    for host in run.active:
        own = run.site[host]
        for name in own.defined():
            if host == run.host or name not in OF_MANAGER:
                own.value(name)
    report.refuse(run.site.unknown_variables(run.active))
    report.refuse(run.site.problems)
    report.refuse(run.site.differences(run.host, run.active))


def _check_edge(run: Run, report: Report) -> None:
    for host in run.own.raw["groups"].get("edge") or run.active:
        own = run.site[host]
        for name in filter(own.source, variables_by_role()["edge"]):
            if problem := line_break_problem(name, own.value(name)):
                report.refuse([located(where(own.raw, name), problem)])


def _compare_local_networks(run: Run, report: Report) -> None:
    hosts = []
    for name in run.active:
        # its phase has reported an option that is not valid
        with suppress(SwarmError):
            hosts.append(parse_host(name, requested_local(run.site[name]), UNREAD, False))
    for one, other in combinations([host for host in without_fixed_pools(run, hosts) if any(shared_pools(host))], 2):
        for message in overlapping_ranges(one, other):
            place = variable_place(run.site[other.name], LISTS["local_networks"], message)
            report.refuse([located(place, message)])
    report.warn(SharedAddresses(hosts, run.own.networks_list).warnings())


class _PhaseCheck:
    """One phase on one host. It adds its entries to `listed`, and their `valid` parts, both by module."""

    def __init__(self, run: Run, phase: Phase, report: Report, listed: dict[str, list[Entry]], valid: dict[str, list[Entry]]) -> None:
        self._run = run
        self._phase = phase
        self._report = report
        self._listed = listed
        self._valid = valid

    def check(self) -> None:
        """Report the problems of the phase."""
        run, name, module = self._run, self._phase.name, self._phase.module
        if not module:
            return
        self._refuse(("", message) for message in self._phase.options.problems(run))
        if module == "stacks":
            self._check_stacks()
            return
        options = self._phase.options(run) if module in MODULES else None
        if options is None:
            return
        if name in LISTS:
            requested = options.get(LIST_OPTIONS.get(module, module)) or ()
            self._check_list(module, options, entries_of(run.own, LISTS[name], requested))
            return
        if name == "ingress" and (run.own.ingress_network or {}).get("subnets"):
            options = {**options, "used_subnets": used_subnets(run)}
        problems, warnings = module_messages(module, options)
        self._report.warn(self._located("", message) for message in warnings)
        self._refuse(("", message) for message in problems if not names_placeholder(message, options))
        if name == "ingress" and options.get("subnets") and not problems:
            place = partial(where, typed_value(run.own, "ingress_network"))
            self._valid["networks"].append(Entry({"name": INGRESS, "subnets": options["subnets"]}, place))

    def _check_stacks(self) -> None:
        for module, entries in stack_objects(self._run.own, self._report).items():
            if not entries:
                continue
            options: Json = {}
            if module == "services":
                planned = planned_networks([network.options for network in self._valid["networks"]])
                options = {**listeners_option(self._run), "planned": planned}
            if module == "networks":
                options = host_addresses(self._run)
            self._check_list(module, options, entries)

    def _check_list(self, module: str, options: Json, entries: list[Entry]) -> None:
        option = LIST_OPTIONS.get(module, module)
        self._listed[module] += entries
        for entry in entries:
            reason = assume_existing(module, entry)
            # a dropped option has its own message
            if reason and not entry.dropped:
                self._report.skip(located(entry.place(), f"{module.removesuffix('s')} {entry.name}: {reason}"))
        if module == "networks" and self._phase.manager:
            options = {**options, "used_subnets": used_subnets(self._run)}
        others = []
        if self._phase.manager:
            # all objects of the swarm share its ports and subnets
            names = {entry.name for entry in entries}
            others = [entry for entry in self._valid[module] if entry.name not in names]
        own, entries = set(entries), [*entries, *others]

        rounds: list[Messages] = []

        def problems_of(requested: Sequence[Json]) -> Sequence[str]:
            rounds.append(module_messages(module, {**options, option: requested}))
            return rounds[-1].problems

        spec, _build = site_module(module)
        self._refuse(find_problems(entries, option, spec[option]["options"], problems_of))
        # the last round has the remaining entries
        for message in rounds[-1].warnings:
            self._report.warn([self._located("", with_place(entries, option, message))])
        if self._phase.name != "local_networks":
            self._valid[module] += [entry for entry in entries if entry.is_present and entry in own]

    def _refuse(self, found: Iterable[tuple[str, str]]) -> None:
        """Add problems, each with its place, unless the parser has reported them."""
        problems = list(found)
        reported = set(self._run.site.problems if problems else ())
        self._report.refuse(self._located(place, message) for place, message in problems if message not in reported)

    def _located(self, place: str, message: str) -> str:
        own = self._run.own
        if not place and not has_place(message):
            variables = (*MAIN_VARIABLES.get(self._phase.name, ()), *variables_by_role()[self._phase.role])
            place = variable_place(own, variables, message)
        return located(place, with_variables(message, own.source))


def assumed_run(site: Site, templar: Any, report: Report) -> Run:
    """Return the run for all hosts of the swarm, whatever the play, `--limit` and `--tags` select. Raises SwarmError.

    It is the run that `site` would plan if all hosts were new.
    """
    variables: list[Json] = []

    def as_new(own: Variables) -> Variables:
        raw = {**own.raw, LIVE_MANAGER_INFO.name: _new_host(), "live_manager_host": "", "live_manager_needs": ["swarm"]}
        variables.append(raw)
        return Variables(raw, tolerant_template(templar, raw, report), strict=True)

    names = site.groups.hosts
    run = Run(site.changed(as_new), names[0], names, names, check_mode=True, planning=True)
    results = _compared(run, report)
    for raw in variables:
        raw.update(results)
    return replace(run, host=site.groups.managers[0])


def used_subnets(run: Run) -> list[Json]:
    """Return the option of the same name, with what the inventory alone says about the hosts."""
    used: dict[str, str] = {}
    for name in run.active:
        own = run.site[name]
        for address in ipv4([host_part(run.configured_address(name)), own.cluster_data_path_addr or ""]):
            used.setdefault(str(address), f"address of {name}")
        gwbridge = own.host_gwbridge or {}
        for subnet in ipv4(pool["subnet"] for pool in gwbridge.get("subnets", ())):
            used.setdefault(str(subnet), f"network {GWBRIDGE} of {name}")
    return [{"subnet": subnet, "used_by": user} for subnet, user in used.items()]


def _new_host() -> Json:
    """Return the result of cluster_info for a host of which nothing is known."""
    membership = show_membership(Membership(state="inactive"))
    host = dict.fromkeys(HOST_KEYS)
    return {"membership": membership, "host": host, "nodes": [], "_listeners": None, "_assumed": True}


def _compared(run: Run, report: Report) -> Mapping[str, Any]:
    """Return the variables that the role live_manager would set."""
    compared = compare_reports(run)
    if not run.site.groups.managers:
        raise SwarmError("\n".join(compared["problems"]))
    hosts = Hosts(**compared["hosts"])
    results: Json = {LIVE_MANAGER_VIEW.name: compared["view"]}
    if hosts.address_problems:
        report.skip("The addresses of the hosts: only a host knows the address of an interface or of its name.")
        results["networks_skip_encryption_check"] = True
    hosts = replace(hosts, address_problems=(), join_problems=(), peers=hosts.peers or [ANY_PEER])
    return {**results, LIVE_MANAGER_HOSTS.name: {"hosts": asdict(hosts)}}


def same_machines(run: Run) -> list[str]:
    """Return a problem for the hosts that Ansible reaches in the same way, and that have the same address in the swarm."""
    machines: dict[tuple[str, ...], list[str]] = {}
    for name in run.active:
        own = run.site[name]
        address = own.text("ansible_host") or name
        route = [own.text(variable) for variable in ROUTE]
        machines.setdefault((address, run.configured_address(name), *route), []).append(name)
    return [str(one_machine(names, address)) for (address, *_route), names in machines.items() if len(names) > 1]
