# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What `site`, `upgrade` and `reboot` say about an Engine that waits for its start, and about one that AppArmor hinders."""

from collections.abc import Mapping

from ....module_utils._hosts.daemon.updates import Updates
from ..._model.run import Run


def _updates(run: Run, host: str) -> Updates:
    return Updates(**run.info_of(host).get("_host_updates", {}))


def _running(run: Run, host: str) -> str:
    return str(run.info_of(host)["membership"].get("engine_version") or "")


def pending_version(run: Run, host: str) -> str:
    """Return the installed version of Docker, "" if it is the running one."""
    return _updates(run, host).pending(_running(run, host))


def update_warnings(run: Run, versions: Mapping[str, str]) -> list[str]:
    """Return the warnings about these hosts. `versions` has the Engine that the run installs on each, "" if there is none."""
    nodes = run.info_of(run.live_manager).get("nodes", ()) if run.live_manager and run.hosts.encrypted else ()
    hosts_by_text: dict[str, list[str]] = {}
    for host, version in versions.items():
        updates, running = _updates(run, host), _running(run, host)
        node_id = run.info_of(host)["membership"].get("node_id", "")
        texts = (updates.version_warning(running, node_id, nodes), updates.apparmor_warning(version or updates.installed or running))
        for text in filter(None, texts):
            hosts_by_text.setdefault(text, []).append(host)
    return [f"{', '.join(hosts)}: {text}" for text, hosts in hosts_by_text.items()]
