# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role checks without Ansible, with their modules on a simulated Engine."""

from types import SimpleNamespace

from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers import judging, sending, steps, waiting
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.comparison import Comparison, Mode


class CheckTasks:
    """`run_module` takes the name and the options of a module."""

    def __init__(self, monkeypatch, run_module):
        self.warnings = []
        self.lines = []
        display = SimpleNamespace(warning=self.warnings.append, display=self.lines.append, verbosity=0)
        for module in (judging, sending, steps, waiting):
            monkeypatch.setattr(module, "Display", lambda: display)
        for module in (judging, steps, waiting):
            monkeypatch.setattr(module, "warn_once", self.warnings.extend)
        monkeypatch.setattr(steps, "begin_operation", lambda _action, _variables: None)
        monkeypatch.setattr(judging, "refusal", lambda _action, problems: {"failed": True, "msg": problems[0]})
        monkeypatch.setattr(sending, "send", lambda _action, _variables, runs: [run_module(*runs[0])])
        monkeypatch.setattr(sending.Requests, "run_services", lambda _requests, options: run_module("services", options))

    def step(self, run, name, mode=Mode.SITE_RELEASE, **options):
        """Return the result of one task."""
        action = SimpleNamespace(_task=SimpleNamespace(args=options, no_log=False), _play_context=SimpleNamespace(no_log=False))
        return steps.run_step(sending.Requests(action, {}, Comparison(run, "run", mode)), name, options)
