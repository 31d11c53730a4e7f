# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What must answer at the end of a run, although it did not answer before."""

from collections.abc import Mapping
from dataclasses import replace

from ....module_utils._services.http_checks.answers import FAILED, PASSED
from ....module_utils._services.http_checks.check_results import CheckResults, with_owners
from ....module_utils._services.releases.release import Release
from ..._model.run import Run
from .answers import defined_services, defined_stacks, old_failures, switch_options, url_checks


def demanding_note(run: Run, note: CheckResults, release: Release) -> CheckResults:
    """Return the note without the failures that the run must end. Like new ones, these ports and checks must pass."""
    demanded = _own_checks(run, note, release) | _owed_ports(note, release)
    return replace(note, answers=[answer for answer in note.answers if answer.name not in demanded])


def _own_services(run: Run, note: CheckResults, release: Release) -> Mapping[str, str]:
    """Return the stack of each service for which the run answers: those of a deploy or a release, or the one with restored data."""
    if restored := switch_options(run).get("restored"):
        return {restored: (note.stacks or {}).get(restored, "")}
    if not run.own.is_whole:
        return defined_stacks(run)
    released = {*release.created, *release.updated, *release.resumed}
    return {name: stack for name, stack in defined_stacks(run).items() if name in released} if released else {}


def _own_checks(run: Run, note: CheckResults, release: Release) -> set[str]:
    """Return the checks of the run's own services that pass on no node."""
    stacks = _own_services(run, note, release)
    if not stacks:
        return set()
    urls = url_checks(run)
    own = {answer.name for answer in with_owners(note.answers, urls, stacks) if answer.service in stacks}
    if run.plan and run.own.is_whole and not switch_options(run):
        own.update(name for name, check in urls.items() if not check.owner)
    if urls and note.stopped:
        # A URL can need a service that an operation has stopped, such as the client of a database during its restore.
        replicas = {service["name"]: service.get("replicas") for service in defined_services(run)}
        is_applied = not switch_options(run)
        paused = {name for name in note.stopped if replicas.get(name) is None or (replicas[name] and not is_applied)}
        paused.difference_update(release.started)
        own -= {name for name, check in urls.items() if check.owners(note.stacks or {}) & paused}
    failed = old_failures(run)
    own -= {answer.name for answer in with_owners(note.answers, urls, stacks) if answer.service in failed}
    return own - {answer.name for answer in note.answers if answer.state == PASSED}


def _owed_ports(note: CheckResults, release: Release) -> set[str]:
    """Return the ports that an unverified release has added, and that have not answered. Its record lists those of older releases."""
    older = {baseline["service"]: baseline["before"] for baseline in release.baselines}
    added = [answer for answer in note.answers if not answer.is_check and answer.name not in older.get(answer.service, [answer.name])]
    passing = {answer.name for answer in added if answer.state == PASSED}
    # if the manager cannot ask a port, only the sockets have shown that it is dead
    untested = {answer.name for answer in added if answer.service in note.unverified} - passing
    return untested | {answer.name for answer in added if answer.state == FAILED}
