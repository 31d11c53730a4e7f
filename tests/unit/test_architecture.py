# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the source code for the rules of docs/contributing/architecture.md. Each check is tested with code that breaks its rule."""

import ast
import functools
import re
import sys
from collections.abc import Callable, Iterator
from importlib.util import resolve_name
from pathlib import Path

import pytest

CHECKOUT = Path(__file__).resolve().parents[2]
PLUGINS = CHECKOUT / "plugins"
MODULE_UTILS = PLUGINS / "module_utils"

HOUSE = {
    "_base": ("core", "old_formats", "system", "kernel", "engine", "timers"),
    "_hosts": ("daemon", "settings", "haproxy", "floating_addresses"),
    "_cluster": ("membership", "nodes", "archives"),
    "_firewall": ("ruleset", "encryption", "rules", "backends", "docker_copy", "guard_service", "removal"),
    "_networks": ("definitions", "connectivity", "attachments", "gwbridge"),
    "_services": (
        *("commands", "secrets", "http_checks", "spec", "registries", "local_data", "jobs"),
        *("endpoints", "planner", "progress", "releases", "waiting", "rollout", "images", "volumes"),
        *("replacements", "containers", "secret_rotation"),
    ),
    "_operations": ("network_replacement", "ingress", "swarm", "maintenance", "job_timers"),
    "_backups": ("restic", "schedules", "restore_and_move"),
    "_diagnosis": ("flows", "evidence", "preflight", "trace", "repair"),
    "_site": (),
}
"""The folders of module_utils, and those inside of them, from the bottom to the top. Each imports only those before it."""
FLOORS = [floor for top, inner in HOUSE.items() for floor in (*(f"{top}.{name}" for name in inner), top)]
CONTROLLER_FLOORS = (
    *(
        "_results",
        "_runtime",
        "__init__",
        "_compose",
        "_inventory",
        "_stacks",
        "_members",
        "_model",
        "_roles",
        "_playbooks",
        "_plan",
        "_review",
    ),
    *("_doctor.findings", "_doctor.host_checks", "_doctor.network_checks", "_doctor.service_checks", "_doctor.data_checks", "_doctor"),
    *("_packet_trace", "_verify", "_edge", "_report", "_adopt", "_validate", "_tasks"),
)
"""The same for the folders of plugin_utils."""
IMPURE_FOLDERS = ("_base.engine", "_base.system", "_base.kernel")
IMPURE_FILES = ("reconcile", "waiting", "work", "load")
IMPURE_NAMES = ("read", "apply", "send")
CODE_FOLDERS = (".ci", "extensions", "molecule", "playbooks", "plugins", "roles", "tests")
HEADER = (
    "# Copyright: (c) 2026, the meshwork.swarm contributors",
    "# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)",
    "# SPDX-License-Identifier: GPL-3.0-or-later",
)

CHECKED_NODES = (ast.Assert, ast.Attribute, ast.Call, ast.ExceptHandler, ast.Import, ast.ImportFrom, ast.While, ast.Constant, ast.JoinedStr)
SERVICE_WRITES = ("ServiceWrite", "Cutover", "PortChange")

Rule = Callable[[str], Iterator[str]]


@functools.cache
def nodes_of(source: str) -> list[ast.AST]:
    """Parse a file once for all rules, and return the nodes that they check."""
    return [node for node in ast.walk(ast.parse(source)) if isinstance(node, CHECKED_NODES)]


@pytest.fixture(scope="module", autouse=True)
def free_the_nodes() -> Iterator[None]:
    yield
    nodes_of.cache_clear()


def place_of(module: str) -> tuple[str, str]:
    """Return the folder and the file of a dotted name below module_utils. The folder is empty if there is no such one."""
    folders = [floor for floor in FLOORS if f"{module}.".startswith(f"{floor}.")]
    folder = max(folders, key=len, default="")
    return folder, module.removeprefix(f"{folder}.").partition(".")[0]


def imported_names(node: ast.ImportFrom, folder: str) -> list[str]:
    """Return the dotted names below module_utils that a relative import in this folder reads."""
    package = ["plugins", "module_utils", *folder.split(".")]
    place = package[: len(package) - node.level + 1] + (node.module.split(".") if node.module else [])
    return [".".join([*place, alias.name]).removeprefix("plugins.module_utils.") for alias in node.names]


def is_pure(module: str) -> bool:
    """Whether a file of module_utils, such as "_firewall.plan", only works on values, according to its name."""
    folder, name = place_of(module)
    return folder not in IMPURE_FOLDERS and name not in IMPURE_FILES and not name.startswith(IMPURE_NAMES)


