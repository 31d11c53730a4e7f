# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The images of databases read their password only when they create the database. A new one alone locks the clients out."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator

from ..._base.core.table import Document, dig
from ..spec.local_data import PASSWORD_LABEL, label_entries
from .data_change import Change
from .layouts import variables
from .risks import Risk

_PASSWORD = re.compile(r"(POSTGRES|POSTGRESQL|MYSQL|MARIADB|MONGO_INITDB|MONGODB)(_ROOT)?_PASSWORD")
_USER = re.compile(r"(POSTGRES|MYSQL|MARIADB)_USER|MONGO_INITDB_ROOT_USERNAME")
_CONTAINER = ("TaskTemplate", "ContainerSpec")


def changed_passwords(change: Change) -> Iterator[Risk]:
    """Find the passwords that an update changes for an existing database. Each consent counts for one change."""
    old, new = change.old, change.new
    if not new.runs_server or change.reverts or not any(data in new.databases for data in old.databases):
        return
    before, after = (variables(dig(files.spec, (*_CONTAINER, "Env")) or ()) for files in (old, new))
    consents = label_entries(new.spec, PASSWORD_LABEL)
    has_new_consent = not set(consents) <= set(label_entries(old.spec, PASSWORD_LABEL))
    for name in filter(_PASSWORD.fullmatch, sorted({name.removesuffix("_FILE") for name in after})):
        was, secret = _secret_at(old.spec, before.get(f"{name}_FILE")), _secret_at(new.spec, after.get(f"{name}_FILE"))
        # the images create no database with an empty password
        if secret and (was or before.get(name)) and was != secret and secret not in consents:
            yield _risk(f"{name}_FILE", secret)
        elif name in after and (was or before.get(name)) and before.get(name) != after[name] and not has_new_consent:
            yield _risk(name, "TODAYS_DATE")
    for name in () if has_new_consent else filter(_USER.fullmatch, sorted(after)):
        if after[name] not in ("", before.get(name, "postgres")) and f"{name}_FILE" not in before:
            yield Risk(
                f"{name} names another user, but the image creates users only in a new database, so its clients are locked out",
                f"First create the user in the running server. Then add TODAYS_DATE to the service label {PASSWORD_LABEL}",
            )


def _secret_at(spec: Document, path: str | None) -> str:
    for secret in dig(spec, (*_CONTAINER, "Secrets")) or ():
        if posixpath.join("/run/secrets", secret["File"]["Name"]) == path:
            return str(secret["SecretName"])
    return ""


def _risk(variable: str, consent: str) -> Risk:
    return Risk(
        f"{variable} gets a new password, but the database keeps its old one, so its clients are locked out",
        f"If it differs, first change it in the running server. Then add {consent} to the service label {PASSWORD_LABEL}",
    )
