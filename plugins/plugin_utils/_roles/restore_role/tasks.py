# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role restore."""

from collections.abc import Iterator

from ....module_utils._backups.restic.records import read_record
from ....module_utils._backups.restore_and_move.commands import command, start_command
from ....module_utils._backups.restore_and_move.history import in_order, kept_entries
from ....module_utils._backups.restore_and_move.model import Journal
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._cluster.membership.model import instant
from ....module_utils._firewall.limits import kept_limits, named_ports, without
from ....module_utils._firewall.rules.model import Published, parse_published
from ..._inventory.gaps import ALL_PORTS
from ..._inventory.whole import is_exact
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._results.common import RESTORE_INFO, RESTORE_LIMITS
from ..._results.operations import RESTORE_HELD, RESTORE_STORED
from ..entries import present
from ..firewall_role.limits import NeededLimits, after_check, apply_limits, cut_to, limits_for, requested_limits
from ..firewall_role.missed_ports import all_ports, listed_services
from ..services_role.ports import ports_of, swarm_ports


@decision(in_any_play=True)
def find_moved_data(run: Run) -> Json:
    """Return the node of each service whose data a move or a restore has put there after the backup of the swarm."""
    created = instant(run.variable("restore_result").get("manifest", {}).get("created") or "") or 0
    histories: dict[str, list[Journal]] = {}
    for host in run.active:
        for name, entries in run.site[host].result(RESTORE_STORED).get("histories", {}).items():
            histories.setdefault(name, []).extend(read_record(Journal, entry) for entry in entries)
    last = [entry for entries in histories.values() for entry in in_order(kept_entries(entries))[-1:]]
    return {"moved": {entry.switch.service: entry.switch.target.id for entry in last if entry.time > created and entry.switch.pins}}


def _retired_ports(run: Run) -> list[Published]:
    """Return a limit without clients for each port of the archive that the entry of its service no longer has."""
    entries = {entry["name"]: entry for entry in listed_services(run.own, "image", "exact", "stack")}
    limits, retired = requested_limits(run.own), set()
    for service, ports in run.result(RESTORE_INFO).get("_service_ports", {}).items():
        entry = entries.get(service, {})
        if not (entry.get("state") == "absent" or entry.get("publish") is not None or is_exact(entry)):
            continue
        # an old port exposes nothing new if the entry opens its target to any client
        public = {port.target for own in present([entry]) for port in all_ports(own) if not limits_for(limits, [port])}
        retired |= {f"{port['port']}/{port['protocol']}" for port in ports if port["target"] not in public}.difference(ports_of([entry]))
    closed = parse_published([{"port": ports, "protocol": protocol, "sources": []} for ports, protocol in ALL_PORTS])
    return kept_limits(closed, named_ports(retired))


def _limited_hosts(run: Run) -> list[str]:
    if "firewall" in run.skipped_tags:
        return []
    return [host for host in run.active if run.site[host].source("firewall_published")]


@decision(in_any_play=True)
def choose_restored_limits(run: Run) -> Json:
    """Return the limits that each host needs for the ports of the archive. A new host has none, and those of retired ports are gone."""
    limited = [host for host in _limited_hosts(run) if not run.info_of(host).get("_lost")]
    if not limited:
        return {"requests": []}
    ports, retired = list(swarm_ports(run.result(RESTORE_INFO)).values()), _retired_ports(run)
    requests = []
    for host in limited:
        listed = requested_limits(run.site[host])
        limits = [limit.shown() for limit in (*cut_to(listed, ports), *without(retired, listed)) if not limit.is_public]
        if limits and run.site[host].value("firewall_state") != "absent":
            is_node = host == run.host or bool(run.info_of(host).get("membership", {}).get("node_id"))
            requests.append(NeededLimits(host=host, limits=limits, opens=[], without_swarm=is_node))
    return {"requests": requests}


def after_limits(run: Run, result: Json) -> Json:
    """Keep the error of a host for the end of the run."""
    return after_check(run, result) if result.get("failed") else result


@module_task(after=after_limits)
def apply_restored_limits(run: Run) -> Json | None:
    """Return the options of the module firewall for one host."""
    return apply_limits(run)


def _open_ports(run: Run) -> Iterator[str]:
    """Yield a fault for each host that has not got its limits."""
    for answer in run.result(RESTORE_LIMITS).get("results", ()):
        if "_error" in answer or answer.get("unreachable"):
            request: NeededLimits = answer["firewall_request"]
            ports = list_names([limit.subject for limit in parse_published(request["limits"])])
            cause = answer.get("_error") or "it is unreachable"
            yield f"{request['host']}: the archive publishes {ports}, and the run cannot set the limit there ({cause}). Run site now."


def _unclosed_ports(run: Run) -> Iterator[str]:
    """Yield a fault for the ports that can have lost their limit since the backup, and that the run has not closed."""
    limited = _limited_hosts(run)
    if not limited:
        return
    lost = [host for host in limited if run.info_of(host).get("_lost")]
    if lost and (retired := [limit.subject for limit in _retired_ports(run)]):
        yield f"The archive publishes {list_names(retired)}, which the run could not close on {list_names(lost)}. Run site now."
    info, limits = run.result(RESTORE_INFO), requested_limits(run.own)
    listed = {entry["name"] for entry in listed_services(run.own, "image")}
    # a team deploys its services itself, so their ports must stay open
    unlisted = {found["name"] for found in info.get("_owners", ()) if found["kind"] == "service" and found["is_ours"] and not found["team"]}
    for service in sorted(unlisted - listed):
        names = [f"{port['port']}/{port['protocol']}" for port in info.get("_service_ports", {}).get(service, ())]
        ports = swarm_ports({"_published": names})
        if unlimited := [name for name, port in ports.items() if not limits_for(limits, [port])]:
            reason = f"the archive has brought it back without an entry, and any client can reach {list_names(unlimited)}"
            yield f"Service {service}: {reason}. Add its entry, with `state: absent` to remove it, and run site now."


@decision()
def list_steps_after_restore(run: Run) -> Json:
    """Say what follows the restore of a swarm, beginning with the services that wait for their data."""
    held = run.result(RESTORE_HELD).get("held", {})
    entries = present(run.own.volume_backups_list)
    omitted = []
    commands = []
    for service, replicas in held.items():
        omitted.append(f"Service {service} is stopped, because its node lacks its data.")
        backups = [entry for entry in entries if entry.get("service") == service]
        if not backups:
            commands.append(
                f"Service {service} has no backup. Copy its data, or accept the loss, and run: {start_command(service, replicas)}"
            )
        elif not replicas or not all(entry.get("restore_on_create") for entry in backups):
            commands.append("ansible-playbook meshwork.swarm.site --tags volume_backups")
            commands += [command("restore_volume", entry["name"]) for entry in backups]
    following = [
        "On other managers, and on nodes that joined after the backup: docker swarm leave --force",
        *dict.fromkeys(commands),
        "To join hosts, repair the ingress network, and apply restore_on_create: ansible-playbook meshwork.swarm.site",
        "Remove the nodes of lost hosts with the playbook remove_node and removal_force=true.",
    ]
    return {"omitted": omitted, "next": following, "faults": [*_open_ports(run), *_unclosed_ports(run)]}
