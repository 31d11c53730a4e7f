# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the `Effects` of plans out of results and logs, and gives them to later tasks.

Tasks share no memory, and a record can have values from the vault. So it is encrypted into the temporary folder that Ansible deletes
at the end of the run, and the plan gets the random key in its place. Neither the file nor the result alone reveals anything.
"""

import hashlib
import json
from collections.abc import Iterable, Sequence
from dataclasses import fields
from pathlib import Path
from typing import Any

from ansible import constants

from ...module_utils._base.core.plan import EFFECTS, Effects, Side
from ...module_utils._base.core.table import Document, Json

RECEIPT = "_receipt"


def without_effects(result: Document) -> Json:
    """Store the records in the result of a module, and return it with a RECEIPT for each."""
    found = dict(result)
    if EFFECTS in found:
        key = _fernet().generate_key().decode()
        record = json.dumps(found.pop(EFFECTS))
        _file(key).write_bytes(_fernet()(key).encrypt(record.encode()))
        found[RECEIPT] = key
    if "plans" in found:
        found["plans"] = {name: without_effects(plan) for name, plan in found["plans"].items()}
    return found


def effects_of(plans: Iterable[Document]) -> Effects:
    """Return the records of these plans as one."""
    keys = [plan[RECEIPT] for plan in plans if RECEIPT in plan]
    records = [json.loads(_fernet()(key).decrypt(_file(key).read_bytes())) for key in keys]
    return Effects(_joined(records, "before"), _joined(records, "after"))


def _joined(records: Sequence[Document], side: str) -> Side:
    kinds = [each.name for each in fields(Side)]
    return Side(**{kind: [entry for record in records for entry in record[side][kind]] for kind in kinds})


def _fernet() -> Any:
    # ansible-core depends on it, but ansible-test loads the plugins without it
    from cryptography.fernet import Fernet

    return Fernet


def _file(key: str) -> Path:
    return Path(constants.DEFAULT_LOCAL_TMP, f"meshwork-effects-{hashlib.sha256(key.encode()).hexdigest()}")