def pure_imports_only(source: str, folder: str = "_networks.definitions") -> Iterator[str]:
    """A pure file imports the standard library and other pure files."""
    for node in nodes_of(source):
        if isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom) and node.level:
            names = [name for name in imported_names(node, folder) if not is_pure(name)]
        elif isinstance(node, ast.ImportFrom):
            names = [node.module or ""]
        else:
            continue
        for name in names:
            if name.split(".")[0] not in sys.stdlib_module_names:
                yield f"line {node.lineno}: imports {name}"


def imports_go_down(source: str, folder: str = "_networks.definitions") -> Iterator[str]:
    """A folder of module_utils imports only the folders below it, and nothing that exists only on the controller."""
    below = FLOORS[: FLOORS.index(folder) + 1]
    for node in nodes_of(source):
        if isinstance(node, ast.ImportFrom) and node.level:
            above = [name for name in imported_names(node, folder) if place_of(name)[0] not in below]
            if above:
                yield f"line {node.lineno}: imports {', '.join(above)}"


def no_module_exit(source: str) -> Iterator[str]:
    """Only ``_base/core/reconcile.py`` and ``apply_module.py`` end a module."""
    for node in nodes_of(source):
        if isinstance(node, ast.Attribute) and node.attr in ("exit_json", "fail_json"):
            yield f"line {node.lineno}: uses {node.attr}"


def no_assert(source: str) -> Iterator[str]:
    """``python -O`` ignores assert statements, so a necessary check must raise an exception."""
    for node in nodes_of(source):
        if isinstance(node, ast.Assert):
            yield f"line {node.lineno}: assert"


def no_blind_except(source: str) -> Iterator[str]:
    """An exception handler names the exceptions that it handles."""
    blind = {"Exception", "BaseException"}
    for node in nodes_of(source):
        if not isinstance(node, ast.ExceptHandler):
            continue
        caught = node.type.elts if isinstance(node.type, ast.Tuple) else [node.type]
        for error in caught:
            if error is None:
                yield f"line {node.lineno}: bare except"
            elif isinstance(error, ast.Name) and error.id in blind:
                yield f"line {node.lineno}: except {error.id}"


def no_wait_without_deadline(source: str) -> Iterator[str]:
    """Only ``reconcile.py`` and ``waiting.py`` sleep, with a deadline. Other loops have an end, and programs have a timeout."""
    for node in nodes_of(source):
        if isinstance(node, ast.Attribute) and node.attr == "sleep":
            yield f"line {node.lineno}: sleeps"
        elif isinstance(node, ast.ImportFrom) and node.module in ("time", "asyncio") and any(alias.name == "sleep" for alias in node.names):
            yield f"line {node.lineno}: imports sleep"
        elif isinstance(node, ast.While) and isinstance(node.test, ast.Constant) and node.test.value and not _ends(node):
            yield f"line {node.lineno}: a loop that does not end"
        elif isinstance(node, ast.Call) and _runs_program(node.func) and not any(keyword.arg == "timeout" for keyword in node.keywords):
            yield f"line {node.lineno}: a program without a timeout"


def _ends(loop: ast.While) -> bool:
    return any(isinstance(node, (ast.Return, ast.Raise, ast.Break)) for node in ast.walk(loop))


def _runs_program(function: ast.expr) -> bool:
    known = ("run", "call", "check_call", "check_output")
    return isinstance(function, ast.Attribute) and function.attr in known and ast.unparse(function.value) == "subprocess"


def no_own_write_of_a_service(source: str) -> Iterator[str]:
    """Only ``write_service`` builds a call that creates or updates a service."""
    for node in nodes_of(source):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in SERVICE_WRITES:
            yield f"line {node.lineno}: builds a {node.func.id}"
        elif isinstance(node, ast.Call) and _posts_to_a_service(node):
            yield f"line {node.lineno}: sends a POST to a service"
        elif isinstance(node, (ast.Constant, ast.JoinedStr)) and re.match(r"/services/(create|.*/update)", _fixed_text(node)):
            yield f"line {node.lineno}: has the path of a write"


def _posts_to_a_service(call: ast.Call) -> bool:
    return len(call.args) > 1 and _fixed_text(call.args[0]) == "POST" and "/services" in ast.unparse(call.args[1])


def _fixed_text(node: ast.expr) -> str:
    parts = node.values if isinstance(node, ast.JoinedStr) else [node]
    return "".join(str(part.value) for part in parts if isinstance(part, ast.Constant))


