# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manifest in the archives that earlier versions of `backup` wrote."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def upgraded_manifest(manifest: Mapping[str, Any]) -> dict[str, Any]:
    """Return a manifest with today's keys. The first format has `taken` for `created`, and no `availability`."""
    created = {"created": manifest["taken"]} if "taken" in manifest else {}
    return {"availability": "", "services": None, "secrets": None, **created, **manifest}
