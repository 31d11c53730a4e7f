# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Goes through all messages: what one advises exists, and is not the command that has just run."""

import ast
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible.module_utils.common.yaml import yaml_load
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.ignored_limits import Scope
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.playbooks import PLAYBOOKS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import GUESSES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.command_line import describe_command

CHECKOUT = Path(__file__).resolve().parents[2]
VALUE = "VALUE"
"""Stands for what a message gets at run time."""
OF_PLAYBOOK = {
    "plugins/plugin_utils/_doctor/mend": "mend",
    "plugins/plugin_utils/_doctor/report.py": "",
    "plugins/plugin_utils/_doctor/": "doctor",
    "plugins/plugin_utils/_packet_trace/": "trace",
    "roles/removal/": "remove_node",
    "plugins/plugin_utils/_roles/removal_role/": "remove_node",
    **{
        place.format(name): name
        for name in PLAYBOOKS
        for place in ("playbooks/{}.yml", "roles/{}/", "plugins/plugin_utils/_roles/{}_role/")
    },
    **{f"plugins/plugin_utils/_{name}/": name for name in ("adopt", "report", "validate", "verify")},
    **{f"plugins/plugin_utils/_playbooks/{name}.py": name for name in PLAYBOOKS},
}
"""The playbook that prints the messages of a file, by the beginning of its path. Several playbooks share the others."""
PLAYBOOK = re.compile(
    r"(?:\b[Rr]un the playbook (?:meshwork\.swarm\.)?|ansible-playbook (?:\S+ )*?meshwork\.swarm\.)([a-z_]+)\b"
    r"|(?:^|`|the playbook )([a-z_]+)(?=`? (?:with `)?(?:--tags \S+ )?-e )"
)
NO_NAMES = {"again", "with", "for", "on", "of", "that", "add", "use"}
"""Other words in these places."""
EXTRA = re.compile(r"""(?:-e ["']?(?:\{")?|\()([a-z_]+)(?:=|":)""")
AGAIN = re.compile(r"\b(?:run|try) (?:it |this playbook |the playbook )?again\b", re.IGNORECASE)
AFTER_ANOTHER_STEP = re.compile(r"(?:\b(?:then|and|otherwise|or)|,) $", re.IGNORECASE)
WITH_A_CHANGE = re.compile(r" (?:again )?(?:with|without|for|on|when|after|once|as soon as)\b| \(\w+=| -")
HAS_HAPPENED = (
    "while the run waited",
    "was interrupted",
    "in the meantime",
    "not chosen the published port yet",
    "or set the variable in the run",
)
"""These messages, or their reasons, say why the next run meets another state."""
NO_MESSAGES = ("haproxy.py",)
"""Its strings are a configuration."""


class Message(NamedTuple):
    file: Path
    text: str

    def __str__(self) -> str:
        return f"{self.file}: {self.text}"


def _text(node: ast.AST, constants: dict[str, str]) -> str:
    if isinstance(node, ast.JoinedStr):
        return "".join(_text(part, constants) for part in node.values)
    if isinstance(node, ast.FormattedValue):
        return constants.get(getattr(node.value, "id", ""), VALUE)
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else VALUE


def _of_python(source: str) -> Iterator[str]:
    """The strings, with the constants of their file in place, and the calls of run_playbook as commands."""
    tree, constants = ast.parse(source), {}
    for statement in tree.body:
        if isinstance(statement, ast.Assign) and isinstance(statement.targets[0], ast.Name):
            constants[statement.targets[0].id] = _text(statement.value, constants)
    waiting: list[ast.AST] = [tree]
    while waiting:
        node = waiting.pop()
        is_docstring = isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "run_playbook":
            yield "ansible-playbook meshwork.swarm." + " ".join(_text(argument, constants) for argument in node.args)
        elif isinstance(node, ast.JoinedStr | ast.Constant):
            text = _text(node, constants)
            # the documentation of a plugin is no message
            yield from [text] * ("\n" not in text.strip() or not text.startswith("\n"))
        elif not is_docstring:
            waiting += ast.iter_child_nodes(node)


def _of_tasks(value: Any, is_message: bool = False) -> Iterator[str]:
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from _of_tasks(inner, key in ("msg", "error", "fail_msg", "warning", "prompt"))
    elif isinstance(value, list):
        for inner in value:
            yield from _of_tasks(inner, is_message)
    elif is_message and isinstance(value, str):
        yield re.sub(r"\{\{.*?\}\}", VALUE, " ".join(value.split()))


def _loaded(file: Path) -> Any:
    return yaml_load(file.read_text(encoding="utf-8").replace("!unsafe ", ""))


@cache
def messages() -> list[Message]:
    found = [(file, _of_python(file.read_text(encoding="utf-8"))) for file in CHECKOUT.glob("plugins/**/*.py")]
    found += [(file, _of_tasks(_loaded(file))) for file in (*CHECKOUT.glob("roles/*/tasks/*.yml"), *CHECKOUT.glob("playbooks/**/*.yml"))]
    sentences = [(file, text) for file, texts in found for text in texts if " " in text and text not in GUESSES.values()]
    return [Message(file.relative_to(CHECKOUT), text) for file, text in sentences if file.name not in NO_MESSAGES]


def _roles_in(text: str) -> set[str]:
    return set(re.findall(r"(?:name|role): meshwork\.swarm\.(\w+)", text))


