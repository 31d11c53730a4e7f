# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The versions that the fake Engine can answer as."""

NEWEST = "29.10.2"
OLDEST = "20.10.24+dfsg1"
NEWEST_APIS = {20: (1, 41), 26: (1, 45), 29: (1, 57)}
"""By the major version."""
OF_NODES = {"26.1.5": OLDEST}
"""Where GET /nodes has another version than the Engine. The record of the plays has this pair, until it is recorded again."""
