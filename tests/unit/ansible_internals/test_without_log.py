# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The connection plugin ssh prints the raw result of a module from -vvv on, also only into the log file."""

import json
from pathlib import Path

import pytest
from ansible.release import __version__

COLLECTIONS = Path(__file__).resolve().parents[3] / ".build/collections"
SSH_PRINTS_RESULTS = tuple(map(int, __version__.split(".")[:2])) < (2, 22)
ACTION = """
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import without_log

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        with without_log(self):
            self._low_level_execute_command("hidden")
        self._low_level_execute_command("shown")
        return {}
"""


@pytest.fixture
def play(ansible, tmp_path):
    """Runs the action with a script in place of ssh, and returns the output."""

    def run(script, *arguments):
        (tmp_path / "ansible_collections").symlink_to(COLLECTIONS / "ansible_collections")
        (tmp_path / "action_plugins").mkdir()
        (tmp_path / "action_plugins/both.py").write_text(ACTION)
        (tmp_path / "ssh").write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / "ssh").chmod(0o755)
        (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "a", "gather_facts": False, "tasks": [{"both": {}}]}]))
        return ansible.play(["-i", "a,", "-e", f"ansible_ssh_executable={tmp_path}/ssh", "play.yml", *arguments], tmp_path).output

    return run


def test_ssh_prints_only_the_results_outside_of_the_context(play):
    output = play('case "$*" in *hidden*) echo swordfish;; *) echo marlin;; esac', "-vvv")
    assert ("swordfish" in output, "marlin" in output) == (False, SSH_PRINTS_RESULTS), output
    assert "ok=1" in output


def test_a_usual_run_shows_why_ssh_has_failed(play):
    assert "No route to host" in play("echo No route to host >&2; exit 255")
