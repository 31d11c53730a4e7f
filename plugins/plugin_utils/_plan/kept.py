# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What `site` leaves without a line. If it stays because the run may not remove, that is a fault."""

from collections.abc import Iterator

from ...module_utils._base.core.table import Json
from .._model.removals import kept_faults, notes_by_folder
from .._model.run import Run
from .._results.common import SITE_HOST_PLAN
from .._roles.exclusive import leaves_to_prune
from .._roles.nodes_role.tasks import label_notes, left_labels

LABEL, DAEMON_KEY = "label", "daemon.json key"


def left_keys_of_site(run: Run) -> Iterator[tuple[str, str, str]]:
    """Yield the kind, the name and the host of each label and key of daemon.json that stays without a line."""
    for host in run.active:
        if run.selects("engine"):
            yield from ((DAEMON_KEY, key, host) for key in _engine_results(run, host).get("_left_keys", ()))
        if run.selects("nodes"):
            yield from ((LABEL, label, host) for label in left_labels(run, host))


def _engine_results(run: Run, host: str) -> Json:
    return dict(run.site[host].result(SITE_HOST_PLAN).get("plans", {}).get("engine", {}).get("results", {}))


def left_notes(run: Run) -> list[str]:
    """Return the notes for the labels and keys that stay because another place has set them."""
    left = {}
    for host in run.active if run.selects("engine") else ():
        left.update({f"{DAEMON_KEY} {key} on {host}": folder for key, folder in _engine_results(run, host).get("_left_by", {}).items()})
    notes = notes_by_folder(left)
    return [*notes, *label_notes(run)] if run.selects("nodes") else notes


def kept_by_site(run: Run) -> list[str]:
    """Return a fault if something stays that a run with the whole inventory can remove."""
    if not run.removal_obstacle:
        return []
    kept = [f"{found['kind']} {found['name']}" for found in _kept_objects(run)]
    kept += [f"{kind} {name} on {host}" for kind, name, host in left_keys_of_site(run)]
    return kept_faults(run.own, kept)


def _kept_objects(run: Run) -> Iterator[Json]:
    """Yield the objects that `exclusive` covers."""
    own = run.site[run.live_manager or run.host]
    kinds = [kind for kind in ("service", "network") if run.selects(f"{kind}s") and own.value(f"{kind}s_exclusive")]
    teams = {"service": own.services_exclusive_team}
    for found in own.result(SITE_HOST_PLAN).get("_unlisted", ()):
        is_covered = found["kind"] in kinds and teams.get(found["kind"]) in (None, found["team"])
        if is_covered and found["is_ours"] and not found["stack"] and not leaves_to_prune(run):
            yield found
