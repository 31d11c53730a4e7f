# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The common part of the modules `secrets` and `configs`."""

from __future__ import annotations

import base64
import secrets
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.errors import EngineError, OutOfSequence
from ..._base.core.item import Item, parse_items
from ..._base.core.plan import Call, Plan, Step, Verdict
from ..._base.core.table import argument_spec, check_api, dig
from ..._base.engine import client
from ..._base.engine.client import Engine
from ..._base.engine.plain import Question
from ..._cluster.membership.apply_manager import ManagerWork, apply_call
from ..planner.old_objects import ContentRemoval
from ..progress.read import ServiceList
from ..progress.service_progress import Progress, unfinished
from ..replacements.read import with_answer
from ..secrets.digest import SALT_BYTES
from ..secrets.model import (
    DIGEST_LABEL,
    SECRET,
    Family,
    check_content,
    content_of,
    content_options,
    generation,
    generations,
    labels_of,
    read_content,
    show_content,
)
from ..secrets.use import IN_PROGRESS, previous_users, with_successors
from ..spec.model import is_job
from ..spec.schedule import has_running_run
from ..spec.writes import write_service
from ..waiting.apply_canceled import SentUpdates
from .model import UPDATED, Contents, Move, RequestedContents
from .plan import plan_contents

OTHER_CONTENT = "only updates to Labels are allowed"


def contents_options(family: Family) -> dict[str, Any]:
    """Return the argument spec of the module `secrets` or `configs`."""
    of_secrets = {"digest": {"type": "bool", "default": True}, "_vault_base64": {"type": "str", "no_log": True}}
    own: dict[str, Any] = of_secrets if family is SECRET else {}
    suboptions = {**client.named_item(), **content_options(), **own, **argument_spec(family.table)}
    return {
        **client.argument_spec(),
        **client.wait_option(),
        family.plural: {"type": "list", "elements": "dict", "required": True, "options": suboptions, "no_log": False},
        "exclusive": {"type": "bool", "default": False},
        "services_updated_earlier": {"type": "list", "elements": "str", "default": []},
        "services_updated_later": {"type": "list", "elements": "str", "default": []},
    }


