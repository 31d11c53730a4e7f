# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds a Compose file in the role or the playbook that names it."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from pathlib import Path

from ansible.template import trust_as_template

from ...module_utils._base.core.errors import SwarmError
from .read_sources import Template

COLLECTION = Path(__file__).resolve().parents[3]
ROLES = COLLECTION / "roles"
SUBFOLDERS = ("files", "templates", "")
SEARCH_PATH = trust_as_template("{{ ansible_search_path | default([]) }}")
MODELS = "inventories/models"
"""The examples name their files from the folder of the collection."""


def find_files(names: Sequence[str], template: Template | None, warn: Callable[[str], None]) -> list[str]:
    """Return the absolute paths. The current directory comes first, then the search path of Ansible."""
    folders = [Path(folder) for folder in template(SEARCH_PATH)] if template else []
    of_user = [folder for folder in folders if not _is_ours(folder)]
    return [_find_file(os.path.expanduser(str(name)), of_user, warn) for name in names]


def _find_file(name: str, folders: Sequence[Path], warn: Callable[[str], None]) -> str:
    given = os.path.abspath(name)
    relative = _outside_of_our_role(name)
    places = [folder / subfolder / relative for folder in folders for subfolder in SUBFOLDERS]
    if relative.is_relative_to(MODELS) and not os.path.exists(given):
        places.append(COLLECTION / relative)
    found = next((os.path.abspath(place) for place in places if os.path.isfile(place)), given)
    if not os.path.exists(found) and os.path.isabs(name) and Path(name).resolve().is_relative_to(COLLECTION / "playbooks"):
        fix = "Use inventory_dir, or a path from the current directory."
        raise SwarmError(f"the file {name} does not exist. In this playbook, playbook_dir is a folder of the collection. {fix}")
    if not os.path.exists(given):
        return found
    if not os.path.samefile(given, found):
        warn(f"{name}: the run uses {given} in the current directory. To use {found}, give its full path.")
    return given


def _outside_of_our_role(name: str) -> Path:
    """Return a path without our role in front. Ansible renders a user's `role_path` in our task."""
    real = Path(os.path.realpath(name))
    if os.path.isabs(name) and real.is_relative_to(ROLES):
        return Path(*real.relative_to(ROLES).parts[1:])
    return Path(name)


def _is_ours(folder: Path) -> bool:
    real = folder.resolve()
    return real.is_relative_to(ROLES) or real.is_relative_to(COLLECTION / "playbooks")
