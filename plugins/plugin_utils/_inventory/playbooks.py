# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The argument specs of the playbooks, in playbooks/meta/. No task validates them: the code that reads a variable checks it."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from ansible.module_utils.common.yaml import yaml_load

from .reader import Spec

SPECS = Path(__file__).resolve().parents[3] / "playbooks" / "meta"


def playbook_variables(playbook: str) -> Mapping[str, Spec]:
    """The variables of a playbook that belong to no role."""
    options: Mapping[str, Spec] = yaml_load((SPECS / f"{playbook}.yml").read_bytes())["options"]
    return options
