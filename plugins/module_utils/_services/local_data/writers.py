# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The second question of the rule for data: can two tasks write it at once?"""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.core.table import Document, dig
from ..._cluster.nodes.model import hostname
from ..spec.image_names import image_of
from ..spec.local_data import (
    CONCURRENT_LABEL,
    LocalData,
    declares,
    local_data,
    written_data,
)
from ..spec.model import is_job
from ..spec.suspended_ports import mesh_ports
from .data_change import Change, is_global, one_task_per_node, publishes_host_port, requested_tasks, suitable_nodes
from .layouts import name_and_tag
from .risks import DATA, SOURCE, Risk, read_only_first

_WEB_SERVERS = ("nginx", "nginx-unprivileged", "nginx-proxy")
_ALLOW_WRITERS = f"If the program allows several writers, add the service label {CONCURRENT_LABEL}={SOURCE}"


def second_writers(change: Change) -> Iterator[Risk]:
    """Find the mounts to which two tasks can write during or after a change."""
    databases = change.databases(change.new)
    for data in written_data(change.after):
        if declares(change.after, CONCURRENT_LABEL, data):
            continue
        if data in change.new.databases:
            yield from _database_of_two_services(change, data)
            yield from _database_of_container(change, data)
        if data in databases:
            yield from _database_starts_first(change, data)
            yield from _more_databases(change, data)
        elif data.is_for_one_task and data not in change.shared and not change.repeats and not _only_serves(change.after):
            yield from _two_writers(change, data)
            yield from _copy_of_service(change, data)


def _only_serves(spec: Document) -> bool:
    """Return whether a service is a web server in front of the files of another one. Few files mount these with `:ro`."""
    has_own_program = dig(spec, ("TaskTemplate", "ContainerSpec", "Command"))
    return name_and_tag(image_of(spec))[0] in _WEB_SERVERS and not has_own_program


def _database_starts_first(change: Change, data: LocalData) -> Iterator[Risk]:
    """Yield the risk of a database with start-first.

    A new order is also refused if no task is replaced now, since the docker CLI does not ask.
    """
    if _kept_apart(change, data):
        return
    for option, section, event in (("update_config", "UpdateConfig", "an update"), ("rollback_config", "RollbackConfig", "a rollback")):
        is_used = change.replaces_tasks and section == "UpdateConfig"
        is_new = dig(change.old.spec, (section, "Order")) != "start-first"
        if dig(change.after, (section, "Order")) == "start-first" and (is_used or is_new):
            yield Risk(
                f"with the order start-first, {event} would start a second database server while the first writes to {DATA}. "
                "That can destroy the data",
                f"Set `{option}.order: stop-first`. This setting replaces no task. {_ALLOW_WRITERS}",
                [data],
                certain=is_used,
            )


def _more_databases(change: Change, data: LocalData) -> Iterator[Risk]:
    # if they already run, the storage is not what it seems, such as a plugin for local disks
    is_known = change.tasks_before > 1 and change.tasks_after <= (change.known_tasks or 0)
    if _crowds(change, data) and change.tasks_after > change.tasks_before and not is_known:
        yield Risk(
            f"{change.tasks_after} database servers would write to {DATA} at once. That can destroy the data",
            f"Run one task, or give each task its own volume. {_ALLOW_WRITERS}",
            [data],
            certain=True,
        )
    elif change.repeats:
        return
    elif not change.tasks_before and change.tasks_after > 1 and change.new.runs_server and _is_balanced(change.after):
        yield Risk(
            f"each node gets its own database in {DATA}, and Docker sends each connection to any of them",
            f"Run one replica. If the servers replicate their data, add the service label {CONCURRENT_LABEL}={SOURCE}",
            [data],
        )
    elif change.tasks_before == 1 < change.tasks_after and not data.is_for_each_slot:
        # the members of a cluster are kept on different nodes
        separate = one_task_per_node(change.after) or is_global(change.after)
        yield Risk(
            f"its database is in {DATA} on one node. More tasks serve other data under the same name",
            f"Run one task. If the servers replicate their data, add the service label {CONCURRENT_LABEL}={SOURCE}",
            [data],
            certain=not separate,
        )


def crowded_database(change: Change) -> Iterator[Risk]:
    """Yield the risk of several servers that already run on the same files, as after `docker service scale`."""
    is_crowded = 1 < change.tasks_after <= change.tasks_before and len(change.suitable) == 1 and not one_task_per_node(change.after)
    for data in change.databases(change.new) if is_crowded else ():
        if not data.is_for_each_slot and not declares(change.after, CONCURRENT_LABEL, data):
            reason = f"its {change.tasks_after} database servers write to {DATA} at once. That can destroy the data"
            yield Risk(reason, f"Set `replicas: 1`, and check the database. {_ALLOW_WRITERS}", [data])


def _is_balanced(spec: Document) -> bool:
    """Return whether clients reach a global service through its virtual IP, and not on a node of their choice."""
    has_clients = mesh_ports(spec.get("EndpointSpec")) or dig(spec, ("TaskTemplate", "Networks"))
    return is_global(spec) and dig(spec, ("EndpointSpec", "Mode")) != "dnsrr" and bool(has_clients) and not publishes_host_port(spec)


