# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the modules services and stacks, also those that decide how they wait for a release, and who verifies it."""

from collections.abc import Sequence

from ....module_utils._base.core.table import Json
from ....module_utils._services.http_checks.answers import read_answers, show_answers
from ....module_utils._services.local_data.homes import UNREAD
from ....module_utils._services.releases.unverified import summarize
from ....module_utils._services.spec.local_data import Storage, is_local_volume
from ..._compose.plan import planned_networks
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.variables import Variables
from ..._results.common import SITE_HOST_PLAN, STACKS_PLAN
from ..._results.objects import CHECKS_NOTES, CONTENTS, IMAGES_REFERENCES
from ..._runtime.this_run import COMMON_TIMEOUT
from ..checks_role.answers import compares, requires_answer, role_services, service_checks
from ..containers_role.databases import container_databases
from ..entries import names, present
from ..exclusive import exclusive_options, gap_option, is_exclusive
from ..networks_role.addresses import host_addresses
from ..networks_role.requested import requested_ingress, requested_local
from ..volume_backups_role.service_backups import backups_option
from ..whole_entries import stack_owners, with_definer
from .ports import listeners_option

USERS = {"secrets": ("secrets",), "configs": ("configs", "credential_spec")}
"""The options with which a service uses secrets and configs."""


def _references(run: Run, role: str) -> Json:
    resolved = {image["name"]: image["reference"] for image in run.result(IMAGES_REFERENCES).get("images", ())}
    return {"image_references": run.own.value(f"{role}_image_references") or resolved}


def _tests(run: Run) -> Json:
    """Return the options for the checks of the user, and for moved tags, which only a deploy looks for."""
    options = {"_checks": service_checks(run), "_skip_checks": not compares(run), "_compare_tags": bool(run.selection)}
    return {name: value for name, value in options.items() if value}


def _backups(run: Run) -> Json:
    """Return what the plan must know about backups. With the tag skipped, the user wants no restore, as in site."""
    is_without_site = bool(run.selection or run.own_play)
    return backups_option(run.own, omits_restores=is_without_site and "volume_backups" not in run.skipped_tags)


def volume_nodes(run: Run, entries: Sequence[Json]) -> Json:
    """Return the nodes that have the volumes of these services. The manager alone would be a part of the truth."""
    mounted = {mount.get("source") for entry in entries for mount in entry.get("mounts") or ()}
    # site creates these on each node, so they do not show where the data is
    mounted -= {entry.get("name") for entry in run.own.volumes_list}
    silent = [host for host in run.site.groups.hosts if host not in run.reports and run.info_of(host).get("msg")]
    if not mounted or not all(host in run.reports or host in silent for host in run.site.groups.hosts):
        return {}
    nodes: dict[str, list[str]] = {}
    if silent and run.live_manager:
        read = {report["membership"]["node_id"] for report in run.reports.values()}
        nodes[UNREAD] = [node["id"] for node in run.info_of(run.live_manager)["nodes"] if node["id"] not in read]
    for report in run.reports.values():
        for volume in sorted(mounted.intersection(report.get("_volumes", ()))):
            nodes.setdefault(volume, []).append(report["membership"]["node_id"])
    return {"_volume_nodes": nodes} if nodes and len(run.site.groups.hosts) > 1 else {}


def shared_volumes(run: Run) -> Json:
    """Return the volumes of the inventory that each node gets with the same data. The first plan comes before they exist."""
    shared = []
    for entry in present(partial_entries(run.own, "volumes_list", ("name", "state", "driver", "driver_opts")).value or ()):
        if entry.get("name") and not is_local_volume(entry.get("driver") or "local", entry.get("driver_opts") or {}, Storage()):
            shared.append(entry["name"])
    return {"_shared_volumes": shared} if shared else {}


def planned_objects(run: Run) -> Json:
    """Return the networks, secrets and configs that earlier phases create. In check mode, they do not exist yet."""
    own = run.own
    networks = own.services_networks if own.source("services_networks") else names(present(own.networks_list))
    contents = {kind: names(present(own.value(f"services_{kind}"))) for kind in USERS}
    ingress = [{**network, "ingress": run.selects("ingress") or None} for network in requested_ingress(own)]
    # the role networks reports the mistakes in its variables, which can need facts that a deploy lacks
    local = requested_local(Variables(own.raw, own.template))
    configs = [network for network in present(local) if network.get("config_only")]
    options = planned_networks([*configs, *ingress, *present(own.networks_list)])
    return {"networks": networks or [], **contents, **options}


