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

_PASSWORD = re.compile(r"(POSTGRES|POSTGRESQL|MYSQL|MARIADB|MONGO_INITDB|MONGODB)(_ROOT)?_PASSWORD(_FILE)?")
_CONTAINER = ("TaskTemplate", "ContainerSpec")


def changed_passwords(change: Change) -> Iterator[Risk]:
    """Find the passwords that an update changes for an existing database. Each consent counts for one change."""
    old, new = change.old, change.new
    if not new.runs_server or change.reverts or not any(data in new.databases for data in old.databases):
        return
    before, after = (variables(dig(files.spec, (*_CONTAINER, "Env")) or ()) for files in (old, new))
    consents = label_entries(new.spec, PASSWORD_LABEL)
    for name in filter(_PASSWORD.fullmatch, sorted(before.keys() & after.keys())):
        if name.endswith("_FILE"):
            was, secret = _secret_at(old.spec, before[name]), _secret_at(new.spec, after[name])
            if was and secret and was != secret and secret not in consents:
                yield _risk(name, secret)
        # the images create no database with an empty password
        elif before[name] not in ("", after[name]) and set(consents) <= set(label_entries(old.spec, PASSWORD_LABEL)):
            yield _risk(name, "TODAYS_DATE")


def _secret_at(spec: Document, path: str) -> str:
    for secret in dig(spec, (*_CONTAINER, "Secrets")) or ():
        if posixpath.join("/run/secrets", secret["File"]["Name"]) == path:
            return str(secret["SecretName"])
    return ""


def _risk(variable: str, consent: str) -> Risk:
    return Risk(
        f"{variable} gets a new password, but the database keeps its old one, so its clients are locked out",
        f"First change the password in the running server. Then add {consent} to the service label {PASSWORD_LABEL}",
    )