class ContentsWork(ManagerWork[Contents]):
    """The secrets or configs that the options describe."""

    def __init__(self, module: Any, family: Family) -> None:
        self.family = family
        entries = module.params[family.plural]
        items = parse_items(family.table, entries, family.plural)
        contents = {}
        for item, entry in zip(items, entries):
            check_content(item)
            content = content_of(family, item, entry) if item.state == "present" else None
            if content is not None:
                contents[item.name] = content
        self._forced = frozenset(entry["name"] for entry in entries if entry["force"])
        without_digest = frozenset(entry["name"] for entry in entries if entry.get("digest") is False)
        without_previous = frozenset(entry["name"] for entry in entries if not entry["keep_previous"])
        vault_texts = {entry["name"]: base64.b64decode(entry["_vault_base64"]) for entry in entries if entry.get("_vault_base64")}
        self.requested = RequestedContents(
            items,
            contents,
            secrets.token_bytes(SALT_BYTES),
            without_digest=without_digest,
            exclusive=module.params["exclusive"],
            updated_earlier=frozenset(module.params["services_updated_earlier"] if module.check_mode else ()),
            updated_later=frozenset(module.params["services_updated_later"]),
            without_previous=without_previous,
            whole_run=client.OPEN_ENGINE in module.params,
            vault_texts=vault_texts,
        )
        self.listed: ServiceList | None = None
        self._ids: dict[str, str] = {}
        self._same: dict[str, bool] = {}
        self._sent = SentUpdates(self)
        self._params = module.params
        super().__init__(module, family.plural)
        for item in items:
            check_api(family.table, item.values, self.engine.api, item.where)

    def read(self) -> Contents:
        if not self.on_manager():
            return Contents()
        self.listed = ServiceList(self.engine)
        found = self.engine.get(self.family.path) or ()
        self._ids = {}
        items = tuple(read_content(self.family, document) for document in found)
        newest = {name: objects[-1] for name, objects in generations(items).items() if name not in self.requested.without_digest}
        for name, content in self.requested.contents.items() if self.family is SECRET else ():
            if name in newest and newest[name].id not in self._same and needs_comparison(newest[name]):
                self._same[newest[name].id] = has_content(self.engine, newest[name], content)
        outdated = frozenset(identity for identity, same in self._same.items() if not same)
        return Contents(items, tuple(self.listed.documents), outdated)

    def plan(self, found: Contents) -> Plan[Contents]:
        if self._forced:
            current = generations(found.items)
            newer_than = {name: generation(current[name][-1]) if name in current else 0 for name in self._forced}
            self.requested, self._forced = replace(self.requested, newer_than=newer_than), frozenset()
        return self.with_assumption(plan_contents(self.family, self.requested, found))

    def examine(self, plan: Plan[Contents]) -> Plan[Contents]:
        moved = {step.call.id for step in plan.steps if isinstance(step.call, Move)}
        updates = [(old, new["Spec"]) for old, new in zip(plan.before.services, plan.after.services) if old["ID"] in moved]
        return with_answer(self.engine, self._params, plan, updates)

    def apply(self, step: Step) -> None:
        """Apply a step. Raises EngineError."""
        if isinstance(step.call, ContentRemoval):
            self._prevent_rollback_to(step.call.identity)
        apply_call(self.engine, replace(step, call=self._update(step.call, step.verdict)) if isinstance(step.call, Move) else step)

    def _prevent_rollback_to(self, identity: str) -> None:
        """Overwrite each previous spec that uses an object, since a rollback without it stops the service.

        An update without a change does that, and replaces no task. But it would run a job again.
        """
        noun = self.family.noun
        if self.listed is None or not previous_users(self.listed.documents, noun, identity):
            return
        for service in previous_users(self.engine.get("/services"), noun, identity):
            if not is_job(service):
                self.engine.do(write_service(service, service["Spec"], Verdict.UNKNOWN))

    def _update(self, move: Move, verdict: Verdict) -> Call:
        """Return the update of a service, based on its last read version.

        The Engine refuses it if another client has changed the service since.

        The IDs of new objects are read once for all services.
        """
        if not set(move.successors.values()) <= set(self._ids):
            self._ids = {str(document["Spec"]["Name"]): str(document["ID"]) for document in self.engine.get(self.family.path) or ()}
        service = self.listed.by_id.get(move.id) if self.listed else None
        if service is None or not set(move.successors.values()) <= set(self._ids):
            raise OutOfSequence(str(move), 404, f"service {move.service} or its new {self.family.noun} no longer exists")
        successors = {old: (self._ids[name], name) for old, name in move.successors.items()}
        body = with_successors(service["Spec"], self.family.noun, successors)
        self._sent.note(service, body)
        return write_service(service, body, verdict)

    def settled(self, awaited: str, found: Contents) -> bool:
        return not self._remaining(awaited, found)

    def wait_status(self, awaited: str, found: Contents) -> str:
        return "; ".join(self._remaining(awaited, found))

    def _remaining(self, awaited: str, found: Contents) -> list[str]:
        """Return the services that a step still waits for. Raises NotReady if Docker has stopped the update of one of them."""
        condition, _colon, services = awaited.partition(":")
        names = services.split()
        if condition == UPDATED:
            return unfinished(self._progress(self.listed, names)) if self.listed else []
        busy = [service["Spec"]["Name"] for service in found.services if dig(service, ("UpdateStatus", "State")) in IN_PROGRESS]
        running = [service["Spec"]["Name"] for service in found.services if has_running_run(service)]
        remaining = [f"service {name}: the update has not ended" for name in names if name in busy]
        return remaining + [f"job {name}: its run has not ended" for name in names if name in running]

    def _progress(self, listed: ServiceList, names: Sequence[str]) -> list[Progress]:
        found = {service.name: service for service in listed.progress(names)}
        # a new content can be wrong, so an update continues only after the monitor time
        canceled = listed.progress([name for name in found if found[name].canceled], self.clock)
        for service in canceled:
            found[service.name] = self._sent.continued(listed.by_name[service.name], service)
        return list(found.values())

    def show(self, state: Contents) -> Mapping[str, Any]:
        return {name: self._shown(objects) for name, objects in generations(state.items).items()}

    def _shown(self, objects: list[Item]) -> dict[str, Any]:
        return show_content(self.family, objects)

    def results(self, state: Contents) -> Mapping[str, Any]:
        return self.final_results(state)

    def final_results(self, found: Contents) -> Mapping[str, Any]:
        current = generations(found.items)
        requested = [item.name for item in self.requested.items if item.name in current]
        return {self.family.plural: [{"name": name, **self._shown(current[name])} for name in requested]}


def needs_comparison(secret: Item) -> bool:
    """Return whether only the Engine can compare the content, as after `docker secret create`. With a driver, the secret has none."""
    return not labels_of(secret).get(DIGEST_LABEL) and not secret.values.get("driver.name")


def has_content(engine: Engine, secret: Item, content: bytes) -> bool:
    """Return whether a secret has this content. Changes nothing. Raises EngineError.

    An update must repeat the content, and the swarm checks that before the version (swarmkit controlapi: UpdateSecret). No object has
    the version 0, so the swarm refuses this update in any case, and its reason is the answer.
    """
    body = {**secret.document["Spec"], "Data": base64.b64encode(content).decode()}
    try:
        engine.do(Question("POST", f"{SECRET.path}/{secret.id}/update", {"version": 0}, body))
    except OutOfSequence:
        pass
    except EngineError as error:
        if OTHER_CONTENT not in error.message:
            raise
        return False
    return True
