# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All that the simulation takes from the private parts of ansible-core and of the collection."""

import functools
import gc
import importlib
import json
import os
import shutil
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible._internal._display_utils import DeferredWarningContext
from ansible._internal._templating._engine import TemplateEngine
from ansible.module_utils import basic
from ansible.module_utils.common.json import Direction, get_module_encoder
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import init_plugin_loader
from ansible.utils.context_objects import CLIArgs
from ansible.utils.display import Display
from ansible.utils.vars import load_extra_vars, load_options_vars

PLUGINS = "ansible_collections.meshwork.swarm.plugins"
PROBED = "meshwork-probed"
"""The file by which a run knows that it has probed the interfaces of Ansible. They stay the same in one process."""
PROFILE = "legacy"
Json = dict[str, Any]
deferred_warnings = DeferredWarningContext


def start_ansible(collections: Path, printed: Callable[[str], None], execute: Callable[[Any, str, Json], Json]) -> None:
    """Load the collection. `execute` gets the action plugin, the name of a module and its options."""
    init_plugin_loader([str(collections)])

    def execute_module(action: Any, module_name: str | None = None, module_args: Any = None, **_options: Any) -> Json:
        return execute(action, module_name or action._task.action, dict(action._task.args if module_args is None else module_args))

    ActionBase._execute_module = execute_module
    # the only command of a deploy ends the reservation of a host, which also expires before the next run
    ActionBase._low_level_execute_command = lambda *_arguments, **_options: {"rc": 0, "stdout": "", "stderr": ""}
    ActionBase.register_host_variables = lambda action, variables: setattr(action, "registered", variables)
    ActionBase._early_needs_tmp_path = lambda _action: False
    Display.display = lambda _display, text, *_arguments, **_options: printed(text)
    basic.AnsibleModule.log = lambda *_arguments, **_options: None
    # the process that renews the lock is of no use while one run follows the other
    os.fork = lambda: 1
    # a worker of Ansible ends with its task, and this process does not
    gc.freeze = lambda: None
    _keep_templates()


def _keep_templates() -> None:
    def kept(compile_text: Callable[..., Any]) -> Callable[..., Any]:
        compiled: dict[tuple[str, bool], Any] = {}

        def compile_once(engine: Any, text: str, options: Any) -> Any:
            key = (str(text), options.escape_backslashes)
            if key not in compiled:
                compiled[key] = compile_text(engine, text, options)
            return compiled[key]

        return compile_once

    TemplateEngine._compile_template = kept(TemplateEngine._compile_template)
    TemplateEngine._compile_expression = kept(TemplateEngine._compile_expression)


def begin_run(folder: Path, options: Mapping[str, Any]) -> None:
    """Forget the last run, as a new ansible-playbook with these options and this temporary folder would."""
    earlier = Path(constants.DEFAULT_LOCAL_TMP)
    folder.mkdir()
    if (earlier / PROBED).exists():
        (folder / PROBED).touch()
    shutil.rmtree(earlier)
    constants.DEFAULT_LOCAL_TMP = str(folder)
    context.CLIARGS = CLIArgs(options)
    load_extra_vars.extra_vars = load_options_vars.options_vars = None
    Display()._warns.clear()
    Display()._errors.clear()


def variables_of_command(loader: DataLoader) -> Json:
    return {**load_extra_vars(loader), **load_options_vars(None)}


@functools.cache
def action_plugin(tree: Path, name: str) -> Any:
    routes = DataLoader().load_from_file(str(tree / "meta/runtime.yml"))["plugin_routing"]["modules"]
    plugin = routes.get(name, {}).get("action_plugin", name).rpartition(".")[2]
    if not (tree / f"plugins/action/{plugin}.py").exists():
        return None
    return importlib.import_module(f"{PLUGINS}.action.{plugin}").ActionModule


def load_module(name: str) -> Callable[[], None]:
    return importlib.import_module(f"{PLUGINS}.modules.{name.rpartition('.')[2]}").main


def run_module(main: Callable[[], None], options: Json) -> Json:
    """Return the result of a module. Its options and its result pass through JSON."""
    results: list[str] = []
    basic._ANSIBLE_ARGS = _encode({"ANSIBLE_MODULE_ARGS": options}, Direction.CONTROLLER_TO_MODULE).encode()
    basic._ANSIBLE_PROFILE = PROFILE
    basic.AnsibleModule._record_module_result = lambda _module, result: results.append(_encode(result, Direction.MODULE_TO_CONTROLLER))
    try:
        main()
    except SystemExit:
        return {"changed": False, **{name: value for name, value in json.loads(results[0]).items() if not name.startswith("_ansible_")}}
    raise AssertionError("the module has ended without a result")


def _encode(value: Any, direction: Direction) -> str:
    try:
        return json.dumps(value)
    except TypeError:
        return json.dumps(value, cls=get_module_encoder(PROFILE, direction))


def error_text(result: Mapping[str, Any]) -> str:
    """Return what Ansible prints for a failed task."""
    event = getattr(result.get("exception"), "event", None)
    texts: Sequence[str] = [getattr(event, "msg", ""), str(result.get("msg", ""))]
    return "\n".join(text for text in dict.fromkeys(texts) if text not in ("", "See above.", "See below."))
