# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What one task leaves for another."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

Fields = TypeVar("Fields", bound=Mapping[str, Any])


@dataclass(frozen=True)
class Result(Generic[Fields]):
    """The `name` under which YAML registers a result, and the type of its `fields`."""

    name: str
    fields: type[Fields]