def _database_of_two_services(change: Change, data: LocalData) -> Iterator[Risk]:
    """Yield the risk of a renamed or copied service. Docker does not wait for the tasks of one that is removed."""
    if not change.starts_tasks or "{{" in data.source or (change.repeats and change.tasks_before):
        return
    new = change.new
    for files in change.others_on(data):
        other = files.spec
        if files.place_of(files.folder) != new.place_of(new.folder):
            continue
        if is_job({"Spec": other}) or not requested_tasks(other, change.nodes):
            continue
        other_nodes = suitable_nodes(other, change.nodes)
        shared = not _on_each_node(change, data)
        if not shared and not any(node in other_nodes for node in change.destinations):
            continue
        # the unknown one is usually a sidecar
        if files.runs_server != new.runs_server:
            continue
        same_files = shared or len(other_nodes) == len(change.destinations) == 1
        # two servers that already run beside each other have their own nodes
        if change.before and not same_files and change.name != other["Name"]:
            continue
        yield Risk(
            f"a new task could open the database in {DATA} while service {other['Name']} still writes to it",
            f"Use another volume. Or first stop {other['Name']} in a separate run: scale it to 0, or remove it. {_ALLOW_WRITERS}",
            [data],
            certain=same_files and new.runs_server,
        )


def _database_of_container(change: Change, data: LocalData) -> Iterator[Risk]:
    """Yield the risk of a service that takes the place of a standalone container which still runs."""
    place = change.new.server_place
    # a server that already runs there is no change of this step
    if not change.starts_tasks or data.target != change.new.right_target or (change.tasks_before and change.old.server_place == place):
        return
    nodes = {name for node in change.destinations for name in (node.id, hostname(node))}
    for other in change.storage.containers:
        if other["place"] == place and (nodes.intersection(other["node"]) or not _on_each_node(change, data)):
            yield Risk(
                f"it starts a second database server on {DATA}, to which container {other['name']} on {other['host']} writes. "
                "That can destroy the data",
                f"Use another volume, or first remove this container with `state: absent` in site. {_ALLOW_WRITERS}",
                [data],
                certain=True,
            )


def _two_writers(change: Change, data: LocalData) -> Iterator[Risk]:
    """Yield the risk of two tasks that write to one mount.

    Two writers do no harm to a folder of uploads, but they destroy files such as those of SQLite. Only the user knows which it is.
    """
    if change.tasks_before > 1 and data in written_data(change.old.spec) and not _on_each_node(change, data):
        # its tasks already write at once, as to the volume of a plugin
        return
    did_start_first, starts_first = (dig(spec, ("UpdateConfig", "Order")) == "start-first" for spec in (change.old.spec, change.after))
    # the author of the file learns it now, and not with the first release
    is_new = not (did_start_first and data in written_data(change.old.spec))
    if starts_first and (change.replaces_tasks or is_new) and not _kept_apart(change, data):
        yield Risk(
            f"with the order start-first, an old and a new task can write to {DATA} at once",
            read_only_first([data], f"Set `update_config.order: stop-first`. {_ALLOW_WRITERS}"),
            [data],
        )
    elif change.tasks_before == 1 and _crowds(change, data):
        yield Risk(
            f"several of its {change.tasks_after} tasks could write to {DATA} at once",
            read_only_first([data], f"Run one task. {_ALLOW_WRITERS}"),
            [data],
        )


def _copy_of_service(change: Change, data: LocalData) -> Iterator[Risk]:
    """Yield the risk of a new service with the command, the variables and the files of one that the run leaves as it is."""
    if change.before or not change.tasks_after or "{{" in data.source:
        return
    for other in change.neighbors:
        if data not in written_data(other) or _program(other) != _program(change.after) or is_job({"Spec": other}):
            continue
        nodes = suitable_nodes(other, change.nodes)
        can_meet = not _on_each_node(change, data) or any(node in nodes for node in change.destinations)
        if can_meet and requested_tasks(other, change.nodes):
            reason = f"it is a copy of service {other['Name']}, and both would write to {DATA} at once"
            fix = f"If this is its new name, first remove {other['Name']} with `state: absent`. {_ALLOW_WRITERS}"
            yield Risk(reason, read_only_first([data], fix) if data.kind == "folder" else fix, [data])


def _program(spec: Document) -> tuple[object, ...]:
    container = spec["TaskTemplate"]["ContainerSpec"]
    return name_and_tag(image_of(spec))[0], container.get("Command"), container.get("Args"), sorted(container.get("Env") or ())


def _crowds(change: Change, data: LocalData) -> bool:
    """Return whether the change starts tasks, of which two must use the same files from then on."""
    if not change.starts_tasks or change.tasks_after < 2 or data.is_for_each_slot:
        return False
    if not _on_each_node(change, data):
        return True
    return not one_task_per_node(change.after) and 0 < len(change.suitable) < change.tasks_after


def _kept_apart(change: Change, data: LocalData) -> bool:
    """Return whether an old and a new task cannot meet: each has its own node, with its own copy."""
    # a swarm that does not exist yet has no nodes to count
    has_several = change.tasks_after > 1 or (is_global(change.after) and not change.nodes)
    return one_task_per_node(change.after) and _on_each_node(change, data) and has_several


def _on_each_node(change: Change, data: LocalData) -> bool:
    """Return whether each node has other files under this name."""
    return ".Node." in data.source or data in local_data(change.after, change.storage)
