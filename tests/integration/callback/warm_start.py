# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps what Ansible computes again in each run: packed modules and compiled templates. The tests start Ansible a thousand times."""

import gc
import hashlib
import marshal
import os
import sys
from pathlib import Path

from ansible import constants
from ansible._internal._templating._jinja_bits import AnsibleEnvironment, _TemplateCompileContext
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import filter_loader, test_loader
from ansible.release import __version__
from ansible.utils.collection_loader import _collection_finder
from jinja2 import Environment

DOCUMENTATION = """
name: warm_start
type: notification
short_description: reuse packed modules and compiled templates, for the tests of this collection
description:
  - It is active if its folder is in E(ANSIBLE_CALLBACK_PLUGINS). Molecule, the demo and the benchmark run without it.
"""
CHECKOUT = Path(__file__).resolve().parents[3]


def cache_folder():
    """The folder for the current plugins and the current Ansible."""
    files = sorted((str(path), path.stat().st_mtime_ns) for path in (CHECKOUT / "plugins").rglob("*.py"))
    folder = CHECKOUT / ".build" / "warm" / digest(files, __version__, sys.version)
    folder.mkdir(parents=True, exist_ok=True)
    return folder


def digest(*values):
    return hashlib.sha256(repr(values).encode()).hexdigest()[:32]


def kept(path, compile_code):
    """The code in a file. Compiles and stores it if the file does not exist."""
    if not path.exists():
        written = path.with_suffix(f".{os.getpid()}")
        written.write_bytes(marshal.dumps(compile_code()))
        written.replace(path)
    return marshal.loads(path.read_bytes())


def keep_code(folder):
    """Keep the code of templates, and of the files of collections, for which Ansible writes no .pyc files."""

    def compile_template(environment, source, *others, **options):
        context = _TemplateCompileContext.current(optional=True)
        if others or options or context is None or environment.overlayed:
            return Environment.compile(environment, source, *others, **options)
        return kept(folder / digest(source, context.escape_backslashes), lambda: Environment.compile(environment, source))

    def compile_file(**options):
        return kept(folder / digest(options), lambda: compile(**options))

    AnsibleEnvironment.compile = compile_template
    _collection_finder.compile = compile_file


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "warm_start"

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        folder = cache_folder()
        Path(constants.DEFAULT_LOCAL_TMP, "ansiballz_cache").symlink_to(folder)
        keep_code(folder)
        # each worker would load them again
        filter_loader.get("ansible.builtin.bool")
        test_loader.get("ansible.builtin.match")
        # garbage collection in a worker copies all memory that it shares with the main process
        gc.disable()
