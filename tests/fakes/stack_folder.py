# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stack in a folder on the disk, loaded as the module `stacks` loads it."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.spec import service_spec
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import StackRequest, load_stacks


def write_files(folder: Path, files: Mapping[str, str | bytes]) -> None:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())


def load_folder(folder: Path, files: Mapping[str, str | bytes], **options: Any) -> StackRequest:
    """The stack `s` of compose.yml, and of override.yml if it is among the files."""
    write_files(folder, files)
    paths = [str(folder / name) for name in ("compose.yml", "override.yml") if name in files]
    return load_stacks({"stacks": [{"name": "s", "files": paths, "env": {"HOME": "/home/ops"}, **options}]})


def specs(request: StackRequest) -> dict[str, Any]:
    """The services of a valid stack as the Engine gets them, by name."""
    assert request.problems == ()
    return {item.name: service_spec(item, exact=True) for item in parse_items(SERVICE, request.stacks[0].services, "services")}
