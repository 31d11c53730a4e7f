# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a record names a spec, and leads back to it, without a value that can be a secret."""

from __future__ import annotations

import hmac
import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from operator import methodcaller
from typing import Any

from ..._base.core.private import HIDDEN, hide
from ..._base.core.sensitive import is_sensitive, rare_secrets_in
from ..._base.core.stack import IMAGE_LABEL
from ..._base.core.table import Document, Json, read
from ..._base.old_formats.images import DEPLOYED_LABEL
from ..jobs.entries import without_additions
from ..spec.auto_pin import without_auto_pin
from ..spec.hidden_options import PREFIX
from ..spec.local_data import AWAITS_LABEL
from ..spec.model import SERVICE

NO_RELEASE = ("replicas", "total_completions", "max_concurrent", "pinned", "team", "placement.platforms")
"""A change of these options is no release, and the playbook rollback leaves them as they are."""
PRIVATE_FIELDS = ("Env", "Command", "Args", "Test", "Hostname", "DriverOpts")
PRIVATE_LABEL = re.compile("auth|pass|secret|token|key|credential", re.IGNORECASE)
HARMLESS_PARTS = re.compile(
    r"^traefik\.\w+\.(routers|services|middlewares)\.[^.]+"
    "|keycloak|keydb|valkey|keyword|authelia|authentik|author(?!i[sz])|passbolt|bypass|passthrough|passhostheader|passtlsclientcert",
    re.IGNORECASE,
)
"""Parts of the name of a label that say nothing about its value, such as the name of a router or of a product."""
HARMLESS_SETTINGS = frozenset(
    {"enable", "enabled", "port", "version", "address", "realm", "usersfile", "removeheader", "trustforwardheader", "authresponseheaders"}
)
"""The last parts of names of labels that have no credential, also below a part such as `forwardauth`."""


@dataclass(frozen=True)
class Earlier:
    """An earlier spec, as a JSON merge patch (RFC 7386) for the current one."""

    fingerprint: str
    patch: Document


def release_options(spec: Document) -> Json:
    """Return the options that make up a release, the same before and after Docker has stored them."""
    values = without_additions(read(SERVICE, {"Spec": without_auto_pin(spec)}))
    # the Engine fills in the default propagation of a bind mount
    values["mounts"] = tuple({**mount, "bind_options.propagation": ""} for mount in values["mounts"] or ())
    values["labels"] = {name: text for name, text in values["labels"].items() if name not in (IMAGE_LABEL, AWAITS_LABEL)}
    # each `docker service update` can sort these lists
    for option, key in (("mounts", "target"), ("secrets", "target"), ("configs", "target"), ("networks", "name"), ("ulimits", "name")):
        values[option] = tuple(sorted(values[option] or (), key=methodcaller("get", key, "")))
    # the constraints of a pinned service say where its data is
    if values["pinned"]:
        values["placement.constraints"] = ()
    # without the defaults, a new row of the table changes no stored fingerprint
    rows = [row for row in SERVICE if values[row.option] not in (None, row.absent, {})]
    return {row.option: row.kind.show(values[row.option]) for row in rows if row.option not in NO_RELEASE}


def places(options: Document) -> Json:
    """Return nested options by their paths, such as "image" and "env.TAG"."""
    flat = {}
    for name, value in options.items():
        if isinstance(value, Mapping):
            flat.update({f"{name}.{path}": inner for path, inner in places(value).items()})
        else:
            flat[name] = value
    return flat


def differing(old: Document, new: Document) -> list[str]:
    """Return the keys for which two mappings differ."""
    return [key for key in {**old, **new} if old.get(key) != new.get(key)]


def changed_options(before: Document, after: Document) -> list[str]:
    """Return the options in which two specs differ as releases."""
    return differing(release_options(before), release_options(after))


def keyed_digest(key: str, value: Any) -> str:
    """Return a digest with which no password can be guessed, as long as the key is not stored with it."""
    text = json.dumps(value, sort_keys=True, default=str)
    return hmac.new(key.encode(), text.encode(), "sha256").hexdigest()[:16]


