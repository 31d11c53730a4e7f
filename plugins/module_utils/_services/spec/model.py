# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a service, and its spec in the Engine API (POST /services/create, POST /services/{id}/update, GET /services)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..._base.core.constraint import named_node
from ..._base.core.item import Item
from ..._base.core.stack import labels_row
from ..._base.core.table import Json, Kind, Row, Table, dig, get, nested, read
from ..._base.core.values import BOOLEAN, COUNTS, CPUS, DURATION, INTEGER, LABELS, MEMORY, RATIO, SIZE, TEXT, choice, limit
from ..._networks.definitions.access import team_row
from . import container
from .auto_pin import AUTO, read_pinned, write_pinned
from .hidden_options import with_hidden_options
from .local_data import PINNED_LABEL
from .placement import CONSTRAINTS, PLATFORMS, PREFERENCES
from .ports import ATTACHMENTS, PUBLISH, put_ports

SECOND = container.SECOND
TASK = "Spec/TaskTemplate/"
GENERIC = TASK + "Resources/Reservations/GenericResources"
DEFAULT_UPDATE: Json = {
    "Parallelism": 1,
    "FailureAction": "pause",
    "Delay": 0,
    "Monitor": 5 * SECOND,
    "MaxFailureRatio": 0,
    "Order": "stop-first",
}
"""The defaults of swarmkit without an UpdateConfig (api/defaults/service.go). In an UpdateConfig, no Parallelism means all at once."""


def _monitor(value: Any) -> int:
    """Parse a duration. The Engine ignores 0 (moby convert updateConfigToGRPC) and uses the default."""
    found: int = DURATION.parse(value)
    return found or int(DEFAULT_UPDATE["Monitor"])


MONITOR = Kind("str", _monitor, DURATION.show)
MODES = {"replicated": "Replicated", "global": "Global", "replicated-job": "ReplicatedJob", "global-job": "GlobalJob"}
PREDEFINED = frozenset({"host", "bridge"})
"""The networks of a node that services can use. Each swarm has its own network for each of them, whose ID is in no list."""
FORCED = ("Spec", "TaskTemplate", "ForceUpdate")
JOBS = ("replicated-job", "global-job")


def _get_mode(document: Mapping[str, Any]) -> str:
    current = (document.get("Spec") or {}).get("Mode") or {}
    return next((mode for mode, key in MODES.items() if key in current), "replicated")


def is_job(document: Mapping[str, Any]) -> bool:
    """Return whether a service is a job: its tasks run until they complete."""
    return _get_mode(document) in JOBS


def has_completed(service: Item) -> bool:
    """Return whether a service is a job whose tasks have completed."""
    completed = int(dig(service.document, ("ServiceStatus", "CompletedTasks")) or 0)
    return service.values["mode"] in JOBS and completed >= int(service.values["total_completions"] or 1)