def services_options(run: Run) -> Json | None:
    """Return the services of the inventory."""
    own = run.own
    if not (own.services_list or is_exclusive(run, "services")):
        return None
    newest = {}
    for kind in USERS:
        # in check mode, the earlier phase has not created them
        found = run.result(CONTENTS[kind]).get(kind, ()) if run.check_mode and not run.planning else ()
        newest[f"newest_{kind}"] = {content["name"]: content["object"] for content in found}
    # after another phase, the module can find warnings that the plan has not shown
    warned = {"_warned": True} if _first_phase(run) == {"role": "services", "tasks": "update"} else {}
    return {
        **warned,
        **({"_judged_together": True} if run.in_site else {}),
        "services": with_definer(run, "services_list", own.services_list),
        "planned": {**planned_objects(run), **newest},
        **_references(run, "services"),
        **_tests(run),
        **release_options(run),
        **timeout_option(run, "services"),
        **_backups(run),
        **listeners_option(run),
        **volume_nodes(run, own.services_list),
        **shared_volumes(run),
        **container_databases(run, own.services_list),
        **exclusive_options(run, "services"),
        **own.options("services", "registries", "supersede_updates", "wait_timeout"),
    }


def stacks_options(run: Run) -> Json | None:
    """Return the stacks of the inventory."""
    if not run.own.stacks_list:
        return None
    options = {"stacks": run.own.stacks_list, "_host_addresses": host_addresses(run), **_tests(run)}
    options.update(release_options(run))
    options.update(timeout_option(run, "stacks"))
    options.update(_backups(run))
    options.update(listeners_option(run))
    options.update(volume_nodes(run, run.own.stack_services))
    options.update(shared_volumes(run))
    options.update(container_databases(run, run.own.stack_services))
    options["_stack_owners"] = stack_owners(run)
    options.update(gap_option(run))
    if run.check_mode:
        options["_planned"] = planned_objects(run)
    return {**options, **_shown_plans(run), **_references(run, "stacks"), **run.own.options("stacks", "registries", "wait_timeout")}


def _first_phase(run: Run) -> Json:
    """Return the first file of tasks that changes something after the plan; {} if the run has shown no plan."""
    files = run.plan.get("_includes", ())
    return next((file for file in files if file["role"] != "checks"), {})


def _shown_plans(run: Run) -> Json:
    """Return the plans of the stacks that the run showed, if nothing ran since.

    They count on the other networks, secrets and configs.
    """
    if _first_phase(run).get("role") != "stacks" or not (run.selects("networks") and run.selects("services")):
        return {}
    result = run.result(STACKS_PLAN) if run.selection else run.own.result(SITE_HOST_PLAN)
    plans = result.get("plans", {})
    return {"_plans": {name: plan for name, plan in plans.items() if plan["phase"] == "stacks"}}


def _drained_hosts(run: Run) -> list[str]:
    """Return the hosts that the inventory drains, also those that are off."""
    return [host for host in run.site.groups.hosts if run.site[host].nodes_availability == "drain"]


def release_options(run: Run) -> Json:
    """Return the options for a release. If the comparison follows, they have what has answered before the run."""
    options: Json = {name: True for name in ("supersede_updates", "allow_interruption") if run.own.value(f"services_{name}")}
    waits = {"_spares_failing": bool(run.selection), "_drained": _drained_hosts(run)}
    options.update({name: value for name, value in waits.items() if value})
    if run.planning:
        return options
    note = run.result(CHECKS_NOTES).get("notes", {}).get("run")
    if note and (run.in_site or role_services(run)) and compares(run):
        options["_noted"] = show_answers(summarize(read_answers(note["answers"])))
        if requires_answer(run):
            options["_requires_answer"] = True
    return options


def timeout_option(run: Run, role: str) -> Json:
    """Return the name of the timeout for messages, if the user has set the variable of the role. It overrides the common one."""
    # restart and rollback change the services of a stack with the timeout of stacks
    variable = "stacks_wait_timeout" if run.selection.get("kind") == "stack" else f"{role}_wait_timeout"
    # the default of each role is a template with the common variable
    is_own = run.own.source(variable) == variable and COMMON_TIMEOUT not in str(run.own.raw[variable])
    return {"_timeout_name": variable} if is_own else {}