def licence_header(source: str) -> Iterator[str]:
    """A file starts with the header, after an optional ``#!`` line."""
    lines = source.splitlines()
    if lines and lines[0].startswith("#!"):
        del lines[0]
    if tuple(lines[: len(HEADER)]) != HEADER:
        yield "no licence header in the first lines"


def python_files(folder: Path) -> list[Path]:
    return sorted(folder.rglob("*.py"))


def is_code(path: Path) -> bool:
    if path.suffix in (".py", ".sh"):
        return True
    if path.suffix or not path.is_file():
        return False
    with path.open("rb") as stream:
        return stream.read(2) == b"#!"


def code_files() -> list[Path]:
    found = [path for name in CODE_FOLDERS for path in (CHECKOUT / name).rglob("*") if is_code(path)]
    return sorted(path for path in found if "output" not in path.relative_to(CHECKOUT).parts)


def broken(rule: Rule, paths: list[Path]) -> list[str]:
    found = []
    for path in paths:
        source = path.read_text(encoding="utf-8")
        found += [f"{path.relative_to(CHECKOUT)}: {problem}" for problem in rule(source)]
    return found


MODULES = {".".join(path.relative_to(MODULE_UTILS).with_suffix("").parts): path for path in python_files(MODULE_UTILS)}
ALL_PLUGINS = python_files(PLUGINS)
OTHERS_THAN_RECONCILE = [path for path in ALL_PLUGINS if path != MODULE_UTILS / "_base/core/reconcile.py"]


@pytest.mark.parametrize(
    ("rule", "paths"),
    [
        (no_module_exit, [path for path in OTHERS_THAN_RECONCILE if path != MODULES["_base.core.apply_module"]]),
        (no_assert, ALL_PLUGINS),
        (no_blind_except, ALL_PLUGINS),
        (no_wait_without_deadline, [path for path in OTHERS_THAN_RECONCILE if path != MODULES["_base.core.waiting"]]),
        (no_own_write_of_a_service, [path for path in ALL_PLUGINS if path != MODULES["_services.spec.writes"]]),
        (licence_header, code_files()),
    ],
    ids=lambda value: value.__name__ if callable(value) else "files",
)
def test_the_source_follows_the_rule(rule: Rule, paths: list[Path]) -> None:
    assert broken(rule, paths) == []


def test_files_with_the_name_of_a_pure_file_are_pure() -> None:
    found = [
        f"{module}: {problem}"
        for module, path in MODULES.items()
        if is_pure(module)
        for problem in pure_imports_only(path.read_text(encoding="utf-8"), module.rpartition(".")[0])
    ]
    assert found == []


def test_no_import_goes_up() -> None:
    found = []
    for module, path in MODULES.items():
        if path.parent != MODULE_UTILS:
            found += [f"{path}: {problem}" for problem in imports_go_down(path.read_text(encoding="utf-8"), module.rpartition(".")[0])]
    assert found == []


def controller_floor(name: str) -> int:
    """Return the position of the folder that has a dotted name below plugin_utils."""
    return min(index for index, floor in enumerate(CONTROLLER_FLOORS) if f"{name}.".startswith(f"{floor}."))


def test_no_import_of_the_controller_goes_up() -> None:
    found = []
    for path in python_files(PLUGINS / "plugin_utils"):
        own = ".".join(path.relative_to(PLUGINS / "plugin_utils").with_suffix("").parts)
        package = ".".join(path.parent.relative_to(CHECKOUT).parts)
        for node in nodes_of(path.read_text(encoding="utf-8")):
            if isinstance(node, ast.ImportFrom):
                module = resolve_name("." * node.level + (node.module or ""), package)
                names = [f"{module}.{alias.name}".partition("plugins.plugin_utils.")[2] for alias in node.names]
                found += [f"{own}: imports {name}" for name in names if name and controller_floor(name) > controller_floor(own)]
    assert found == []


def test_the_documentation_lists_every_folder() -> None:
    text = (CHECKOUT / "docs" / "contributing" / "architecture.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| `(_\w+)/` \|[^|]*\|([^|]*)\|$", text, re.MULTILINE)
    listed = [(top, tuple(re.findall(r"`(\w+)/`", inside))) for top, inside in rows]
    folders = {str(path.parent.relative_to(MODULE_UTILS)) for path in MODULE_UTILS.glob("_*/**/__init__.py")}
    assert listed == list(HOUSE.items())
    assert folders == {floor.replace(".", "/") for floor in FLOORS}


def test_the_documentation_lists_every_folder_of_the_controller() -> None:
    text = (CHECKOUT / "docs" / "contributing" / "architecture.md").read_text(encoding="utf-8")
    listed = re.findall(r"^\| `(_\w+)/` \|[^|]*\|$", text, re.MULTILINE)
    assert listed == [floor for floor in CONTROLLER_FLOORS if "." not in floor and floor != "__init__"]
    assert set(listed) == {path.parent.name for path in PLUGINS.glob("plugin_utils/*/__init__.py")}


