# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `--tags`, `--skip-tags` and `--limit` leave out of a run, in words for its plan."""

import difflib
from collections.abc import Iterator, Sequence

from ...module_utils._base.core.wording import list_names
from .._model.run import Run
from .._roles.networks_role.tasks import uses_local_networks
from .._runtime.records import effects_of
from .combined import SitePlan
from .host_results import host_results
from .phases import PHASES

AREAS = tuple(dict.fromkeys(phase.role for phase in PHASES if phase.role != "live_manager"))
TAGS = tuple(sorted((*AREAS, "preflight")))
OF_ANSIBLE = ("all", "always", "never", "tagged", "untagged")
NEED_MANAGER = ("ingress", "services", "stacks")
"""These areas have nothing on a host."""
NOTHING = "Nothing was compared."


def scope_of(run: Run, plan: SitePlan) -> str:
    """Return a sentence that names what the plan has compared. Empty if it has compared everything."""
    if not run.own.is_whole:
        return ""
    selected = [area for area in AREAS if run.selects(area)]
    compared = _compared(run)
    if not compared:
        return NOTHING
    places = f"{list_names(run.active)}{' and the swarm' if plan.swarm else ''}"
    if len(selected) == len(AREAS):
        if run.limited and run.hosts.manager not in run.active:
            return f"Compared only {places}. To change the swarm itself, add {run.hosts.manager} to --limit."
        return f"Compared only {places}." if run.limited else ""
    left_out = [area for area in AREAS if area not in compared]
    areas = f"only {', '.join(compared)}"
    if len(left_out) < len(compared):
        areas = f"all areas except {', '.join(left_out)}"
    return f"Compared {areas}, on {places}." if run.limited else f"Compared {areas}."


def scope_problems(run: Run) -> list[str]:
    """Return why the command line leaves `site` without the work that the user has asked for."""
    if not run.own.is_whole:
        return []
    problems = [*_misspelled_tags("--tags", run.tags), *_misspelled_tags("--skip-tags", run.skipped_tags)]
    if problems or _compared(run) or run.selects("preflight"):
        return problems
    if any(map(run.selects, AREAS)):
        return [f"No manager is in this run, and its tags select only work of a manager. Add {run.hosts.manager} to --limit."]
    return [f"The tags of this run select no area of site. The tags are {', '.join(TAGS)}."]


def _compared(run: Run) -> list[str]:
    """Return the selected areas that have work on the hosts of the run."""
    selected = [area for area in AREAS if run.selects(area)]
    if run.hosts.manager in run.active:
        return selected
    return [area for area in selected if area not in NEED_MANAGER and (area != "networks" or uses_local_networks(run))]


def with_play_tags(tags: Sequence[str], play_tags: Sequence[str]) -> Sequence[str]:
    """Return the tags of the command line. A user's own tag on the play, or on its import, selects all areas, as it selects all tasks."""
    own = set(play_tags).difference(TAGS, OF_ANSIBLE)
    return ["all" if tag in own else tag for tag in tags]


def selecting_tags(tags: Sequence[str], play_tags: Sequence[str]) -> Sequence[str]:
    """Return the tags of `--tags`. For Ansible, the tag `always` of our tasks wins over a `never` of the user."""
    if "never" in play_tags:
        tags = ["all" if tag == "never" else tag for tag in tags if tag not in ("all", "tagged")]
    return with_play_tags(tags, play_tags)


def _misspelled_tags(option: str, tags: Sequence[str]) -> Iterator[str]:
    for tag in sorted(set(tags).difference(TAGS, OF_ANSIBLE)):
        for meant in difflib.get_close_matches(tag, TAGS, 1, 0.8):
            yield f"{option} {tag}: no area of site has this tag. Did you mean {meant}?"


def kept_peers(run: Run) -> Iterator[str]:
    """Yield a warning if only some firewalls learn a new peer."""
    outside = [name for name in run.site.groups.hosts if name not in run.targeted]
    if not outside:
        return
    added: set[str] = set()
    for result in host_results(run).values():
        effects = effects_of([result["plans"].get("firewall", {})])
        # to the first rules of a host, the nodes are no news
        added |= set(effects.after.peers).difference(effects.before.peers or run.hosts.node_addresses)
    others = [name for name in outside if run.configured_address(name) not in added]
    if added and others:
        yield (
            f"{list_names(sorted(added))}: --limit keeps this new peer from the firewalls of {list_names(others)}. "
            "Until they allow it, they drop its swarm traffic. Run again without --limit."
        )
