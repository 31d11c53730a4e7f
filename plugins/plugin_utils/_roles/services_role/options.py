# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the modules for images, secrets, configs, services and stacks."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.registries.image_references import requested_images
from ..._compose.plan import planned_networks
from ..._model.run import Run
from ..._model.variables import Variables
from ..._stacks.request import load_stacks
from ..checks_role.answers import compares, service_checks
from ..exclusive import exclusive_options
from ..networks_role.tasks import absent, host_addresses, names, present, requested_ingress
from ..volume_backups_role.service_backups import backups_option
from .ports import listeners_option
from .release_options import release_options, timeout_option

Options = Callable[[Run], "Json | None"]
USERS = {"secrets": ("secrets",), "configs": ("configs", "credential_spec")}
"""The options with which a service uses secrets and configs."""


def _policy(own: Variables, key: str, default: Any) -> Any:
    """Return a key of swarm_images, unless the variable of the role is set."""
    value = own.value(f"images_{key}") if own.source(f"images_{key}") else (own.swarm_images or {}).get(key)
    return default if value is None else value


def images_source(run: Run) -> Json:
    """Return the host from which images are copied. The controller has its own user and Docker CLI."""
    acting = run.site[run.hosts.manager or run.host]
    host = _policy(acting, "copy_from", "localhost")
    return {"copies": bool(_policy(acting, "copy", ())), "host": host, "become": host != "localhost"}


def image_references(run: Run) -> Json:
    """Return the images of all services and stacks."""
    own = run.own
    stacks = load_stacks({"stacks": own.images_stacks}, own.template).stacks
    services = list(own.images_services)
    for stack in stacks:
        services += stack.services
    copied = _policy(own, "copy", [])
    if isinstance(copied, str):
        copied = [copied]
    found = requested_images(services, copied, run.result("images_source").get("stdout_lines", ()))
    return {"images": found, "digests": _policy(own, "digests", False), "registries": own.images_registries}


def images(run: Run) -> Json | None:
    """Return the images that this host must have."""
    references, acting = run.result("images_references"), run.site[run.hosts.manager or run.host]
    if "images" not in references:
        return None
    options = {"images": references["images"], "used": references["used"], "prune": _policy(acting, "prune", False)}
    return {**options, "registries": run.own.images_registries or acting.images_registries, **run.own.options("images", "wait_timeout")}


def missing_images(run: Run) -> Json:
    """Return the images that any host lacks, and that must be copied."""
    missing = [*dict.fromkeys(image for name in run.active for image in run.site[name].result("images_found").get("missing", ()))]
    excluded = [name for name in run.site.groups.hosts if name not in run.targeted]
    message = f"The new images would not be copied to {list_names(excluded)}, so that tasks fail there. Run again without --limit."
    return {"images": missing, "problems": [message] if missing and excluded else []}


def load_images(run: Run) -> Json | None:
    """Return the options of `images`, with the archive, and what the host already has of it."""
    found, folder = run.result("images_found"), run.result("images_local_folder")
    archive = {"archive": f"{folder['path']}/images.tar"} if found["missing"] and not run.check_mode else {}
    if not found["steps"]:
        return None
    options = images(run) or {}
    return {**options, **archive, "layers": found["layers"], "free": found["free"]}


def _references(run: Run, role: str) -> Json:
    resolved = {image["name"]: image["reference"] for image in run.result("images_references").get("images", ())}
    return {"image_references": run.own.value(f"{role}_image_references") or resolved}


def _tests(run: Run) -> Json:
    """Return the options for the checks of the user, and for moved tags, which only the plan of a deploy looks for."""
    options = {"_checks": service_checks(run), "_skip_checks": not compares(run), "_compare_tags": bool(run.selection and run.planning)}
    return {name: value for name, value in options.items() if value}


def _backups(run: Run) -> Json:
    """Return what the plan must know about backups. With the tag skipped, the user wants no restore, as in site."""
    is_without_site = bool(run.selection or run.own_play)
    return backups_option(run.own, omits_restores=is_without_site and "volume_backups" not in run.skipped_tags)


def _volume_nodes(run: Run, entries: Sequence[Json]) -> Json:
    """Return the nodes that have the volumes of these services. The manager alone would be a part of the truth."""
    mounted = {mount.get("source") for entry in entries for mount in entry.get("mounts") or ()}
    if not mounted or not all(host in run.reports for host in run.site.groups.hosts):
        return {}
    nodes: dict[str, list[str]] = {}
    for report in run.reports.values():
        for volume in sorted(mounted.intersection(report.get("_volumes", ()))):
            nodes.setdefault(volume, []).append(report["membership"]["node_id"])
    return {"_volume_nodes": nodes} if nodes and len(run.reports) > 1 else {}


def scaled_volumes(run: Run) -> Json:
    """Return the same for the playbook scale, whose entries have no mounts."""
    return _volume_nodes(run, run.info_of(run.live_manager).get("services", ()))


