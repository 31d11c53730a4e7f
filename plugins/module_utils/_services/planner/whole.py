# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services that an entry defines as a whole: what stays although the entry omits it, and what needs consent.

Each create and update by the inventory writes the label of `spec/takeover.py`. A service that already agrees with its entry gets no
update for it, since that would overwrite its previous spec, and run a job again. A config has the IDs of these services instead.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Collection, Sequence
from dataclasses import replace

from ..._base.core.constraint import named_node
from ..._base.core.formats import write_json
from ..._base.core.item import RECORD_PREFIX, STACK_LABEL, TAKEOVER_LABEL, Item
from ..._base.core.plan import MEND_INVENTORY, Call, Problem, Step
from ..._base.core.stack import stack_of
from ..._base.core.table import Difference, Document, Json, differences, dig, merged
from ..._base.core.wording import list_names
from ..local_data.data_steps import left_data
from ..spec.local_data import AWAITS_LABEL, is_pinned
from ..spec.model import SERVICE, own_options
from ..spec.spec import all_options, service_spec
from ..spec.takeover import DEFINED_BY, INCOMPLETE, OF_INVENTORY, OTHER_STACK, PART, STACK, lost_settings, shortened, takeover_problems
from .model import RequestedServices, Services
from .returns import is_part_of_failure, is_return

CONSTRAINTS = "placement.constraints"
CRONJOB_LABEL = "swarm.cronjob.enable"
BY_PROFILE = "profile"
"""The value in `RequestedServices.unasked` of a service that is still in the files."""


def definers(service: Item, found: Services) -> Collection[str]:
    """Return whether an entry or a stack of the inventory has taken over a service, as the values of the label."""
    label = dig(service.document, ("Spec", "Labels", DEFINED_BY))
    return [label] if label else (found.taken_over or {}).get(service.id, ())


def _has_defined(definer: str, service: Item, found: Services) -> bool:
    """Return whether an entry or a stack has taken over the settings of a service. `prune: false` does not change that."""
    same = {STACK, PART} if definer in (STACK, PART) else {definer}
    return not same.isdisjoint(definers(service, found))


def with_kept_options(item: Item, current: Item | None) -> Item:
    """Return an exact entry with the number of replicas, which others can set."""
    labels = dict(item.values.get("labels") or {})
    written = replace(item, values={**item.values, "labels": labels})
    if current is None or not current.values["mode"] == item.values.get("mode", "replicated") == "replicated":
        return written
    # this label has the replicas of a service that waits for its data
    awaiting = {name: text for name, text in current.values["labels"].items() if name == AWAITS_LABEL}
    kept = replace(item, values={**item.values, "labels": {**labels, **awaiting}, "replicas": current.values["replicas"]})
    if awaiting and STACK_LABEL in labels:
        # its stack starts it, after the services that it depends on
        return written
    return kept if "replicas" not in item.values or _is_started_by_cronjob(kept, item, current) else written


def _is_started_by_cronjob(kept: Item, written: Item, current: Item) -> bool:
    """Return whether only swarm-cronjob has changed a service. It scales a job up from 0 at each start, and leaves it so.

    Any other update returns to 0, since Docker would run the job with the new task.
    """
    if written.values["replicas"] != 0 or str(kept.values["labels"].get(CRONJOB_LABEL)).lower() not in ("true", "t", "1"):
        return False
    return not differences(SERVICE, all_options(kept), own_options(current.values))


def check_takeover(
    written: Item, current: Item, changes: Sequence[Difference], requested: RequestedServices, found: Services
) -> list[Problem]:
    """Refuse the `changes` with which an entry would remove what it has never defined. The `written` entry has no pin."""
    name = written.name
    definer = requested.defined_by.get(name, "")
    # each service of a Compose file is exact, so that is no consent
    of_stack = definer in (STACK, PART, OTHER_STACK)
    consents = name in requested.consents and not of_stack and definer != INCOMPLETE
    if not definer or consents or _has_defined(definer, current, found):
        return []
    if definer != INCOMPLETE and found.worked.get(name) and is_return(found, name, service_spec(written, True)):
        return []
    own = {**current.values, "pinned": written.values.get("pinned", False)}
    if is_pinned(current.document["Spec"]):
        named = written.values.get(CONSTRAINTS, ())
        own[CONSTRAINTS] = tuple(text for text in own[CONSTRAINTS] if text in named or not named_node(text))
    whole = all_options(written)
    # an entry of a list that the service lacks has its defaults on both sides
    kept = {**own, **all_options(replace(written, values=merged(SERVICE, written.values, own)))}
    omitted = {change.option for change in differences(SERVICE, whole, kept)} - {"pinned"}
    planned = {change.option for change in changes}
    differing = [change for change in differences(SERVICE, whole, own) if change.option in planned]
    losses = [change for change in differing if change.option in omitted or shortened([change])]
    if of_stack and losses:
        cause = "are not those of an entry in the inventory" if definer == OTHER_STACK else "define it for the first time"
        reason = f"these files {cause}, and would remove settings from its {lost_settings(losses)}"
        fix = (
            "To keep them, put them into the Compose file. To remove them, set `prune_settings: true` in the entry of the stack for one run"
        )
        return [Problem(f"service {name}", reason, fix)]
    return takeover_problems(written.where, "service", definer, losses)


