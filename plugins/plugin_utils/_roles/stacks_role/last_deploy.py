# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives the stacks with `keep_env` what the swarm remembers of their last deploy."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ....module_utils._base.core.table import Document, Json
from ..._inventory.templates import UNKNOWN
from ..._model.run import Run
from ..._model.site import used_variables
from ..._model.variables import Variables
from ..._runtime.ansible_internals import extra_variables
from ..._stacks.kept_env import LAST_DEPLOY, last_deploy_of

RELEASES = "_releases"
"""The key in the report of a live manager. See `read_releases` in module_utils/_operations/swarm/read_objects.py."""
type BelowExtra = Callable[[str], Variables]
"""Returns the variables of a host without `-e`."""


class WithLastDeploy(Variables):
    """The variables of a host, with the last deploy in each stack that needs it. `releases` returns what the manager has read."""

    def __init__(self, whole: Variables, releases: Callable[[], Document], below_extra: BelowExtra | None = None) -> None:
        super().__init__(whole.raw, whole.template, whole._strict)
        self.releases = releases
        self.below_extra: BelowExtra | None = whole.below_extra if isinstance(whole, WithLastDeploy) else below_extra

    def value(self, name: str) -> Any:
        """Return the value of a variable."""
        found = super().value(name)
        if name not in ("stacks_list", "images_stacks") or not found:
            return found
        return [self.with_last_deploy(entry, self.source(name)) for entry in found]

    def with_last_deploy(self, entry: Json, source: str) -> Json:
        """Return an entry of the variable `source` with its last deploy."""
        if not entry.get("keep_env"):
            return entry
        explicit = [name for name in entry["keep_env"] if self._is_set_by_run(entry, source, name)]
        last = last_deploy_of(entry["name"], self.releases(), explicit)
        return {**entry, LAST_DEPLOY: {**last, "overridden": self._overridden_by_run(entry["name"], explicit)}}

    def _overridden_by_run(self, stack: str, names: Sequence[str]) -> Json:
        """Return the values that these variables of `env` have without `-e`."""
        if not names or not self.below_extra:
            return {}
        for entry in self.below_extra(self.raw["inventory_hostname"]).stacks_list:
            if entry["name"] == stack:
                env = entry.get("env") or {}
                return {name: env[name] for name in names if name in env and UNKNOWN not in str(env[name])}
        return {}

    def _is_set_by_run(self, entry: Json, source: str, name: str) -> bool:
        """Return whether a variable of `env` takes its value from `-e`, as in `APP_IMAGE: "{{ app_image }}"`."""
        env = entry.get("env") or {}
        if name not in env:
            return False
        extras = extra_variables()
        template = self._template_of(entry["name"], source, name)
        if template is not None:
            return any(variable in extras for variable in used_variables({**self.raw, LAST_DEPLOY: template}, LAST_DEPLOY))
        # a template builds the entry, so only the value shows where it is from
        used = [variable for variable in used_variables(self.raw, source) if variable in extras]
        texts = [self.text(variable) for variable in used]
        return any(str(env[name]) == text or str(env[name]).endswith(f":{text}") for text in texts)

    def _template_of(self, stack: str, source: str, name: str) -> Any:
        """Return a value of `env` as the user wrote it; None if a template builds its entry."""
        entries = self.raw.get(source)
        if not isinstance(entries, list):
            return None
        for entry in entries:
            if isinstance(entry, Mapping) and entry.get("name") == stack and isinstance(entry.get("env"), Mapping):
                return entry["env"].get(name)
        return None


def with_last_deploy(run: Run, below_extra: BelowExtra | None = None) -> Run:
    """Return the run in which all hosts see the last deploys that a live manager has read."""

    def releases() -> Document:
        for host in (run.live_manager, *run.site.groups.managers):
            if host and "_releases" in run.info_of(host):
                return dict(run.info_of(host)["_releases"])
        return {}

    return replace(run, site=run.site.changed(lambda whole: WithLastDeploy(whole, releases, below_extra)))
