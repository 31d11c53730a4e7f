# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No backup has a warning that the inventory shows."""

from __future__ import annotations

from ..._model.run import Run


def backup_warnings(_run: Run) -> list[str]:
    return []
