# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services that an entry defines as a whole: what stays although the entry omits it, and what needs consent.

Each create and update by an owner writes the label of `spec/takeover.py`. A service that already agrees with its entry gets no
update for it, since that would overwrite its previous spec, and run a job again. A config records the owner of such a service instead.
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
from ..spec.takeover import DEFINED_BY, ENTRY, INCOMPLETE, PART, Definer, current_definer, shortened, takeover_problems
from .model import RequestedServices, Services
from .returns import is_part_of_failure, is_return

CONSTRAINTS = "placement.constraints"
CRONJOB_LABEL = "swarm.cronjob.enable"
BY_PROFILE = "profile"
"""The value in `RequestedServices.unasked` of a service that is still in the files."""


def _label(service: Item) -> str:
    return str(dig(service.document, ("Spec", "Labels", DEFINED_BY)) or "")


def _takeovers(service: Item, found: Services) -> Sequence[Sequence[str]]:
    return (found.taken_over or {}).get(service.id, ())


def _earlier(service: Item, found: Services) -> Definer:
    """Return who has defined a service before this run."""
    return current_definer(_label(service), _takeovers(service, found))


def _definer(name: str, requested: RequestedServices) -> Definer:
    return Definer.parse(requested.defined_by.get(name))


def _later(service: Item, requested: RequestedServices, found: Services) -> Definer:
    """Return who defines a service after this run."""
    return _definer(service.name, requested).after(_earlier(service, found))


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
    definer, earlier = _definer(name, requested), _earlier(current, found)
    consents = definer.consents or (definer.kind == ENTRY and name in requested.consents)
    if not definer.kind or consents or definer.owns(earlier):
        return []
    if definer.kind != INCOMPLETE and found.worked.get(name) and is_return(found, name, service_spec(written, True)):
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
    where = f"service {name}" if definer.is_stack else written.where
    return takeover_problems(where, "service", definer, earlier, losses)


def check_unasked(service: Item, remaining: Collection[Document], requested: RequestedServices, found: Services) -> list[Problem]:
    """Refuse the removal of a service from a stack without `prune`, unless the user has surely meant it, and it loses nothing.

    `remaining` has the specs of all services after the run.
    """
    if service.name not in requested.unasked:
        return []
    stack = stack_of(service.document)
    reason = f"the run would remove it, because it is not in the files of stack {stack}"
    if requested.unasked[service.name] == INCOMPLETE:
        return [Problem(f"service {service.name}", reason, MEND_INVENTORY)]
    definer, earlier = Definer.parse(requested.unasked[service.name]), _earlier(service, found)
    if earlier.kind != PART and is_part_of_failure(found, service, requested.unasked):
        return []
    data = [str(each) for each in left_data(service.document["Spec"], remaining, found.nodes, found.data.storage)]
    if requested.unasked[service.name] == BY_PROFILE:
        reason = f"the run would remove it, because no active profile of stack {stack} has it"
    elif data:
        reason += f". It has local data in {', '.join(data)}. The data would stay on its node"
    elif not definer.owner:
        reason += ". These files have no owner, so they may be only a part of the stack"
    elif earlier.kind == PART:
        reason += ". An entry with `prune: false` deployed it. That entry may be in another inventory"
    elif not earlier.owner:
        reason += ". The service has no owner yet, as after `docker stack deploy`"
    elif not definer.owns(earlier):
        reason += f" in the {definer.owner}. The {earlier} owns the service"
    elif all(other.name in requested.unasked for other in found.items if stack_of(other.document) == stack):
        reason += ". These files have none of the stack's current services, so they may belong to another project"
    else:
        return []
    fix = f"To remove this service, run `docker service rm {service.name}`. To keep it, set `prune: false` in the entry of the stack"
    return [Problem(f"service {service.name}", reason, fix)]


def with_definer(spec: Json, current: Item | None, requested: RequestedServices, found: Services) -> Json:
    """Return the spec of a create or an update, with the label if an owner defines the service."""
    definer = _later(current, requested, found) if current else _definer(spec["Name"], requested)
    if not definer.owner or spec["Name"] not in requested.exact:
        return spec
    return {**spec, "Labels": {**(spec.get("Labels") or {}), DEFINED_BY: definer.label}}


def takeover_steps(requested: RequestedServices, found: Services, changed: Collection[str]) -> list[Step]:
    """Return the step that records the new owners which the labels will not show after the run."""
    if found.taken_over is None:
        return []
    definers, labels, new = {}, {}, []
    for service in found.items:
        definer = _later(service, requested, found)
        label = definer.label if service.name in changed else _label(service)
        if not definer.owner or definer.owns(current_definer(label, _takeovers(service, found))):
            continue
        new.append(service)
        definers[service.id] = definer.label
        if label:
            labels[service.id] = label
    if not new:
        return []
    record: Json = {"defined_by": definers}
    if labels:
        record["labels"] = labels
    # a service can return to an earlier owner, and the config then needs another name
    if count := sum(len(_takeovers(service, found)) for service in new):
        record["earlier"] = count
    content = write_json("release", record).encode()
    name = f"{RECORD_PREFIX}takeover-{hashlib.sha256(content).hexdigest()[:16]}"
    body = {"Name": name, "Labels": {TAKEOVER_LABEL: "true"}, "Data": base64.b64encode(content).decode()}
    subject = f"service{'s' if len(new) > 1 else ''} {list_names(sorted(service.name for service in new))}"
    ending = " without a change" if all(service.name not in changed for service in new) else ""
    return [Step("record", f"config {name}", f"take over {subject}{ending}", Call("POST", "/configs/create", body=body))]


def after_takeover(after: Services, requested: RequestedServices) -> Services:
    """Return the services after a plan, in which each owner has taken over its own."""
    defined = {}
    for service in after.items:
        definer = _later(service, requested, after)
        if definer.owner:
            defined[service.id] = [(_label(service), definer.label)]
    return replace(after, taken_over={**(after.taken_over or {}), **defined}) if defined else after