def test_no_two_folders_have_the_same_name() -> None:
    names = [path.parent.name.strip("_") for path in PLUGINS.glob("*_utils/**/__init__.py")]
    assert sorted(name for name in names if names.count(name) > 1) == []


FORBIDDEN = [
    (pure_imports_only, "import docker\n"),
    (pure_imports_only, "from ansible.module_utils.basic import AnsibleModule\n"),
    (pure_imports_only, "def late():\n    import pyroute2\n"),
    (pure_imports_only, "from ..._base.engine import client\n"),
    (pure_imports_only, "from .read import list_networks\n"),
    (imports_go_down, "from ..._services.planner.plan import Services\n"),
    (imports_go_down, "from .. import gwbridge\n"),
    (imports_go_down, "from ....plugin_utils._plan import plan\n"),
    (no_module_exit, "module.fail_json(msg='x')\n"),
    (no_module_exit, "stop = module.exit_json\nstop(changed=False)\n"),
    (no_assert, "def f(x):\n    assert x\n"),
    (no_blind_except, "try:\n    f()\nexcept:\n    g()\n"),
    (no_blind_except, "try:\n    f()\nexcept Exception as error:\n    g(error)\n"),
    (no_blind_except, "try:\n    f()\nexcept (OSError, BaseException):\n    g()\n"),
    (no_wait_without_deadline, "import time\ntime.sleep(1)\n"),
    (no_wait_without_deadline, "from time import monotonic, sleep\n"),
    (no_wait_without_deadline, "while True:\n    f()\n"),
    (no_wait_without_deadline, "while 1:\n    f()\n"),
    (no_wait_without_deadline, "subprocess.run(['true'], check=True)\n"),
    (no_own_write_of_a_service, "path = '/services/create'\n"),
    (no_own_write_of_a_service, "path = f'/services/{name}/update?version={version}'\n"),
    (no_own_write_of_a_service, "Call('POST', '/services/' + name + '/update')\n"),
    (no_own_write_of_a_service, "Cutover('POST', call.path, call.query, spec)\n"),
    (licence_header, ""),
    (licence_header, "from __future__ import annotations\n" + "\n".join(HEADER)),
    (licence_header, "#!/usr/bin/python\n" + "\n".join(HEADER[:2])),
]


@pytest.mark.parametrize(("rule", "source"), FORBIDDEN)
def test_a_rule_detects_wrong_code(rule: Rule, source: str) -> None:
    assert len(list(rule(source))) == 1


ALLOWED = [
    (pure_imports_only, "import json\nfrom .model import NETWORK\nfrom ..._base.core.table import Table\nfrom . import subnets\n"),
    (imports_go_down, "from .table import Table\nfrom ..._base.core.errors import SwarmError\n"),
    (no_own_write_of_a_service, "write_service(service, spec).as_kind(Cutover)\nCall('DELETE', f'/services/{name}')\n"),
    (no_module_exit, "runner.finish(plan)\n"),
    (no_assert, "if not x:\n    raise ValueError('x')\n"),
    (no_blind_except, "try:\n    f()\nexcept (OSError, ValueError):\n    g()\n"),
    (no_wait_without_deadline, "while left:\n    left = f()\n"),
    (no_wait_without_deadline, "while True:\n    if f():\n        break\n"),
    (no_wait_without_deadline, "subprocess.run(['true'], check=True, timeout=5)\nmodule.run(x)\n"),
    (licence_header, "\n".join(HEADER)),
    (licence_header, "#!/usr/bin/env bash\n" + "\n".join(HEADER)),
]


@pytest.mark.parametrize(("rule", "source"), ALLOWED)
def test_a_rule_accepts_correct_code(rule: Rule, source: str) -> None:
    assert list(rule(source)) == []


def test_few_files_ask_who_has_started_the_run() -> None:
    asks = re.compile(r"run\.(in_site|own_play|planning|selection|with_plan)\b")
    asking = [path.name for path in ALL_PLUGINS if asks.search(path.read_text())]
    assert len(asking) <= 25, f"Ask what the run has, as docs/contributing/architecture.md says under 'How a phase runs': {asking}"


def test_the_checked_files_are_found() -> None:
    assert "_networks.definitions.plan" in MODULES
    assert MODULE_UTILS / "_base/core/reconcile.py" in ALL_PLUGINS
    assert Path(__file__).resolve() in code_files()
