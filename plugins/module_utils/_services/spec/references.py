# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The secrets and configs in a service: by name in the options, by ID and name in the Engine's JSON.

The Engine refuses a reference without an ID. `fill_in_ids` adds the IDs to new references. A secret or config can have several objects:
its name means the newest one, and `with_names` converts the names of the objects back.
"""

from __future__ import annotations

import copy
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ..._base.core.records import Entries, Entry, Records
from ..._base.core.table import Json, Kind, Row
from ..._base.core.values import TEXT
from ..secrets.model import Named
from .file_mode import FILE_MODE

CONTAINER = "Spec/TaskTemplate/ContainerSpec/"
FRESH = {"File": {"UID": "0", "GID": "0", "Mode": 0o444}}
"""The defaults of the docker CLI for a new reference."""
SCHEMES = ("config", "file", "registry")


def _references(noun: str, place: str) -> Records:
    """Return references to secrets or configs. `place` is the directory of a file whose target is not set."""

    def put_source(raw: Json, value: str) -> None:
        # the old ID could belong to an older object with the same name
        raw.pop(f"{noun}ID", None)
        raw[f"{noun}Name"] = value

    def complete(entry: Entry, _where: str) -> Entry:
        return Entry({"target": place + entry["source"], **entry})

    rows = (
        Row("source", f"{noun}Name", TEXT, put=put_source),
        Row("target", "File/Name", TEXT),
        Row("uid", "File/UID", TEXT),
        Row("gid", "File/GID", TEXT),
        Row("mode", "File/Mode", FILE_MODE),
    )
    return Records(rows, ("target",), fresh=FRESH, required=("source",), complete=complete)


SECRETS = _references("Secret", "")
CONFIGS = _references("Config", "/")


def _container(document: Mapping[str, Any]) -> Mapping[str, Any]:
    found = document.get("Spec") or {}
    for key in ("TaskTemplate", "ContainerSpec"):
        found = found.get(key) or {}
    return found


def _container_to_write(document: Json) -> Json:
    container: Json = document.setdefault("Spec", {}).setdefault("TaskTemplate", {}).setdefault("ContainerSpec", {})
    return container


def _get_configs(document: Mapping[str, Any]) -> Entries:
    return CONFIGS.read([raw for raw in _container(document).get("Configs") or () if "File" in raw])


def _put_configs(document: Json, value: Entries) -> None:
    """Set the config files. A config with the credential spec stays."""
    container = _container_to_write(document)
    current = container.get("Configs") or []
    container["Configs"] = CONFIGS.put([raw for raw in current if "File" in raw], value) + [raw for raw in current if "File" not in raw]


def credential_spec(value: Any) -> str:
    """Parse a credential spec in the form of the docker CLI: config://NAME, file://NAME or registry://NAME. Empty for none."""
    text = str(value)
    scheme, _separator, name = text.partition("://")
    if text and (scheme not in SCHEMES or not name):
        raise ValueError("config://NAME, file://NAME or registry://NAME")
    return text


def _get_credential_spec(document: Mapping[str, Any]) -> str:
    container = _container(document)
    current: Mapping[str, Any] = (container.get("Privileges") or {}).get("CredentialSpec") or {}
    scheme = next((candidate for candidate in SCHEMES if current.get(candidate.capitalize())), "")
    name = str(current.get(scheme.capitalize()) or "")
    if scheme == "config":
        named = [raw for raw in container.get("Configs") or () if name in (raw.get("ConfigID"), raw["ConfigName"])]
        name = str(named[0]["ConfigName"]) if named else name
    return f"{scheme}://{name}" if scheme else ""


def _put_credential_spec(document: Json, value: str) -> None:
    """Set the credential spec. If it is a config, the Engine also needs a reference to that config."""
    container = _container_to_write(document)
    scheme, _separator, name = value.partition("://")
    privileges = container["Privileges"] = dict(container.get("Privileges") or {})
    privileges["CredentialSpec"] = {scheme.capitalize(): name} if value else None
    files = [raw for raw in container.get("Configs") or () if "File" in raw]
    if scheme == "config":
        files = sorted([*files, {"Runtime": {}, "ConfigName": name}], key=lambda raw: str(raw["ConfigName"]))
    if files or "Configs" in container:
        container["Configs"] = files


ROWS = (
    replace(SECRETS.row("secrets", CONTAINER + "Secrets"), no_log=False),
    Row("configs", CONTAINER + "Configs", CONFIGS.kind(), absent=(), get=_get_configs, put=_put_configs),
    Row(
        "credential_spec",
        CONTAINER + "Privileges/CredentialSpec",
        Kind("str", credential_spec),
        absent="",
        get=_get_credential_spec,
        put=_put_credential_spec,
    ),
)


def secret_names(values: Mapping[str, Any]) -> set[str]:
    """Return the names of the secrets in the values of a service."""
    return {entry["source"] for entry in values.get("secrets") or ()}


def config_names(values: Mapping[str, Any]) -> set[str]:
    """Return the names of the configs in the values of a service."""
    scheme, _separator, name = str(values.get("credential_spec") or "").partition("://")
    return {entry["source"] for entry in values.get("configs") or ()} | ({name} if scheme == "config" else set())


def fill_in_ids(spec: Json, secrets: Mapping[str, Named], configs: Mapping[str, Named]) -> Json:
    """Write the IDs and names of its secrets and configs into the spec, and return it. The mappings have the newest objects."""
    container = (spec.get("TaskTemplate") or {}).get("ContainerSpec") or {}
    for noun, named in (("Secret", secrets), ("Config", configs)):
        for raw in container.get(f"{noun}s") or ():
            if f"{noun}ID" not in raw and raw[f"{noun}Name"] in named:
                raw[f"{noun}ID"], raw[f"{noun}Name"] = named[raw[f"{noun}Name"]]
    credential: Json = (container.get("Privileges") or {}).get("CredentialSpec") or {}
    if credential.get("Config"):
        runtime: Json = next((raw for raw in container.get("Configs") or () if "Runtime" in raw), {})
        credential["Config"] = runtime.get("ConfigID", credential["Config"])
    return spec


def with_names(document: Mapping[str, Any], names: Mapping[str, str]) -> Mapping[str, Any]:
    """Return the service with the names of its secrets and configs in place of those of the objects.

    `names` maps IDs of objects to names.
    """
    if not any(_container(document).get(f"{noun}s") for noun in ("Secret", "Config")):
        return document
    named: Json = copy.deepcopy(dict(document))
    for noun in ("Secret", "Config"):
        for raw in _container(named).get(f"{noun}s") or ():
            raw[f"{noun}Name"] = names.get(str(raw.get(f"{noun}ID")), raw[f"{noun}Name"])
    return named