def contents(kind: str) -> Options:
    """Return the options that create secrets or configs before the services change. These switch to them with their other changes."""

    def options(run: Run) -> Json | None:
        own, kept = run.own, present(run.own.value(f"services_{kind}"))
        users = [service for service in own.services_list if service.get("state") == "absent" or set(USERS[kind]) & set(service)]
        if not kept or _has_nothing_to_do(_plan_of_deploy(run, kind)):
            return None
        later = sorted([*names(users), *_services_of_stacks(run)])
        return {kind: kept, "services_updated_later": later, **own.options("services", "wait_timeout")}

    return options


def _plan_of_deploy(run: Run, kind: str) -> Json:
    """Return the plan that a deploy has shown for secrets or configs; {} in any other run. Its lock keeps that plan true."""
    if not run.selection or run.planning:
        return {}
    return dict(run.result("__stacks_plan").get("plans", {}).get(kind, {}))


def _has_nothing_to_do(plan: Json) -> bool:
    return bool(plan) and not plan["steps"] and not plan["pending"]


def _services_of_stacks(run: Run) -> list[str]:
    """Return the services that the run deploys from Compose files. A second update would overwrite their previous spec."""
    if not (run.planning or run.in_site) or not run.selects("stacks"):
        return []
    return [service["name"] for service in run.own.stack_services]


def old_contents(kind: str) -> Options:
    """Return the options that remove old objects which no rollback may use. In check mode, the services still use them."""

    def options(run: Run) -> Json | None:
        results = _plan_of_deploy(run, kind).get("results") or run.result(f"services_{kind}_result")
        found = results.get(kind, ())
        old: list[Json] = [{"name": content["name"], "state": "present"} for content in found if "old_objects" in content]
        if not old or run.check_mode:
            return None
        at_once = {entry["name"] for entry in run.own.value(f"services_{kind}") if entry.get("keep_previous") is False}
        for entry in old:
            if entry["name"] in at_once:
                entry["keep_previous"] = False
        stacks = _services_of_stacks(run)
        later = {"services_updated_later": stacks} if stacks and at_once.isdisjoint(names(old)) else {}
        return {kind: old, **later, **run.own.options("services", "wait_timeout")}

    return options


def absent_contents(kind: str) -> Options:
    """Return the options that remove secrets or configs after the services changed."""

    def options(run: Run) -> Json | None:
        own, removed = run.own, absent(run.own.value(f"services_{kind}"))
        earlier = {"services_updated_earlier": names(own.services_list)}
        if not removed:
            return None
        return {kind: removed, **earlier, **own.options("services", "wait_timeout")}

    return options


def planned_objects(own: Variables) -> Json:
    """Return the networks, secrets and configs that earlier phases create. In check mode, they do not exist yet."""
    networks = own.services_networks if own.source("services_networks") else names(present(own.networks_list))
    contents = {kind: names(present(own.value(f"services_{kind}"))) for kind in USERS}
    options = planned_networks([*requested_ingress(own), *present(own.networks_list)])
    return {"networks": networks or [], **contents, **options}


def services(run: Run) -> Json | None:
    """Return the services of the inventory."""
    own = run.own
    if not (own.services_list or own.services_exclusive):
        return None
    newest = {}
    for kind in USERS:
        found = () if run.planning else run.result(f"services_{kind}_result").get(kind, ())
        newest[f"newest_{kind}"] = {content["name"]: content["object"] for content in found}
    # after another phase, the module can find warnings that the plan has not shown
    warned = {"_warned": True} if _first_phase(run) == {"role": "services", "tasks": "update"} else {}
    return {
        **warned,
        "services": own.services_list,
        "planned": {**planned_objects(own), **newest},
        **_references(run, "services"),
        **_tests(run),
        **release_options(run),
        **timeout_option(run, "services"),
        **_backups(run),
        **listeners_option(run),
        **_volume_nodes(run, own.services_list),
        **exclusive_options(run, "services"),
        **own.options("services", "registries", "supersede_updates", "wait_timeout"),
    }


def stacks(run: Run) -> Json | None:
    """Return the stacks of the inventory."""
    if not run.own.stacks_list:
        return None
    options = {"stacks": run.own.stacks_list, "_host_addresses": host_addresses(run), **_tests(run)}
    options.update(release_options(run))
    options.update(timeout_option(run, "stacks"))
    options.update(_backups(run))
    options.update(listeners_option(run))
    options.update(_volume_nodes(run, run.own.stack_services))
    if run.check_mode or run.planning:
        options["_planned"] = planned_objects(run.own)
    return {**options, **_shown_plans(run), **_references(run, "stacks"), **run.own.options("stacks", "registries", "wait_timeout")}


def _first_phase(run: Run) -> Json:
    """Return the first file of tasks that changes something after the plan; {} if the run has shown no plan."""
    files = run.result("site_plan")["_includes"] if run.in_site and not run.planning else ()
    return next((file for file in files if file["role"] != "checks"), {})


def _shown_plans(run: Run) -> Json:
    """Return the plans of the stacks that the run showed, if nothing ran since.

    They count on the other networks, secrets and configs.
    """
    if _first_phase(run).get("role") != "stacks" or not (run.selects("networks") and run.selects("services")):
        return {}
    result = run.result("__stacks_plan") if run.selection else run.own.result("site_host_plan")
    plans = result.get("plans", {})
    return {"_plans": {name: plan for name, plan in plans.items() if plan["phase"] == "stacks"}}
