# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entries of services, secrets and configs."""

import base64
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.image_name import ImageName
from ...module_utils._base.core.item import Item
from ...module_utils._base.core.stack import IMAGE_LABEL
from ...module_utils._base.core.table import Json, differences, parse, write
from ...module_utils._base.engine.lock import NAME as LOCK
from ...module_utils._services.planner.model import Services
from ...module_utils._services.planner.problems import missing_objects
from ...module_utils._services.secrets.model import Family, config_data, generations, read_content
from ...module_utils._services.spec.check import check_service
from ...module_utils._services.spec.model import SERVICE
from ...module_utils._services.spec.schedule import schedule_of
from ...module_utils._services.spec.spec import all_options, predicted_service
from .._inventory import short_forms
from .model import Host, accepted, without_defaults

WITHOUT_OPTION = ("Name", "ForceUpdate", "Runtime", "SecretID", "ConfigID", "Labels")
"""Fields in the spec of a service that need no option, or whose keys are not fixed."""
FILE_DEFAULTS = {"uid": "0", "gid": "0", "mode": "0444"}


def service_options(current: Item, found: Services, notes: list[str]) -> Json:
    """Return the options of a service in the long form, with `exact: false` if they do not define all of it."""
    where, values = f"service {current.name}", dict(current.values)
    runtime = current.document["Spec"]["TaskTemplate"].get("Runtime") or "container"
    if runtime != "container":
        notes.append(f"{where}: the inventory has no form for the runtime {runtime}. The service has no entry, and stays as it is.")
        return {}
    image = ImageName.parse(str(values["image"]))
    if image.digest:
        # the docker CLI adds the digest of a tag, and the platforms of this image. The label of a stack has what its author wrote
        chosen = not image.has_tag or ImageName.parse(values["labels"].get(IMAGE_LABEL, "")).digest == image.digest
        values.update({"image": values["image"] if chosen else image.name, "placement.platforms": ()})
    if schedule_of(current.document):
        # its timers set this number
        values["total_completions"] = values["max_concurrent"]
    basis = {option: values[option] for option in ("mode", "max_concurrent") if values[option] is not None}
    defaults = {**predicted_service(Item(current.name, basis)).values, "mode": "replicated", "max_concurrent": 1, "init": False}
    shown = without_defaults(SERVICE, values, defaults)
    options = accepted(SERVICE, current, {"image": shown.pop("image"), **shown}, lambda item: _check(item, found), where, notes)
    unknown = sorted(set(_fields(current.document["Spec"])) - set(_fields(_known_spec(current))))
    if unknown:
        notes.append(f"{where}: the inventory has no option for {', '.join(unknown)}. The entry is not `exact`, so the value stays.")
    return {**options, "exact": False} if unknown or exact_differences(options, current) else options


def exact_differences(options: Mapping[str, Any], current: Item) -> list[str]:
    """Return the options of a service that differ from these, or from their defaults. Raises SwarmError."""
    requested = all_options(Item(current.name, parse(SERVICE, options, current.name)))
    if schedule_of(current.document):
        requested.pop("total_completions", None)
    return [change.option for change in differences(SERVICE, requested, current.values)]


def _check(item: Item, found: Services) -> None:
    check_service(item)
    for problem in missing_objects(item, found.names, {}):
        raise SwarmError(str(problem))


def _known_spec(current: Item) -> Any:
    return write(SERVICE, {option: value for option, value in current.values.items() if value is not None}, {})["Spec"]


def _fields(value: Any, path: str = "") -> Iterator[str]:
    """Yield the paths of all fields with a value."""
    if isinstance(value, Mapping):
        yield from (field for key, item in value.items() if key not in WITHOUT_OPTION for field in _fields(item, f"{path}.{key}"))
    elif isinstance(value, list):
        yield from (field for item in value for field in _fields(item, path))
    elif value:
        yield path.lstrip(".")


def short_service(options: Json) -> Json:
    """Return the options of a service or a container, with short forms for the entries that have one."""
    forms: Mapping[str, Callable[[Json], Any]] = {
        "networks": lambda entry: _only(entry, "name"),
        "secrets": lambda entry: _only(short_file(entry, entry["source"]), "source"),
        "configs": lambda entry: _only(short_file(entry, f"/{entry['source']}"), "source"),
        "publish": short_port,
        "mounts": short_mount,
    }
    short = dict(options)
    for option, value in options.items():
        if option in forms:
            short[option] = [forms[option](entry) for entry in value]
    return short


def _only(entry: Json, option: str) -> Any:
    return entry[option] if set(entry) == {option} else entry


def short_file(entry: Json, target: str) -> Json:
    """Return the reference to a secret or config without its defaults. `target` is the default of its path."""
    return {option: value for option, value in entry.items() if value != {**FILE_DEFAULTS, "target": target}.get(option)}


def short_port(entry: Json) -> Any:
    """Return a text such as 8080:80/udp, or the entry without its defaults."""
    own = {option: value for option, value in entry.items() if (option, value) not in (("protocol", "tcp"), ("mode", "ingress"))}
    if own.keys() - {"published_port", "target_port", "protocol"}:
        return own
    ports = ":".join(str(own[option]) for option in ("published_port", "target_port") if option in own)
    return f"{ports}/{own['protocol']}" if "protocol" in own else ports


def short_mount(entry: Json) -> Any:
    """Return a text such as data:/data:ro if that means the same as the entry. Ansible reads a text with = as pairs of options."""
    text = ":".join(filter(None, (entry.get("source"), entry["target"], "ro" if entry.get("read_only") else "")))
    with suppress(SwarmError, ValueError):
        if "=" not in text and short_forms.mount(text) == [{"read_only": False, **entry}]:
            return text
    return entry


def contents(family: Family, manager: Host, notes: list[str]) -> dict[str, tuple[Item, Json]]:
    """Return the newest object of each secret or config, with its options and without its content, by name."""
    found = {}
    for name, objects in sorted(generations(read_content(family, document) for document in manager.get(family.path)).items()):
        if len(objects) > 1:
            notes.append(f"{family.noun} {name}: an earlier run has not removed its old objects. `site` will complete this change.")
        if name != LOCK:
            found[name] = (replace(objects[-1], name=name), without_defaults(family.table, objects[-1].values, {}))
    return found


def config_content(item: Item) -> Json:
    """Return the option with the content of a config."""
    data = config_data(item)
    with suppress(UnicodeDecodeError):
        if b"\0" not in data:
            return {"content": data.decode()}
    return {"content_base64": base64.b64encode(data).decode()}
