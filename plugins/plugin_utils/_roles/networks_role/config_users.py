# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options that stop and start services while the hosts replace a config-only network."""

from collections.abc import Iterator
from contextlib import suppress

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.item import Item, parse_items
from ....module_utils._base.core.table import Json, differences
from ....module_utils._networks.definitions.model import NETWORK, POLICY
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.objects import NETWORKS_STOPPED
from ..entries import absent, names, present
from .requested import requested_local
from .tasks import can_run, local_report, users_follow


def _replaceable(run: Run, host: str) -> Iterator[tuple[Item, Item]]:
    """Yield each config-only network of a host that has `replace`, as it is requested and as it is."""
    entries = [entry for entry in present(requested_local(run.site[host])) if entry.get("replace", "never") != "never"]
    listed = local_report(run, host).get("local_networks", ()) if entries else ()
    # the plan of the host reports an option that is not valid
    with suppress(SwarmError):
        existing = {item.name: item for item in parse_items(NETWORK, listed, host) if item.values.get("config_only")}
        yield from ((item, existing[item.name]) for item in parse_items((*NETWORK, *POLICY), entries, host) if item.name in existing)


def _differs(requested: Item, existing: Item) -> bool:
    """Return whether a host replaces a network. It does not if its Engine hides the subnets, so no service stops for these."""
    known = {name: value for name, value in requested.values.items() if name != "subnets" or existing.values.get("subnets")}
    return bool(differences(NETWORK, known, existing.values))


def _configs(run: Run) -> list[Json]:
    nodes: dict[tuple[str, str], list[str]] = {}
    for host in run.active:
        for requested, existing in _replaceable(run, host):
            replacing = nodes.setdefault((requested.name, requested.values["replace"]), [])
            if _differs(requested, existing):
                replacing.append(local_report(run, host)["membership"]["node_id"])
    return [{"name": name, "replace": policy, "nodes": ids} for (name, policy), ids in nodes.items()]


def _options(run: Run, step: str, configs: list[Json]) -> Json | None:
    if not (configs and run.live_manager):
        return None
    options = {"step": step, "configs": configs, **run.own.options("networks", "wait_timeout")}
    for kind in ("services", "stacks"):
        if users_follow(run) and can_run(run, kind):
            options[f"absent_{kind}"] = names(absent(run.own.value(f"{kind}_list")))
    return options


@module_task(on_manager=True)
def stop_config_users(run: Run) -> Json | None:
    """Return the config-only networks that hosts replace."""
    return _options(run, "stop", [config for config in _configs(run) if config["nodes"]])


@module_task(on_manager=True)
def start_config_users(run: Run) -> Json | None:
    """Return the config-only networks whose services can be stopped. After an interruption, the hosts can have replaced them already."""
    options = _options(run, "start", [config for config in _configs(run) if config["replace"] == "rolling"])
    return options and {**options, "failing": run.result(NETWORKS_STOPPED).get("failing", [])}
