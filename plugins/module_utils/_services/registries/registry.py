# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Credentials of registries. The Engine takes those for the image of a service in an HTTP header."""

from __future__ import annotations

import base64
import json
from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.errors import InvalidEntry, InvalidOption, entry_at
from ..spec.image_names import HUB, host

HUB_SERVER = "https://index.docker.io/v1/"
"""The name of Docker Hub in credentials (docker/cli registry.IndexServer)."""


def registry_options() -> dict[str, Any]:
    """Return the suboptions of `registries`."""
    return {
        "server": {"type": "str", "required": True},
        "username": {"type": "str"},
        "password": {"type": "str", "no_log": True},
        "identity_token": {"type": "str", "no_log": True},
        "resend": {"type": "bool", "default": False},
    }


def credentials(entries: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    """Return the header X-Registry-Auth for each registry. Raises InvalidOption, without secrets in its message."""
    found: dict[str, str] = {}
    for index, entry in enumerate(entries):
        where, server = entry_at("registries", index, entry["server"]), host(entry["server"])
        if server in found:
            raise InvalidOption(where, "each server only once", server)
        if not entry.get("identity_token") and not (entry.get("username") and entry.get("password")):
            raise InvalidEntry(where, "the credentials are not complete. Set `username` and `password`, or `identity_token`.")
        sent = {"serveraddress": HUB_SERVER if server == HUB else server}
        if entry.get("identity_token"):
            sent["identitytoken"] = entry["identity_token"]
        else:
            sent.update(username=entry["username"], password=entry["password"])
        # the Engine expects URL-safe base64 with padding (moby api/types/registry authconfig.go)
        found[server] = base64.urlsafe_b64encode(json.dumps(sent).encode()).decode()
    return found