@cache
def variables_of(playbook: str) -> set[str]:
    """The variables of a playbook, and those that the roles that it can run define or read."""
    roles, waiting = set(), _roles_in((CHECKOUT / "playbooks" / f"{playbook}.yml").read_text(encoding="utf-8"))
    found = set(describe_command(playbook, (), Scope()).own)
    while waiting:
        roles.add(role := waiting.pop())
        waiting |= _roles_in("".join(file.read_text(encoding="utf-8") for file in CHECKOUT.glob(f"roles/{role}/tasks/*.yml"))) - roles
        found.update(word for file in CHECKOUT.glob(f"roles/{role}/defaults/*") for word in re.findall(r"\w+", file.read_text()))
        code = "".join(file.read_text(encoding="utf-8") for file in CHECKOUT.glob(f"plugins/plugin_utils/_roles/{role}_role/*.py"))
        found.update(re.findall(r'value\("(\w+)"\)', code))
    # site chooses its roles from its plan
    return found | set(known()) if playbook == "site" else found


@cache
def known() -> frozenset[str]:
    return describe_command("site", (), Scope()).known


def playbook_of(file: Path) -> str:
    return next((name for place, name in OF_PLAYBOOK.items() if str(file).startswith(place)), "")


def named_playbooks(text: str) -> list[str]:
    return [name for names in PLAYBOOK.findall(text) for name in names if name and name not in NO_NAMES]


def missing_names(message: Message) -> Iterator[str]:
    for name in named_playbooks(message.text):
        if name not in PLAYBOOKS:
            yield f"no playbook {name}"
    for name in re.findall(r"-e [\"']?([a-z_]+)=", message.text):
        if name not in known() and not name.startswith("ansible_"):
            yield f"no variable {name}"
    prefixes = tuple(f"{name}_" for name in ("swarm", *(role.name for role in (CHECKOUT / "roles").iterdir())))
    for name in re.findall(r"(?<![\w./-])[a-z]+(?:_[a-z0-9]+)+(?![\w/*-])", message.text):
        if name.startswith(prefixes) and name not in known() and name not in _other_names():
            yield f"no variable {name}"


@cache
def _other_names() -> set[str]:
    """The names of playbooks, plugins, their options, and groups can begin like a variable."""
    plugins = [
        *CHECKOUT.glob("plugins/modules/*.py"),
        *CHECKOUT.glob("plugins/doc_fragments/*.py"),
        *CHECKOUT.glob("plugins/inventory/*.py"),
    ]
    options = {name for file in plugins for name in re.findall(r"^ +(\w+):$", file.read_text(encoding="utf-8"), re.MULTILINE)}
    return {
        *PLAYBOOKS,
        *(file.stem for file in CHECKOUT.glob("plugins/*/*")),
        *options,
        "swarm_managers",
        "swarm_workers",
        "host_vars",
    }


def unread_variables(message: Message) -> Iterator[str]:
    """A variable is for the last playbook that the message has named, and otherwise for the one that prints it."""
    for extra in EXTRA.finditer(message.text):
        named = [name for name in named_playbooks(message.text[: extra.end()]) if name in PLAYBOOKS]
        playbook = named[-1] if named else playbook_of(message.file)
        if playbook and extra[1] in known() and extra[1] not in variables_of(playbook):
            yield f"{playbook} does not read {extra[1]}"


def circles(message: Message) -> Iterator[str]:
    own = [found for found in PLAYBOOK.finditer(message.text) if playbook_of(message.file) in found.groups()]
    for advice in (*own, *AGAIN.finditer(message.text)):
        before, after = message.text[: advice.start()], message.text[advice.end() :]
        is_advice = advice in own or advice[0][0].isupper() or not before
        is_conditional = (
            AFTER_ANOTHER_STEP.search(before) or WITH_A_CHANGE.match(after) or any(words in message.text for words in HAS_HAPPENED)
        )
        if is_advice and not is_conditional:
            yield "it advises the command that has just run"


@pytest.mark.parametrize("mistakes", [missing_names, unread_variables, circles])
def test_all_messages(mistakes: Any) -> None:
    assert sum(bool(PLAYBOOK.search(message.text)) for message in messages()) > 100
    assert [f"{mistake}: {message}" for message in messages() for mistake in mistakes(message)] == []


@pytest.mark.parametrize(
    ("file", "text", "mistakes"),
    [
        ("roles/mend/tasks/main.yml", "It fails. Run the playbook repair.", ["no playbook repair"]),
        ("roles/mend/tasks/main.yml", "Set mend_restarts to never.", ["no variable mend_restarts"]),
        ("roles/mend/tasks/main.yml", "Run the playbook doctor with `-e removal_node=a`.", ["doctor does not read removal_node"]),
        ("roles/mend/tasks/main.yml", "Run again with `-e removal_node=a`.", ["mend does not read removal_node"]),
        ("plugins/plugin_utils/_doctor/mend.py", "It fails. Run the playbook mend.", ["it advises the command that has just run"]),
        ("plugins/module_utils/any.py", "It fails. Run again.", ["it advises the command that has just run"]),
        ("plugins/plugin_utils/_doctor/checks.py", "It fails. Run the playbook mend.", []),
        ("roles/mend/tasks/main.yml", "Start the host, and run the playbook mend.", []),
        ("roles/mend/tasks/main.yml", "Run again with `-e swarm_allow_interruption=true`.", []),
    ],
)
def test_the_rules_find_mistakes(file: str, text: str, mistakes: list[str]) -> None:
    message = Message(Path(file), text)
    assert [*missing_names(message), *unread_variables(message), *circles(message)] == mistakes