def update_parts(service: Mapping[str, Any]) -> int:
    """Return how many batches an update of the service has. A parallelism of 0 replaces all tasks at once."""
    tasks = int((service.get("ServiceStatus") or {}).get("DesiredTasks") or 0)
    settings: Mapping[str, Any] = service["Spec"].get("UpdateConfig") or {"Parallelism": 1}
    return max(1, -(-tasks // (settings.get("Parallelism") or max(1, tasks))))


def stopping_seconds(service: Mapping[str, Any]) -> float:
    """Return how long the tasks of the service can take to stop, if its spec says so."""
    return int(dig(service, (TASK + "ContainerSpec/StopGracePeriod").split("/")) or 0) / SECOND


def _put_mode(document: Json, value: str) -> None:
    """Set the mode. If the mode stays, its values stay, too, such as the number of replicas. A job has no UpdateConfig."""
    spec = document.setdefault("Spec", {})
    spec["Mode"] = {MODES[value]: (spec.get("Mode") or {}).get(MODES[value]) or {}}
    if value in JOBS:
        spec.pop("UpdateConfig", None)
        spec.pop("RollbackConfig", None)


def _rolling(section: str) -> Table:
    """Return the rows of UpdateConfig or RollbackConfig. A new section begins with the defaults of the Engine."""
    key = {"update_config": "UpdateConfig", "rollback_config": "RollbackConfig"}[section]
    actions = choice("pause", "continue", "rollback")

    def row(name: str, field: str, kind: Kind) -> Row:
        def put(document: Json, value: Any) -> None:
            spec = document.setdefault("Spec", {})
            spec[key] = {**DEFAULT_UPDATE, **(spec.get(key) or {}), field: kind.write(value)}

        plain = Row("", f"Spec/{key}/{field}", kind, absent=DEFAULT_UPDATE[field])

        def found(document: Mapping[str, Any]) -> Any:
            return None if is_job(document) else get(plain, document)

        return Row(f"{section}.{name}", plain.path, kind, absent=plain.absent, get=found, put=put)

    return (
        row("parallelism", "Parallelism", INTEGER),
        row("delay", "Delay", DURATION),
        row("failure_action", "FailureAction", actions),
        row("monitor", "Monitor", MONITOR),
        row("max_failure_ratio", "MaxFailureRatio", RATIO),
        row("order", "Order", choice("stop-first", "start-first")),
    )


def _pids(value: Any) -> int:
    """Parse a limit of processes. For Docker, -1 is no limit, as is 0."""
    return max(0, limit(value))


def _swap(value: Any) -> int:
    """Parse a size, or -1 for no limit."""
    return -1 if str(value).strip() == "-1" else int(SIZE.parse(value))


def _swappiness(value: Any) -> int:
    if limit(value) > 100:
        raise ValueError("a whole number from 0 to 100, or -1 for the default of the node")
    return limit(value)


def _get_generic(document: Mapping[str, Any]) -> dict[str, int]:
    resources = [raw.get("DiscreteResourceSpec") for raw in dig(document, GENERIC.split("/")) or ()]
    return {str(raw["Kind"]): int(raw.get("Value") or 0) for raw in resources if raw}


def _put_generic(document: Json, value: Mapping[str, int]) -> None:
    """Set the discrete resources. Named resources stay, although the scheduler ignores them."""
    *parents, name = GENERIC.split("/")
    reservations = nested(document, parents)
    named = [raw for raw in reservations.get(name) or () if not raw.get("DiscreteResourceSpec")]
    reservations[name] = named + [{"DiscreteResourceSpec": {"Kind": kind, "Value": count}} for kind, count in value.items()]


def _same_pin(requested: Any, found: Any) -> bool:
    return requested == found or (requested, found) == (True, AUTO)


PINNED = Kind("bool", BOOLEAN.parse, show=bool, same=_same_pin)


_ROWS: Table = (
    Row("mode", "Spec/Mode", choice(*MODES), mutable=False, get=_get_mode, put=_put_mode),
    Row("replicas", "Spec/Mode/Replicated/Replicas", INTEGER),
    Row("total_completions", "Spec/Mode/ReplicatedJob/TotalCompletions", INTEGER),
    Row("max_concurrent", "Spec/Mode/ReplicatedJob/MaxConcurrent", INTEGER),
    *container.ROWS,
    labels_row("labels", "Spec/Labels"),
    team_row("Spec/Labels"),
    Row("pinned", f"Spec/Labels/{PINNED_LABEL}", PINNED, absent=False, quiet=True, get=read_pinned, put=write_pinned),
    ATTACHMENTS.row("networks", TASK + "Networks"),
    Row("endpoint_mode", "Spec/EndpointSpec/Mode", choice("vip", "dnsrr"), absent="vip"),
    Row("publish", "Spec/EndpointSpec/Ports", PUBLISH, absent=(), put=put_ports),
    *_rolling("update_config"),
    *_rolling("rollback_config"),
    Row("restart_policy.condition", TASK + "RestartPolicy/Condition", choice("none", "on-failure", "any"), absent="any"),
    Row("restart_policy.delay", TASK + "RestartPolicy/Delay", DURATION, absent=5 * SECOND),
    Row("restart_policy.max_attempts", TASK + "RestartPolicy/MaxAttempts", INTEGER, absent=0),
    Row("restart_policy.window", TASK + "RestartPolicy/Window", DURATION, absent=0),
    Row("placement.constraints", TASK + "Placement/Constraints", CONSTRAINTS, absent=()),
    PREFERENCES.row("placement.preferences", TASK + "Placement/Preferences"),
    PLATFORMS.row("placement.platforms", TASK + "Placement/Platforms"),
    Row("placement.replicas_max_per_node", TASK + "Placement/MaxReplicas", INTEGER, absent=0),
    Row("limits.cpus", TASK + "Resources/Limits/NanoCPUs", CPUS, absent=0),
    Row("limits.memory", TASK + "Resources/Limits/MemoryBytes", MEMORY, absent=0),
    Row("limits.pids", TASK + "Resources/Limits/Pids", Kind("int", _pids, read=_pids), absent=0),
    Row("limits.swap", TASK + "Resources/SwapBytes", Kind("str", _swap, SIZE.show), since=(1, 52)),
    Row("limits.memory_swappiness", TASK + "Resources/MemorySwappiness", Kind("int", _swappiness), since=(1, 52)),
    Row("reservations.cpus", TASK + "Resources/Reservations/NanoCPUs", CPUS, absent=0),
    Row("reservations.memory", TASK + "Resources/Reservations/MemoryBytes", MEMORY, absent=0),
    Row("reservations.generic_resources", GENERIC, COUNTS, absent={}, get=_get_generic, put=_put_generic),
    Row("logging.driver", TASK + "LogDriver/Name", TEXT, absent=""),
    Row("logging.options", TASK + "LogDriver/Options", LABELS, absent={}),
)
SERVICE = with_hidden_options(_ROWS, ("Spec", "Labels"))


def read_service(document: Mapping[str, Any]) -> Item:
    """Parse a service from an entry of GET /services, with the names of its networks in place of their IDs."""
    values = with_defaults(read(SERVICE, document))
    return Item(
        name=str(document["Spec"]["Name"]),
        values=values,
        id=str(document["ID"]),
        version=int(document["Version"]["Index"]),
        document=document,
    )


def own_options(values: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the options without the default pin, which no entry can request."""
    if values.get("pinned") != AUTO:
        return values
    constraints = tuple(text for text in values.get("placement.constraints") or () if not named_node(text))
    return {**values, "pinned": False, "placement.constraints": constraints}


def with_defaults(values: dict[str, Any]) -> dict[str, Any]:
    """Return the values, with the default numbers of tasks (moby daemon/cluster/convert/service.go)."""
    defaults: dict[str, Any] = {}
    if values["mode"] == "replicated":
        defaults = {"replicas": 1}
    elif values["mode"] == "replicated-job":
        concurrent = 1 if values["max_concurrent"] is None else values["max_concurrent"]
        defaults = {"max_concurrent": concurrent, "total_completions": concurrent}
    missing = {name: value for name, value in defaults.items() if values[name] is None}
    return {**values, **missing}


def forced_updates(document: Mapping[str, Any]) -> int:
    """Return how many updates of the service were forced (ForceUpdate)."""
    return int(dig(document, FORCED) or 0)


def with_forced(document: Mapping[str, Any], count: int) -> Mapping[str, Any]:
    """Return the service with this number of forced updates."""
    if count == forced_updates(document):
        return document
    spec = document["Spec"]
    template = {**spec["TaskTemplate"], "ForceUpdate": count}
    return {**document, "Spec": {**spec, "TaskTemplate": template}}


def named_networks(document: Mapping[str, Any], names: Mapping[str, str]) -> Json:
    """Return the service with the names of its networks in place of their IDs; `names` maps ID to name.

    Networks in the old place, Spec.Networks, move to TaskTemplate, where updates expect them.
    """
    spec: Json = dict(document["Spec"])
    template: Json = dict(spec.get("TaskTemplate") or {})
    targets = template.get("Networks") or spec.pop("Networks", None) or []
    template["Networks"] = [{**network, "Target": names.get(network["Target"], network["Target"])} for network in targets]
    spec["TaskTemplate"] = template
    return {**document, "Spec": spec}
