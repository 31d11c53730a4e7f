# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the playbook rollback. It returns to the release before the last deploy, finds it running, or refuses."""

from __future__ import annotations

import copy
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from urllib.parse import unquote

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, Json, differences, read
from ..local_data.database_mounts import Files
from ..planner.descriptions import SUPERSEDED
from ..planner.fingerprints import changed_options, differing, places, private_fields, release_options
from ..planner.model import Services, updating
from ..planner.problems import ports_of_several_services
from ..registries.builds import with_earlier_build
from ..secrets.model import CONFIG, SECRET, Named, logical_name, names_by_id
from ..secrets.use import references
from ..spec.auto_pin import without_auto_pin
from ..spec.completion import is_periodic
from ..spec.image_names import image_name_of, image_of
from ..spec.model import SERVICE, is_job
from ..spec.schedule import schedule_of
from .history import History, State

DEPLOY_AGAIN = "deploy the earlier release with the playbook stack or service, and set its variables of keep_env"


class Rollback:
    """What the playbook rollback does. `values` has the earlier options of each service that returns."""

    def __init__(self, found: Services | None = None) -> None:
        self._found = found or Services()
        self._items = {item.name: item for item in self._found.items}
        self.values: dict[str, Json] = {}
        self._problems: list[Problem] = []
        self._warnings: list[str] = []
        self._named: list[str] = []

    def entry(self, item: Item) -> Item:
        """Return the requested item of a service. Its labels say to which stack it belongs."""
        if item.name not in self._items:
            return replace(item, state="absent")
        labels = self._items[item.name].values["labels"]
        return replace(item, state="present", values={"labels": labels, **self.values.get(item.name, {})})

    def explained(self, plan: Plan[Services]) -> Plan[Services]:
        """Return the plan with the problems and warnings of the rollback."""
        if self._problems:
            return replace(plan, steps=(), problems=tuple(self._problems))
        return replace(plan, steps=tuple(map(self._worded, plan.steps)), warnings=(*plan.warnings, *self._warnings, *self._other_users()))

    def _other_users(self) -> Iterator[str]:
        """Yield a warning for each service that keeps the newest content of a secret or config, while named ones have an earlier one."""
        for family in (SECRET, CONFIG):
            objects = self._found.contents.get(family.noun, ())
            sources = {name: {file["source"] for file in self._after(name).values[family.plural]} for name in self._items}
            earlier = {source for name in self._named for source in sources[name] if source.endswith(SUPERSEDED)}
            returned = {logical_name(content) for content in objects if content.name + SUPERSEDED in earlier}
            for name, item in self._items.items():
                shared = ", ".join(sorted(returned & sources[name]))
                if shared and (schedule_of(item.document) or not is_job(item.document)):
                    fix = "To return it, put the earlier content into the inventory, with a new `version` if it has one, and run site"
                    yield f"service {name}: it keeps the newer content of {family.noun} {shared}. {fix}."

    def _after(self, name: str) -> Item:
        item = self._items[name]
        return replace(item, values={**item.values, **self.values.get(name, {})})

    def _worded(self, step: Step) -> Step:
        if step.action != "update" or step.name not in self.values:
            return step
        return replace(step, description=step.description.replace("update service", "roll back service", 1))

    def _refuse(self, where: str, reason: str) -> None:
        self._problems.append(Problem(where, reason, DEPLOY_AGAIN))

    def add(self, subject: str, history: History, names: Sequence[str]) -> None:
        """Add the named services of a stack, or a lone service."""
        self._named += names
        members = history.record.services
        if not members:
            self._refuse(
                subject, "no update is recorded. The rotation of a shared secret, the docker CLI and versions before 1.6.0 record none"
            )
            return
        returned = [name for name in members if history.runs(name, members[name].before)]
        changed = [name for name in history.services if history.member(name).before and name not in returned]
        for name in names:
            reason = ""
            if not history.runs(name, history.state(name)):
                reason = "it has changed since the last deploy, as with the docker CLI, so its earlier release is not known"
            elif name in changed:
                reason = self._add_service(history, name)
            # a job must not prevent the rollback of the services
            if reason and not is_job(history.services[name]):
                self._refuse(f"service {name}", reason)
        if self._problems:
            return
        created = [name for name in history.services if history.member(name).is_created]
        removed = [name for name in members if name not in history.services and not members[name].is_created]
        self._warnings += [_why_it_stays(history, name) for name in (*changed, *created) if name not in self.values]
        self._warnings += [f"service {name}: it was removed, and only a deploy creates it again." for name in removed]
        has_returned = history.record.is_open or set(names).intersection(returned)
        if set(names).intersection(self.values):
            self._refuse_taken_ports(names)
        elif has_returned and (history.record.is_rolled_back or not removed) and not set(names) <= {*changed, *created}:
            images = ", ".join(f"{name} has {image_of(history.spec(name))}" for name in sorted(names))
            self._warnings.insert(0, f"{subject}: the release before its last deploy already runs ({images}).")
        else:
            effects = {"changed": changed, "created": created, "removed": removed}
            done = "; ".join(f"{verb} {', '.join(sorted(found))}" for verb, found in effects.items() if found)
            self._refuse(subject, f"a rollback of {', '.join(names)} cannot undo its last deploy, which {done or 'left them as they are'}")

    def _add_service(self, history: History, name: str) -> str:
        """Add the earlier options of a service, or return why it cannot have them."""
        service = self._items[name]
        target = history.spec_before(name)
        if target is None:
            options = ", ".join(private_fields(history.member(name).patch)) or "an option"
            return f"Docker no longer has the earlier value of {options}, which is not recorded because it can be a secret"
        target = with_earlier_build(target, service.document["Spec"]) or target
        for password in _changed_passwords(service, target, self._found.items):
            return f"its last release has changed {password}. The database keeps the new password, so the earlier release needs it, too"
        named = copy.deepcopy(without_auto_pin(target))
        for noun, objects in self._found.contents.items():
            by_id = names_by_id(objects)
            planner_names = {content.name: by_id[content.id] for content in objects}
            key = f"{noun.capitalize()}Name"
            for reference in named["TaskTemplate"]["ContainerSpec"].get(f"{noun.capitalize()}s") or ():
                if reference[key] not in planner_names:
                    return f"its earlier release needs the removed {noun} {reference[key]}"
                reference[key] = planner_names[reference[key]]
        earlier = read(SERVICE, {"Spec": named})
        values = {option: earlier[option] for option in changed_options(history.spec(name), target)}
        if service.values["pinned"] is True or earlier["pinned"]:
            values.pop("placement.constraints", None)
        if schedule_of(service.document):
            # without the label of the schedule, the update would start the job
            values.pop("labels", None)
            # an entry with an image would get the default of such jobs
            values.setdefault("restart_policy.condition", service.values["restart_policy.condition"])
            if updating(service):
                return "it is running"
        if differences(SERVICE, values, service.values):
            self.values[name] = values
            self._warnings += _inventory_advice(history, name, target, tuple(values))
        return ""

    def _refuse_taken_ports(self, names: Sequence[str]) -> None:
        """Refuse to return to a port that a service which stays has now."""
        after = {name: self._after(name) for name in self._items}
        returning = {name: after[name] for name in names if "publish" in self.values.get(name, ())}
        for other in sorted(set(after).difference(self.values)):
            fix = f"remove {other} first with `docker service rm {other}`, or deploy the files of the earlier release"
            self._problems += [replace(problem, fix=fix) for problem in ports_of_several_services({**returning, other: after[other]}, ())]


