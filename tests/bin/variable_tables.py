# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the tables of variables in the documentation from the argument specs.

Usage: python tests/bin/variable_tables.py [ROLE...]

The README of a role has its table below the heading "Variables". A page has one after the line `<!-- variables: NAME... -->`, with the
names of roles, or of files in playbooks/meta/.
"""

import json
import os
import re
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

CHECKOUT = Path(__file__).resolve().parents[2]
if __name__ == "__main__":
    sys.path.insert(0, str(CHECKOUT / ".build" / "collections"))

from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.playbooks import SPECS, playbook_variables  # noqa: E402
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES  # noqa: E402
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import OF_INVENTORY  # noqa: E402

Specs = Mapping[str, Mapping[str, Any]]
INVENTORY = CHECKOUT / "docs" / "reference" / "inventory.md"
ADDRESSES = {"advertise_addr": "swarm_address", "listen_addr": "swarm_listen_addr", "data_path_addr": "swarm_data_path_addr"}
ROWS = r"(?:\|.*\n)"
COMMON = "[Common variables](../../docs/roles.md#common-variables):"
COMMON_LINE = rf"{re.escape(COMMON)} .*\n"
IN_README = re.compile(rf"(^## Variables\n\n)(?:{ROWS}+(?:\n{COMMON_LINE})?|{COMMON_LINE})", re.MULTILINE)
IN_PAGE = re.compile(rf"(^<!-- variables: (.+) -->\n\n){ROWS}*\n?", re.MULTILINE)
MARKUP = re.compile(r"\b(?:RV|[CEMOPV])\(([^()]*)\)")
DEFAULT = re.compile(r"(?<=\.) (?:From|By default,?|Default is|The default is|The default are) (.+?)\.(?= |$)")
"""The sentence of a description that belongs in the column "Default". A spec cannot have a default that depends on other values."""


def playbooks_variables() -> Specs:
    """The variables of all playbooks."""
    return {name: spec for path in sorted(SPECS.glob("*.yml")) if path.stem != "inventory" for name, spec in specs_of(path.stem).items()}


def role_specs(role: str) -> Specs:
    """The variables of all entry points. The first one that has a variable describes it."""
    entries = yaml.load((CHECKOUT / "roles" / role / "meta" / "argument_specs.yml").read_bytes(), yaml.CSafeLoader)["argument_specs"]
    found: dict[str, Any] = {}
    for entry, spec in entries.items():
        for name, option in (spec.get("options") or {}).items():
            required = option.get("required") and (entry == "main" or f"required by `{entry}`")
            found.setdefault(name, {**option, "required": required})
    return {name: option for name, option in found.items() if not name.startswith("_")}


def specs_of(name: str) -> Specs:
    of_playbook = playbook_variables(name) if (SPECS / f"{name}.yml").exists() else {}
    # the variables of the playbook trace replace those of its role
    has_role = name != "trace" and (CHECKOUT / "roles" / name).exists()
    return {**of_playbook, **(role_specs(name) if has_role else {})}


def markdown(description: str | list[str]) -> str:
    """A description with Markdown in place of the markup of Ansible, for a cell of a table."""
    text = description if isinstance(description, str) else " ".join(description)
    return MARKUP.sub(lambda found: f"`{found[1].partition('#')[0].removeprefix('ignore:')}`", text).replace("|", r"\|")


def linked(name: str, page: Path, target: Path) -> str:
    """The name of a variable, as a link if the target has a heading with this name."""
    if f"# {name}\n" not in target.read_text():
        return f"`{name}`"
    return f"[`{name}`]({'' if target == page else os.path.relpath(target, page.parent)}#{name})"


def described(spec: Mapping[str, Any]) -> str:
    text = markdown(spec["description"])
    choices = [f"`{choice}`" for choice in spec.get("choices", ()) if choice != ""]
    named = f"{text} `{spec.get('default')}`"
    return text if all(choice in named for choice in choices) else f"{text} Values: {', '.join(choices)}."


def default(spec: Mapping[str, Any], other: str) -> str:
    """`other` is where the value comes from before the default of the spec applies."""
    value = spec.get("default")
    shown = f"`{value if isinstance(value, str) else json.dumps(value)}`"
    if spec.get("required"):
        return spec["required"] if isinstance(spec["required"], str) else "required"
    if other:
        return other if value in (None, "", [], {}) or "," in other else f"{other}, else {shown}"
    return "none" if value in (None, "") else shown


def row(name: str, spec: Mapping[str, Any], page: Path) -> str:
    source, text = OF_INVENTORY.get(name), described(spec)
    sentence = DEFAULT.search(text)
    other = sentence[1] if sentence else f"`{source}`" if source else ""
    other = other.replace(f"`{source}`", linked(source, page, INVENTORY)) if source else other
    return f"| {linked(name, page, page)} | {default(spec, other)} | {DEFAULT.sub('', text, count=1)} |\n"


def table(specs: Specs, page: Path) -> str:
    return "| Variable | Default | Description |\n| --- | --- | --- |\n" + "".join(row(name, spec, page) for name, spec in specs.items())


def common(name: str, spec: Mapping[str, Any], page: Path) -> str:
    """The short form of a variable that docs/roles.md explains for all roles. It is empty if the variable needs a row of its own."""
    if spec.get("required") or linked(name, page, page) != f"`{name}`":
        return ""
    source = OF_INVENTORY.get(name) or ADDRESSES.get(name.partition("_")[2])
    if source:
        return f"`{name}` for {linked(source, page, INVENTORY)}"
    has_details = ". " in DEFAULT.sub("", described(spec), count=1)
    if has_details:
        return ""
    if name.endswith("_wait_timeout"):
        return f"`{name}` ({spec['default']})"
    needs_consent = name.endswith("_allow_interruption") and spec.get("default") is False
    return f"`{name}`" if needs_consent or name.endswith("_manager") else ""


def role_table(page: Path) -> str:
    """The table of a role, and one sentence with its common variables."""
    specs = role_specs(page.parent.name)
    short = {name: text for name, spec in specs.items() if (text := common(name, spec, page))}
    own = {name: spec for name, spec in specs.items() if name not in short}
    parts = [table(own, page)] if own else []
    if short:
        parts.append(f"{COMMON} {', '.join(short.values())}.\n")
    return "\n".join(parts)


def inventory_table(page: Path) -> str:
    """These variables have no defaults: what is not set is not managed."""
    specs = {name: {**VARIABLES[name], **spec} for name, spec in playbook_variables("inventory").items()}
    rows = (f"| {linked(name, page, page)} | {described(spec)} |\n" for name, spec in specs.items())
    return "| Variable | Description |\n| --- | --- |\n" + "".join(rows)


def current(page: Path) -> str:
    """The text of a file with the tables of today."""

    def of_page(found: re.Match[str]) -> str:
        specs = {name: spec for source in found[2].split() for name, spec in specs_of(source).items()}
        rows = inventory_table(page) if found[2] == "inventory" else table(specs, page)
        # without an empty line, Markdown takes the next paragraph for a row
        return found[1] + rows + ("\n" if found.end() < len(found.string) else "")

    if page.parent.parent.name == "roles":
        return IN_README.sub(lambda found: found[1] + role_table(page), page.read_text(), count=1)
    return IN_PAGE.sub(of_page, page.read_text())


def pages() -> Iterator[Path]:
    yield from sorted(CHECKOUT.glob("roles/*/README.md"))
    yield from sorted(CHECKOUT.glob("docs/**/*.md"))


if __name__ == "__main__":
    for path in [CHECKOUT / "roles" / role / "README.md" for role in sys.argv[1:]] or pages():
        text = current(path)
        if text != path.read_text():
            path.write_text(text)
            print(path.relative_to(CHECKOUT))
