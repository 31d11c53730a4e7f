# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks, and their argument specs in playbooks/meta/. No task validates these: the code that reads a variable checks it."""

import functools
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from ansible.module_utils.common.yaml import yaml_load

from .reader import Spec

SPECS = Path(__file__).resolve().parents[3] / "playbooks" / "meta"


@dataclass(frozen=True)
class Playbook:
    """What the check of the extra variables knows about a playbook."""

    name: str
    role: str = ""
    """The role that has its variables, if that has another name."""
    changes: bool = True
    deploys: bool = False
    """It reads the user's applications, whose templates can have any variable."""
    reserved: tuple[str, ...] = ()
    """Each extra variable with one of these prefixes is meant for the playbook."""
    advice: Mapping[str, str] = field(default_factory=dict)
    """The fix for a guessed name, by what the name means."""

    @property
    def words(self) -> list[str]:
        """Return the words from which a user would guess the prefix of its variables."""
        return [word for word in f"{self.name}_{self.role}".split("_") if word not in ("", "node", "snapshots")]

    def stem(self, variable: str) -> str:
        """Return the name of a variable without the prefix."""
        return variable.removeprefix(f"{self.role or self.name}_")


_DRILL = "To test a backup without a change of the data, run the playbook drill, or set restore_volume_test."
_PLAYBOOKS = (
    *(Playbook(name, changes=False) for name in ("adopt", "doctor", "preflight", "report", "status", "trace", "verify")),
    *(Playbook(name, deploys=True) for name in ("site", "stack", "service", "restart", "rollback")),
    *(Playbook(name) for name in ("edge", "mend", "readdress", "rebalance", "reboot", "recover", "restore", "rotate", "scale")),
    Playbook("backup", advice=dict.fromkeys(("backup", "volume"), "For the data of services, run the playbook backup_volume.")),
    Playbook("backup_volume", reserved=("backup_volume",)),
    Playbook("drill", "restore_volume", reserved=("restore_", "drill_"), advice={"test": "Remove it: a drill never changes the data."}),
    Playbook("exec", reserved=("exec_",)),
    Playbook("list_snapshots", "restore_volume", changes=False),
    Playbook("move_volume", reserved=("move_",)),
    Playbook("remove_node", "removal", reserved=("removal_", "remove_node")),
    Playbook("reset", advice={"node": "It removes the whole swarm. For one node, run the playbook remove_node."}),
    Playbook("restore_volume", reserved=("restore_",), advice={"test": _DRILL, "undo": "Run the playbook undo_restore."}),
    Playbook("undo_restore", "restore_volume", reserved=("restore_", "undo_"), advice={"test": "To see the plan, use --check."}),
    Playbook("validate", changes=False, deploys=True),
    Playbook("upgrade", advice={"version": "Did you mean engine_version?"}),
)
PLAYBOOKS = {playbook.name: playbook for playbook in _PLAYBOOKS}


@functools.cache
def playbook_variables(playbook: str) -> Mapping[str, Spec]:
    """Return the variables of a playbook that belong to no role."""
    options: Mapping[str, Spec] = yaml_load((SPECS / f"{playbook}.yml").read_bytes())["options"]
    return options
