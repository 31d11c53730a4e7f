# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Secrets and configs. The Engine cannot change the content of an object, so each new content is a new object.

The first object has the name of the secret or config, the next ones are NAME-2, NAME-3 and so on. A label has the name to which the object
belongs. The newest object is the current one. The file in the containers keeps its name.
"""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..._base.core.errors import InvalidEntry, InvalidOption, SwarmError, at
from ..._base.core.item import OUR_LABELS, Item
from ..._base.core.plan import Problem
from ..._base.core.stack import labels_row
from ..._base.core.table import Json, Row, Table, read, show
from ..._base.core.values import LABELS, TEXT, choice

NAME_LABEL = OUR_LABELS + "name"
"""The label with the name that services use, on each object that this collection creates."""
DIGEST_LABEL = OUR_LABELS + "digest"
VERSION_LABEL = OUR_LABELS + "version"
LONGEST_NAME = 64
Named = tuple[str, str]
"""The ID and the name of an object."""
_NAME = re.compile(r"[a-zA-Z0-9]+(?:[a-zA-Z0-9-_.]*[a-zA-Z0-9])?")
STILL_ENCRYPTED = "the content is still encrypted with"
SOPS_VALUE = re.compile(rb"ENC\[AES256_GCM,[^\[\]]*\]")
VAULT_HEADER = b"$ANSIBLE_VAULT;"
ACCEPT_LABEL = "meshwork.swarm.accept"
"""What the user accepts in spite of a refusal, separated by commas: names, ports such as 25/tcp, and the words traefik and vault."""
KEEPS_VAULT = {ACCEPT_LABEL: "vault"}
SOURCES = ("content", "content_base64", "src")

COMMON: Table = (
    Row("template_driver", "Spec/Templating/Name", choice("golang"), mutable=False),
    Row("version", f"Spec/Labels/{VERSION_LABEL}", TEXT, mutable=False),
    labels_row("labels", "Spec/Labels"),
)


@dataclass(frozen=True)
class Family:
    """Secrets or configs. `limit` is the size in bytes that the Engine refuses. `readable`: the Engine returns the content."""

    noun: str
    limit: int
    table: Table
    readable: bool

    @property
    def plural(self) -> str:
        return f"{self.noun}s"

    @property
    def path(self) -> str:
        return f"/{self.plural}"


SECRET = Family(
    "secret",
    500 * 1024,
    (
        Row("driver.name", "Spec/Driver/Name", TEXT, absent="", mutable=False),
        Row("driver.options", "Spec/Driver/Options", LABELS, absent={}, mutable=False),
        *COMMON,
    ),
    readable=False,
)
CONFIG = Family("config", 1000 * 1024, COMMON, readable=True)


def content_options() -> dict[str, Any]:
    """Return the suboptions of an entry that are in no option table."""
    hidden = {"type": "str", "no_log": True}
    return {
        "content": dict(hidden),
        "content_base64": dict(hidden),
        "src": {"type": "path"},
        "force": {"type": "bool", "default": False},
        "keep_previous": {"type": "bool", "default": True},
    }


def content_of(family: Family, item: Item, entry: Mapping[str, Any]) -> bytes | None:
    """Return the content of an entry, None if it has none. Reads the file `src`. Raises SwarmError, without the content in its message."""
    given = [name for name in SOURCES if entry.get(name) is not None]
    if len(given) > 1:
        raise InvalidEntry(item.where, f"{' and '.join(given)} are both set. Use only one of {', '.join(SOURCES)}.")
    if not given:
        return None
    where = at(item.where, given[0])
    if item.values.get("driver.name"):
        raise InvalidEntry(where, f"the driver {item.values['driver.name']} provides the content. Remove {given[0]} or the driver.")
    check_size(family, item.where, entry)
    content = _read(where, given[0], entry[given[0]], family.limit)
    if not 0 < len(content) < family.limit:
        raise _wrong_size(family, where, len(content))
    return content


def check_size(family: Family, where: str, entry: Mapping[str, Any]) -> None:
    """Raise SwarmError for an entry whose text is too long for Docker, without decoding or copying it."""
    for source, share in (("content", 1), ("content_base64", 0.75)):
        # base64 has up to two characters of padding
        if isinstance(entry.get(source), str) and len(entry[source]) * share >= family.limit + 2:
            raise _wrong_size(family, at(where, source), family.limit)


def _wrong_size(family: Family, where: str, size: int) -> SwarmError:
    found = f"the content has {family.limit // 1024} KiB or more" if size else "the content is empty"
    fix = " Put larger files into an image or a volume." if size else ""
    return InvalidEntry(where, f"{found}. Docker accepts 1 to {family.limit - 1} bytes for a {family.noun}.{fix}")


def _read(where: str, source: str, value: str, limit: int) -> bytes:
    if source == "src":
        try:
            with Path(value).open("rb") as file:
                return file.read(limit)
        except OSError as error:
            reason = f"cannot read the file {value} on this host ({error.strerror})"
            raise InvalidEntry(where, f"{reason}. For a file on the Ansible controller, use `content` with the lookup `file`.") from None
    try:
        return base64.b64decode(value, validate=True) if source == "content_base64" else value.encode()
    except UnicodeEncodeError:
        raise InvalidEntry(where, "the value is no text. Use `content_base64`, or unlock its file if git-crypt encrypts it.") from None
    except (binascii.Error, ValueError):
        raise InvalidEntry(where, "the value is not valid base64. For plain text, use `content`.") from None


def check_content(item: Item) -> None:
    """Raise InvalidOption for an invalid name, and for driver options without a driver."""
    if not _NAME.fullmatch(item.name) or len(item.name) > LONGEST_NAME:
        expected = f"up to {LONGEST_NAME} letters and digits, with -, _ and . between them"
        raise InvalidOption(at(item.where, "name"), expected, item.name)
    if item.values.get("driver.options") and not item.values.get("driver.name"):
        raise InvalidEntry(at(item.where, "driver"), "options are set without a driver. Set `name`.")


def read_content(family: Family, document: Mapping[str, Any]) -> Item:
    """Parse an object from an entry of GET /secrets or GET /configs."""
    version = int((document.get("Version") or {}).get("Index") or 0)
    return Item(str(document["Spec"]["Name"]), read(family.table, document), id=str(document["ID"]), version=version, document=document)


def planned_object(family: Family, name: str, object_name: str) -> Item:
    """Return an object of the secret or config `name` that does not exist yet."""
    spec = {"Name": object_name, "Labels": {NAME_LABEL: name}}
    return read_content(family, {"ID": f"(new {family.noun} {object_name})", "Spec": spec})


def labels_of(item: Item) -> Mapping[str, str]:
    """Return all labels of an object, with those of this collection."""
    return (item.document.get("Spec") or {}).get("Labels") or {}


def logical_name(item: Item) -> str:
    """Return the name that services use. For an object that this collection did not create, its own name."""
    return str(labels_of(item).get(NAME_LABEL) or item.name)


def generation(item: Item) -> int:
    """Return the number in the name of an object: 1 for NAME, 2 for NAME-2."""
    suffix = item.name[len(logical_name(item)) + 1 :]
    return int(suffix) if suffix.isdigit() else 1


def generations(items: Iterable[Item]) -> dict[str, list[Item]]:
    """Return the objects of each name, with the newest one last."""
    found: dict[str, list[Item]] = {}
    for item in sorted(items, key=generation):
        found.setdefault(logical_name(item), []).append(item)
    return found


def show_content(family: Family, objects: list[Item]) -> Json:
    """Return the options of a secret or config, and the names of its objects, without a content."""
    shown = {**show(family.table, objects[-1].values), "object": objects[-1].name}
    if len(objects) > 1:
        shown["old_objects"] = [older.name for older in objects[:-1]]
    return shown


def newest_objects(items: Iterable[Item]) -> dict[str, Named]:
    """Return the ID and name of the newest object of each name."""
    return {name: (objects[-1].id, objects[-1].name) for name, objects in generations(items).items()}


def names_by_id(items: Iterable[Item]) -> dict[str, str]:
    """Return the name that a service shows for each object, by ID: "db" for the newest one, "db (superseded)" for an older one."""
    names = {}
    for name, objects in generations(items).items():
        for content in objects:
            names[content.id] = name if content is objects[-1] else f"{content.name} (superseded)"
    return names


def object_name(name: str, count: int) -> str:
    """Return the name of the object with this number."""
    return name if count == 1 else f"{name}-{count}"


def config_data(item: Item) -> bytes:
    """Return the content of a config, which the Engine returns."""
    return base64.b64decode((item.document.get("Spec") or {}).get("Data") or "")


def without_content(document: Mapping[str, Any]) -> Json:
    """Return the spec of an object for an update. The Engine refuses a changed content, and accepts a missing one."""
    return {key: value for key, value in document["Spec"].items() if key != "Data"}


def sops_problems(where: str, content: bytes) -> list[Problem]:
    """Refuse one encrypted value, which no container can decrypt."""
    if not SOPS_VALUE.fullmatch(content.strip(b" \t\r\n\"'")):
        return []
    fix = "add community.sops.sops to vars_plugins_enabled in ansible.cfg, or use the lookup of that name"
    return [Problem(where, f"{STILL_ENCRYPTED} SOPS", fix)]


def vault_problems(item: Item, content: bytes) -> list[Problem]:
    """Refuse the text of a vault file, unless the entry says that its containers decrypt it."""
    if not content.startswith(VAULT_HEADER) or KEEPS_VAULT.items() <= (item.values.get("labels") or {}).items():
        return []
    fix = "Ansible decrypts only files on the controller: use the lookup `file`, or the `file` of a Compose file"
    accept = f"If the containers decrypt it, add the label `{ACCEPT_LABEL}: vault`"
    return [Problem(item.where, f"{STILL_ENCRYPTED} Ansible Vault", f"{fix}. {accept}")]
