# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An earlier release of the collection, from the history of the clone."""

import json
import os
from collections.abc import Mapping
from pathlib import Path

from .machines import CHECKOUT, run
from .playing import CALLBACKS, LOGS, Ansible, Run


def has_commit(commit: str) -> bool:
    return run(["git", "-C", str(CHECKOUT), "cat-file", "-e", commit], check=False).returncode == 0


class Release:
    """Runs the collection as it was released, with today's inventory of the lab."""

    def __init__(self, lab: str, folder: Path, commit: str, variables: Mapping[str, object]) -> None:
        self._variables = variables
        self.folder = folder / "ansible_collections" / "meshwork" / "swarm"
        self.folder.mkdir(parents=True)
        run(
            [
                "git",
                "-C",
                str(CHECKOUT),
                "archive",
                "--output",
                str(folder / "release.tar"),
                commit,
                "meta",
                "playbooks",
                "plugins",
                "roles",
            ]
        )
        run(["tar", "-xf", str(folder / "release.tar"), "-C", str(self.folder)])
        self.ansible = Ansible(lab, LOGS / commit)
        # without the callback warm_start, whose cache has today's modules under the same names
        (folder / "story_results.py").symlink_to(CALLBACKS / "story_results.py")
        self.ansible.environment.update(ANSIBLE_COLLECTIONS_PATH=str(folder), ANSIBLE_CALLBACK_PLUGINS=str(folder))

    def playbook(self, name: str, interrupt_at: str = "", **variables: object) -> Run:
        path = os.path.relpath(self.folder / "playbooks" / name, CHECKOUT / "playbooks")
        return self.ansible.playbook(path, "-e", json.dumps({**self._variables, **variables}), interrupt_at=interrupt_at)