def _why_it_stays(history: History, name: str) -> str:
    service = history.services[name]
    if schedule_of(service) or is_periodic(service["Spec"]):
        return f"job {name}: its next runs still use the last release, until site or a deploy updates it."
    if is_job(service):
        return f"job {name}: it does not run again, and what it has done is not undone."
    if history.member(name).is_created:
        return f"service {name}: it stays, because it has no earlier release."
    return f"service {name}: it stays on the last release. To roll back all services together, use -e stack={stack_of(service)}."


def _changed_passwords(service: Item, target: Document, services: Sequence[Item]) -> Iterator[str]:
    """Describe each place in which a service has the password of a database now, and `target` another one."""
    spec = service.document["Spec"]
    networks = {network["name"] for network in service.values["networks"]}
    passwords: set[str] = set()
    for database in services:
        if not Files(database.document["Spec"]).databases:
            continue
        for file, secret in _secrets_of(spec).items():
            if secret in _secrets_of(database.document["Spec"]).values() and _secrets_of(target).get(file, secret) != secret:
                yield f"the secret {secret} of the database {database.name}"
        is_near = networks.intersection(network["name"] for network in database.values["networks"])
        if is_near or stack_of(database.document) == stack_of(service.document):
            env = release_options(database.document["Spec"]).get("env", {})
            passwords.update(value for name, value in env.items() if value and name.endswith("PASSWORD"))

    def count(value: object) -> int:
        # the password can be a part of a URL or of a command
        text = f"{value} {unquote(str(value))}"
        return sum(len(re.findall(rf"(?<![\w-]){re.escape(password)}(?![\w-])", text)) for password in passwords)

    now = places(release_options(spec))
    for place, value in places(release_options(target)).items():
        if place.startswith(("env.", "command", "args")) and place in now and count(now[place]) > count(value):
            yield f"the password of a database in {place}"


def _secrets_of(spec: Document) -> dict[str, str]:
    """Return the names of the secret objects of a service, by their file."""
    return {reference["File"]["Name"]: reference["SecretName"] for reference in references(spec, SECRET.noun)}


def _inventory_advice(history: History, name: str, target: Document, options: tuple[str, ...]) -> list[str]:
    """Return what the inventory needs so that the next run keeps the rollback."""
    member = history.member(name)
    changed = differing(places(release_options(target)), places(release_options(history.spec(name))))
    changed = [place for place in changed if place.startswith(options)]
    # the variables of `keep_env` return with the service, unless the inventory has set them
    if member.before and member.before.values != member.after.values and not _has_new_default(member.before, member.after):
        changed = [place for place in changed if place not in member.after.places]
    shown = dict.fromkeys("hosts" if place.startswith("hosts.") else place for place in changed)  # a hostname can be a secret
    needed = [f"image {image_of(target)!r}" if place == "image" else f"the earlier {place}" for place in shown]
    if not needed:
        return []
    # only a deploy follows a tag that has moved
    is_same_tag = changed == ["image"] and image_name_of(target).tag == image_name_of(history.spec(name)).tag
    runs = "deploy" if is_same_tag else "site or deploy"
    return [f"service {name}: the next {runs} undoes this rollback, unless the inventory or the Compose file has {', '.join(needed)}."]


def _has_new_default(before: State, after: State) -> bool:
    return any(after.defaults.get(variable, value) != value for variable, value in before.defaults.items())


def with_old_contents(found: Services) -> Services:
    """Return the services so that an entry can also name a superseded object of a secret or config."""

    def named(noun: str, newest: Mapping[str, Named]) -> dict[str, Named]:
        objects = found.contents.get(noun, ())
        names = names_by_id(objects)
        every_object = {names[content.id]: (content.id, content.name) for content in objects}
        return {**every_object, **newest}

    return replace(found, secrets=named(SECRET.noun, found.secrets), configs=named(CONFIG.noun, found.configs))
