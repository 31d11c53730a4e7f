# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/diagnosis/emergencies.md, so that the stories run what the page says."""

import re
import shlex

from .machines import CHECKOUT

PLAYBOOK = "$ ansible-playbook -i inventory.yml meshwork.swarm."
PROMPT = re.compile(rf"{re.escape(PLAYBOOK)}|(manager|worker)1# ")


def commands(heading: str, **names: str) -> list[list[str]]:
    """The words of each command of a section, with `names` in place of the examples. Those of a playbook begin with its name."""
    page = (CHECKOUT / "docs" / "diagnosis" / "emergencies.md").read_text()
    section = page.split(f"\n## {heading}\n")[1].partition("\n## ")[0]
    listed = []
    for line in section.splitlines():
        without_variables = re.sub(r"^\$ (\w+=\S+ )+", "$ ", line)
        if prompt := PROMPT.match(without_variables):
            command = without_variables[prompt.end() :]
            listed.append(shlex.split(re.sub(r"\w+", lambda word: names.get(word[0], word[0]), command)))
    return listed