def check_unasked(service: Item, remaining: Collection[Document], requested: RequestedServices, found: Services) -> list[Problem]:
    """Refuse the removal of a service from a stack without `prune`, unless the user has surely meant it, and it loses nothing.

    `remaining` has the specs of all services after the run.
    """
    if service.name not in requested.unasked:
        return []
    stack = stack_of(service.document)
    reason = f"it is not in the files of stack {stack}"
    if requested.unasked[service.name] == INCOMPLETE:
        return [Problem(f"service {service.name}", reason, MEND_INVENTORY)]
    if PART not in definers(service, found) and is_part_of_failure(found, service, requested.unasked):
        return []
    data = [str(each) for each in left_data(service.document["Spec"], remaining, found.nodes, found.data.storage)]
    if requested.unasked[service.name] == BY_PROFILE:
        reason = f"no active profile of stack {stack} has it"
    elif data:
        reason += f", and has local data in {', '.join(data)}, which stays on its node"
    elif requested.unasked[service.name] != STACK:
        reason += ", which are not those of an entry in the inventory, and can be only a part of the stack"
    elif PART in definers(service, found):
        reason += ", and an entry with `prune: false` has deployed it, which can be in another inventory"
    elif STACK not in definers(service, found):
        reason += ", and `docker stack deploy`, a play, another tool or a version before 2.0 has deployed it"
    elif all(other.name in requested.unasked for other in found.items if stack_of(other.document) == stack):
        reason += ", which have none of its present services, and can be those of another project"
    else:
        return []
    fix = f"To remove this service, run `docker service rm {service.name}`. To keep it, set `prune: false` in the entry of the stack"
    return [Problem(f"service {service.name}", reason, fix)]


def with_definer(spec: Json, requested: RequestedServices) -> Json:
    """Return the spec of a create or an update, with the label if the inventory defines the service."""
    definer = requested.defined_by.get(spec["Name"])
    if definer not in OF_INVENTORY or spec["Name"] not in requested.exact:
        return spec
    return {**spec, "Labels": {**(spec.get("Labels") or {}), DEFINED_BY: definer}}


def takeover_steps(requested: RequestedServices, found: Services, changed: Collection[str]) -> list[Step]:
    """Return the step that records the services which agree with their entries in the inventory, and have no label."""
    unlabeled = [service for service in _of_inventory(found, requested) if not dig(service.document, ("Spec", "Labels", DEFINED_BY))]
    agreeing = [service for service in unlabeled if service.name not in changed]
    new = [service for service in agreeing if not _has_defined(requested.defined_by[service.name], service, found)]
    if not new or found.taken_over is None:
        return []
    content = write_json("release", {"defined_by": {service.id: requested.defined_by[service.name] for service in new}}).encode()
    name = f"{RECORD_PREFIX}takeover-{hashlib.sha256(content).hexdigest()[:16]}"
    body = {"Name": name, "Labels": {TAKEOVER_LABEL: "true"}, "Data": base64.b64encode(content).decode()}
    subject = f"service{'s' if len(new) > 1 else ''} {list_names(sorted(service.name for service in new))}"
    return [Step("record", f"config {name}", f"take over {subject} without a change", Call("POST", "/configs/create", body=body))]


def after_takeover(after: Services, requested: RequestedServices) -> Services:
    """Return the services after a plan, of which the inventory has taken over its own."""
    defined = {service.id: [requested.defined_by[service.name]] for service in _of_inventory(after, requested)}
    return replace(after, taken_over={**(after.taken_over or {}), **defined}) if defined else after


def _of_inventory(services: Services, requested: RequestedServices) -> list[Item]:
    return [service for service in services.items if requested.defined_by.get(service.name) in OF_INVENTORY]
