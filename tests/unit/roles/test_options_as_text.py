# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`-e name=false` and an INI inventory set the text "false", which is true in an expression, and no valid result of a condition."""

import re
from pathlib import Path

import yaml

CHECKOUT = Path(__file__).resolve().parents[3]
ROLES = CHECKOUT / "roles"
FOLDERS = ("defaults", "tasks", "templates", "vars")


def booleans(role: Path) -> set[str]:
    points = yaml.safe_load((role / "meta" / "argument_specs.yml").read_text())["argument_specs"].values()
    return {name for point in points for name, option in (point.get("options") or {}).items() if option.get("type") == "bool"}


def test_each_expression_converts_its_boolean_options() -> None:
    """A module converts its options itself, if the value is only the variable."""
    names = {name for role in ROLES.iterdir() for name in booleans(role)}
    use = re.compile(rf"(?<![\w.{{'])(?<!\{{\{{ )({'|'.join(sorted(names))})\b(?! \| bool\b|: |=| is true| is defined)")
    files = [file for role in ROLES.iterdir() for folder in FOLDERS for file in (role / folder).rglob("*") if file.is_file()]
    found = []
    for file in files:
        for number, line in enumerate(file.read_text().splitlines(), 1):
            found += [f"{file.relative_to(CHECKOUT)}:{number}: {name}" for name in use.findall(line) if not line.lstrip().startswith("#")]
    assert names and not found, "\n".join(found)
