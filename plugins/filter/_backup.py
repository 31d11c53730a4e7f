# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Private filters with the decisions of the roles backup and restore."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _backup
short_description: "Internal: A decision of the roles backup and restore"
version_added: 1.1.0
author: The meshwork.swarm contributors (@meshwork)
description: Private. It can change in any release.
"""

import os
import re
from collections.abc import Callable, Mapping
from pathlib import PurePath
from typing import Any

DEFAULT_FOLDER = "swarm-backups"


def controller_path(path: str, current: str) -> str:
    """A path of the user, from the `current` directory. Tasks on localhost run in the directory of the playbook instead."""
    return os.path.normpath(os.path.join(current, os.path.expanduser(path)))


def lost_with_the_job(folder: str, current: str, awx_job: object, awx_folder: str) -> bool:
    """Whether a directory is removed at the end of a job of AWX or Automation Controller: the default one, or another one of the job."""
    if not (awx_job or awx_folder):
        return False
    path = controller_path(folder, current)
    relative = not os.path.isabs(os.path.expanduser(folder))
    return relative or path == controller_path(DEFAULT_FOLDER, current) or PurePath(path).is_relative_to(awx_folder or "/runner")


def archive_name(manifest: Mapping[str, Any]) -> str:
    """The name of an archive. The host reports its parts, so characters that could lead to another directory are removed."""
    return re.sub("[^A-Za-z0-9-]", "", f"{manifest['cluster_id']}-{manifest['created']}") + ".tar.gz"


def old_address_advice(host: Mapping[str, Any], name: str) -> str:
    """What to do about a manager that was restored at another address. `host` is this part of the result of cluster_info."""
    return (
        f"Docker still gives the other nodes the old address of {name}, {host['manager_addr']}. Run the playbook readdress, which changes "
        "it. Until then, site stops with a message about this address."
    )


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Filters by name."""
        return {f"_{each.__name__}": each for each in (controller_path, lost_with_the_job, archive_name, old_address_advice)}
