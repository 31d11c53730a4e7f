# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where an archive of the swarm state is on the controller."""

from __future__ import annotations

import os


def controller_path(path: str, current: str) -> str:
    """Resolve a path of the user from the `current` directory. Tasks on localhost run in the directory of the playbook instead."""
    return os.path.normpath(os.path.join(current, os.path.expanduser(path)))
