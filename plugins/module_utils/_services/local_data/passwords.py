# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The images of databases read their password only when they create the database. A new one alone locks the clients out."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from typing import NamedTuple

from ..._base.core.table import dig
from ..spec.image_names import image_of
from ..spec.local_data import PASSWORD_LABEL, label_entries
from .data_change import Change
from .database_mounts import Files
from .layouts import MONGO, name_and_tag, variables
from .risks import Risk

_CONTAINER = ("TaskTemplate", "ContainerSpec")


class _Setting(NamedTuple):
    """The variable that counts for a credential. If it names a file, `value` is the name of its secret, or its place in a mount."""

    variable: str = ""
    value: str = ""

    @property
    def form(self) -> str:
        return next((ending for ending in ("_FILE", "_HASH") if self.variable.endswith(ending)), "")


def changed_passwords(change: Change) -> Iterator[Risk]:
    """Find the passwords that an update changes for an existing database. Each consent counts for one change."""
    old, new = change.old, change.new
    if not new.runs_server or change.reverts or not any(data in new.databases for data in old.databases):
        return
    consents = label_entries(new.spec, PASSWORD_LABEL)
    has_new_consent = not set(consents) <= set(label_entries(old.spec, PASSWORD_LABEL))
    for credential in ("PASSWORD", "ROOT_PASSWORD"):
        before, after = _setting(old, credential), _setting(new, credential)
        # the images create no database with an empty password
        has_password = before.value or before.form == "_FILE"
        if not has_password or not after.variable or (before.form, before.value) == (after.form, after.value):
            continue
        if after.form != "_FILE" and not has_new_consent:
            yield _risk(after.variable, "TODAYS_DATE")
        elif after.form == "_FILE" and after.value and after.value not in consents:
            yield _risk(after.variable, after.value)
    for credential in () if has_new_consent else ("USER", "ROOT_USERNAME"):
        before, after = _setting(old, credential), _setting(new, credential)
        if after.value not in ("", before.value or "postgres") and not before.form and not after.form:
            yield Risk(
                f"{after.variable} names another user, but the image creates users only in a new database, so its clients are locked out",
                f"First create the user in the running server. Then add TODAYS_DATE to the service label {PASSWORD_LABEL}",
            )


def _prefixes(files: Files) -> tuple[str, ...]:
    """Return the prefixes of the variables that a server reads, by their precedence. The servers of a stack often share one env_file."""
    folder, name = files.layout.folder, name_and_tag(image_of(files.spec))[0]
    if files.layout.major or "postgres" in folder or "pgdata" in folder:
        return "POSTGRES", "POSTGRESQL"
    if name.startswith(("mysql", "percona")):
        return ("MYSQL",)
    if "mysql" in folder or "mariadb" in folder:
        return "MARIADB", "MYSQL"
    return ("MONGO_INITDB", "MONGODB") if folder == MONGO or "mongo" in folder else ()


def _setting(files: Files, credential: str) -> _Setting:
    env = variables(dig(files.spec, (*_CONTAINER, "Env")) or ())
    names = [f"{prefix}_{credential}{form}" for prefix in _prefixes(files) for form in ("", "_FILE", "_HASH")]
    given = sorted((name for name in names if name in env), key=lambda name: not env[name])
    if not given:
        return _Setting()
    name = given[0]
    return _Setting(name, _source_of(files, env[name]) if name.endswith("_FILE") else env[name])


def _source_of(files: Files, path: str) -> str:
    for secret in dig(files.spec, (*_CONTAINER, "Secrets")) or ():
        if posixpath.join("/run/secrets", secret["File"]["Name"]) == path:
            return str(secret["SecretName"])
    return files.place_of(path)


def _risk(variable: str, consent: str) -> Risk:
    return Risk(
        f"its clients would be locked out. {variable} gets a new password, but the database keeps the old password",
        f"First make sure that the running server has the new password. Then add {consent} to the service label {PASSWORD_LABEL}",
    )
