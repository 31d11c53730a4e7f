# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module for standalone containers."""

import json
from urllib.parse import quote

from ....module_utils._base.core.errors import about, entry_at
from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.traits import planned_traits
from ..._inventory.variables import locate
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._runtime.output import remember, take
from ..attachments_role.tasks import usable_networks
from ..earlier_roles import with_planned
from ..entries import names, present
from ..networks_role import access
from ..networks_role.requested import requested_local, swarm_networks
from ..nodes_role.availability import availability
from ..whole_entries import with_definer


def _problems(run: Run) -> list[str]:
    """Return the networks that a container may not use, and attachments that would undo its list of networks in each run."""
    own = run.own
    listed = set(names(entry for entry in own.containers_list if entry.get("networks") is not None or entry.get("state") == "absent"))
    attachments = own.attachments_list if listed else []
    lists = [own.raw.get(own.source("attachments_list"))]
    found = []
    for index, attachment in enumerate(attachments):
        name = attachment["container"]
        if name in listed:
            problem = f"container {name} is in swarm_containers. Set its networks there, and remove this entry."
            found.append(locate(about(entry_at("attachments", index), problem), lists))
    return found + access.container_problems(run, own.containers_list, "containers_list")


def _keep_unjudged(run: Run, result: Json) -> Json:
    """Keep the containers whose ports do not answer yet for `judge_container_ports`."""
    if "_later" in result:
        remember(_unjudged_of(run), [json.dumps(result.pop("_later"))])
    return result


def _unjudged_of(run: Run) -> str:
    return f"containers-{quote(run.host, safe='')}"


@module_task(problems=_problems, after=_keep_unjudged)
def create_containers(run: Run) -> Json | None:
    """Return the containers of this host, except for those that wait for a stack."""
    return _options(run, late=False)


@module_task(after=_keep_unjudged)
def create_stack_containers(run: Run) -> Json | None:
    """Return the containers on a network that a stack creates."""
    return _options(run, late=True)


@module_task()
def judge_container_ports(run: Run) -> Json | None:
    """Return the containers whose ports did not answer before the services and stacks. Their programs can have waited for these."""
    kept = [json.loads(text) for text in take(_unjudged_of(run))]
    later = {field: [name for each in kept for name in each[field]] for field in ("_unjudged", "_served")}
    entries = [container for container in run.own.containers_list if container["name"] in later["_unjudged"]]
    return _options_for(run, entries, later, late=True)


def _options(run: Run, late: bool) -> Json | None:
    own = run.own
    waiting = []
    for container in present(own.containers_list):
        networks = names(container.get("networks") or ())
        if set(networks) & set(run.hosts.of_stacks):
            waiting.append(str(container["name"]))
    entries = [container for container in own.containers_list if (container["name"] in waiting) == late]
    return _options_for(run, entries, {"_defers_ports": True} if not late and _starts_more(run) else {}, late)


def _starts_more(run: Run) -> bool:
    """Return whether the run starts objects for which a container can wait. Otherwise, a later test would only delay a rollback."""
    files = run.plan.get("_includes", ())
    return any(file["role"] in ("services", "stacks") or file["tasks"] == "after_stacks" for file in files)


def _options_for(run: Run, entries: list[Json], context: Json, late: bool) -> Json | None:
    if not entries:
        return None
    own = run.own
    manager = run.site[run.hosts.manager or run.host]
    registries = own.containers_registries or manager.containers_registries
    entries = with_definer(run, "containers_list", entries)
    if own.attachments_list:
        context = {**context, "_attached": [attachment["container"] for attachment in own.attachments_list]}
    options: Json = {"containers": entries, "registries": registries, "_availability": availability(run, run.host), **context}
    if own.value("swarm_require_answer") is not False:
        options["_requires_answer"] = True
    if own.value("swarm_compare") is not False:
        options["_compares"] = True
    if run.check_mode:
        local = [{"driver": "bridge", **network} for network in present(requested_local(own))]
        options["_network_traits"] = planned_traits([*(swarm_networks(manager) if late else present(manager.networks_list)), *local])
    return with_planned(run, "containers", {**options, **usable_networks(run), **own.options("containers", "wait_timeout")})