def patch_to(target: Document, current: Document, planned: Document) -> Json:
    """Return the patch that turns both other specs into `target`, with HIDDEN for private values, and only the names of Env."""
    labeled = {**target, "Labels": {**planned["Labels"], **target["Labels"]}}
    return _patch(target, current, planned, (), _secret_paths(labeled))


def _secret_paths(spec: Document) -> set[tuple[str, ...]]:
    """Return the places of a spec that have a value from the vault. Our labels name those whose value this run no longer knows."""
    labels = spec["Labels"]
    values = read(SERVICE, {"Spec": spec})
    paths: set[tuple[str, ...]] = set()
    for row in SERVICE:
        label = PREFIX + row.option
        path = tuple(row.path.split("/")[1:])
        names = [name.removeprefix(f"{label}.") for name in labels if name.startswith(f"{label}.")]
        if path[-1] == "Labels":
            names += [name for name, text in values[row.option].items() if is_sensitive(text)]
            paths.update((*path, name) for name in names)
        elif names or label in labels or is_sensitive(values[row.option]):
            paths.add(path)
    if PREFIX + "image" in labels:
        paths.update(("Labels", name) for name in (IMAGE_LABEL, DEPLOYED_LABEL))
    return paths


def _patch(target: Document, current: Document, planned: Document, path: tuple[str, ...], secret: set[tuple[str, ...]]) -> Json:
    patch: Json = {}
    section = path[-1] if path else ""
    for key in sorted({*differing(target, current), *differing(target, planned)}):
        value = target.get(key)
        if value and (section, key) == ("ContainerSpec", "Env"):
            patch[key] = [variable.partition("=")[0] for variable in value]
        elif value and (*path, key) in secret:
            patch[key] = HIDDEN
        elif isinstance(value, Mapping):
            patch[key] = _patch(value, current.get(key) or {}, planned.get(key) or {}, (*path, key), secret)
        # what a secret replaces was one, too
        elif value and (rare_secrets_in([value, planned.get(key)]) or _is_private(section, key, value)):
            patch[key] = HIDDEN
        else:
            patch[key] = value
    return patch


def _is_private(section: str, key: str, value: Any) -> bool:
    if key in PRIVATE_FIELDS or (section == "Labels" and _is_private_label(key, value)):
        return True
    if isinstance(value, Mapping):
        return any(_is_private(key, name, inner) for name, inner in value.items())
    if isinstance(value, (list, tuple)):
        return any(_is_private(section, key, inner) for inner in value)
    option = {section.lower(): {key: value}}
    return bool(hide(option) != option)


def _is_private_label(name: str, value: Any) -> bool:
    # the query of an address can have a token
    if name.rpartition(".")[2].lower() in HARMLESS_SETTINGS and "?" not in str(value):
        return False
    return bool(PRIVATE_LABEL.search(HARMLESS_PARTS.sub("", name)))


def private_fields(patch: Document) -> list[str]:
    """Return the fields, such as "env", whose values a patch must take from Docker."""
    paths = [path for path, value in places(patch).items() if value == HIDDEN or (value and path.endswith("ContainerSpec.Env"))]
    return [path.rpartition(".")[2].lower() for path in paths]


def patched(current: Document, patch: Document, source: Document) -> Json:
    """Apply a patch, and take its private values from the spec `source`."""
    result = dict(current)
    for key, value in patch.items():
        if isinstance(value, Mapping):
            result[key] = patched(current.get(key) or {}, value, source.get(key) or {})
        elif key == "Env" and isinstance(value, list):
            # if a release has only added variables, it still has all earlier ones itself
            result[key] = [variable for variable in source.get(key) or () if variable.partition("=")[0] in value]
        else:
            result[key] = source.get(key) if value == HIDDEN else value
        if result[key] is None:
            del result[key]
    return result
