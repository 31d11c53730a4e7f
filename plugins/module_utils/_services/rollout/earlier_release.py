# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turns the records of services into the entries that return them to the release before the last deploy."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.stack import IMAGE_LABEL, stack_of
from ..._base.core.table import Document, Json, dig, get, read, write
from ..._base.core.wording import value_text
from ..local_data.database_mounts import Files
from ..secrets.model import CONFIG, SECRET, Named, names_by_id
from ..spec.completion import is_periodic
from ..spec.image_names import image_of
from ..spec.model import SERVICE, is_job
from ..spec.schedule import schedule_of
from .history import ROWS, Record, digest, last_deploy, members, record_of, result_of, shown_options, with_record
from .plan import Services, updating

DEPLOY_AGAIN = "deploy the earlier release with the playbook stack or service"


@dataclass
class Rollback:
    """What the playbook rollback does. `values` has the earlier options of each service that returns, by its name."""

    values: dict[str, Json] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def entry(self, item: Item, current: Mapping[str, Item]) -> Item:
        """Return the requested item of a service. Its labels say to which stack it belongs."""
        if item.name not in current:
            return replace(item, state="absent")
        return replace(item, state="present", values={"labels": current[item.name].values["labels"], **self.values.get(item.name, {})})

    def explained(self, plan: Plan[Services]) -> Plan[Services]:
        """Return the plan with the problems and warnings of the rollback."""
        steps = tuple(map(self._worded, plan.steps))
        problems = (*self.problems, *plan.problems)
        return replace(plan, steps=steps, problems=problems, warnings=(*plan.warnings, *self.warnings))

    def _worded(self, step: Step) -> Step:
        if step.action != "update" or step.name not in self.values:
            return step
        return replace(step, description=step.description.replace("update service", "roll back service", 1))


def find_rollback(names: Sequence[str], found: Services, sources: Mapping[str, Sequence[Document]]) -> Rollback:
    """Return the rollback of the named services. `sources` has the specs in which Docker still has earlier values, by service."""
    rollback = Rollback()
    documents = [item.document for item in found.items]
    groups: dict[str, list[Item]] = {}
    for item in found.items:
        if item.name in names:
            stack = stack_of(item.document)
            groups.setdefault(f"stack {stack}" if stack else f"service {item.name}", []).append(item)
    for subject, services in groups.items():
        group = members(services[0].document, documents)
        last = last_deploy(group)
        if not last.number:
            reason = "no update is recorded, so its earlier release is not known. Versions before 1.6.0 and the docker CLI record none"
            rollback.problems.append(Problem(subject, reason, DEPLOY_AGAIN))
            continue
        deployed = [service for service in group if last.includes(record_of(service["Spec"]))]
        returning = [item for item in services if item.document in deployed and record_of(item.document["Spec"]).options]
        handled = []
        for item in returning:
            if not schedule_of(item.document):
                _add_service(rollback, item, found, sources.get(item.name, ()))
                handled.append(item.name)
            elif _add_scheduled_job(rollback, item, found, sources.get(item.name, ())):
                handled.append(item.name)
        staying = [service for service in deployed if service["Spec"]["Name"] not in handled]
        if handled:
            rollback.warnings += [_why_it_stays(service) for service in staying]
        else:
            rollback.warnings.append(f"{subject}: nothing is rolled back, because {_why_nothing(group, staying, last)}.")
    return rollback


def _why_it_stays(service: Document) -> str:
    name = service["Spec"]["Name"]
    if schedule_of(service) or is_periodic(service["Spec"]):
        return f"job {name}: its next runs still use the last release, until site or a deploy updates it."
    if is_job(service):
        return f"job {name}: it does not run again, and what it has done is not undone."
    if record_of(service["Spec"]).options:
        return f"service {name}: it stays on the last release. To roll back all services together, use -e stack={stack_of(service)}."
    return f"service {name}: it stays, because it has no earlier release."


def _why_nothing(group: Sequence[Document], staying: Sequence[Document], last: Record) -> str:
    has_returned = any(record_of(service.get("PreviousSpec")).number > record_of(service["Spec"]).number for service in group)
    if last.is_rolled_back or has_returned or not staying:
        return f"its last deploy is already rolled back. To go further back, {DEPLOY_AGAIN}"
    names = ", ".join(sorted(service["Spec"]["Name"] for service in staying))
    changes = f"created services, undone a failed deploy, or changed jobs or other services ({names})"
    return f"its last deploy has only {changes}. To go further back, {DEPLOY_AGAIN}"


def _add_scheduled_job(rollback: Rollback, job: Item, found: Services, sources: Sequence[Document]) -> bool:
    """Add a job with a schedule, and return whether it can return. It must neither delay nor prevent the rollback of the services."""
    if updating(job):
        return False
    own = Rollback()
    _add_service(own, job, found, sources)
    # the labels have the schedule. Without it, the update would start the job
    values = {option: value for option, value in own.values.get(job.name, {}).items() if option != "labels"}
    if not values:
        return False
    # an entry with an image and without a restart policy would get the default of such jobs
    rollback.values[job.name] = {"restart_policy.condition": job.values["restart_policy.condition"], **values}
    rollback.warnings += own.warnings
    return True


def _add_service(rollback: Rollback, service: Item, found: Services, sources: Sequence[Document]) -> None:
    where = f"service {service.name}"
    record = record_of(service.document["Spec"])
    if result_of(service.document["Spec"], record.options) != record.result:
        reason = f"another client has changed an option of its last release since then ({', '.join(record.options)})"
        rollback.problems.append(Problem(where, reason, DEPLOY_AGAIN))
        return
    earlier = {**record.earlier, **_private_values(record, sources)}
    lost = [option for option in record.options if option not in earlier]
    if lost:
        reason = f"Docker no longer has the earlier value of {', '.join(lost)}, which is not recorded because it can be a secret"
        rollback.problems.append(Problem(where, reason, DEPLOY_AGAIN))
        return
    password = _changed_password(service, earlier, found)
    if password:
        reason = f"its last release has changed {password}, and a database does not return to an earlier password"
        rollback.problems.append(Problem(where, reason, f"{DEPLOY_AGAIN}, and with the password that the database has now"))
        return
    for family in (SECRET, CONFIG):
        objects = found.contents.get(family.noun, ())
        names = names_by_id(objects)
        planner_names = {content.name: names[content.id] for content in objects}
        files = earlier.get(family.plural) or ()
        removed = [file["source"] for file in files if file["source"] not in planner_names]
        if removed:
            rollback.problems.append(Problem(where, f"its earlier release needs the removed {family.noun} {removed[0]}", DEPLOY_AGAIN))
            return
        if files:
            earlier[family.plural] = [{**file, "source": planner_names[file["source"]]} for file in files]
    rollback.values[service.name] = {option: _canonical(option, value) for option, value in earlier.items()}
    rollback.warnings += _inventory_advice(where, record, earlier)


def _changed_password(service: Item, earlier: Mapping[str, Any], found: Services) -> str:
    """Describe a secret or a variable of a database that the rollback of this service would give an earlier value; "" if there is none."""
    databases = [item for item in found.items if Files(item.document["Spec"]).databases]
    earlier_secrets = {file.get("target"): file["source"] for file in earlier.get("secrets") or ()}
    for target, secret in _secrets_of(service).items():
        users = [database.name for database in databases if secret in _secrets_of(database).values()]
        if users and earlier_secrets.get(target, secret) != secret:
            return f"the secret {secret} of the database {users[0]}"
    if service in databases:
        env = shown_options(service.values, ["env"])["env"] or {}
        for name, value in (earlier.get("env") or {}).items():
            if name.endswith("PASSWORD") and env.get(name, value) != value:
                return f"the variable {name}"
    return ""


def _secrets_of(service: Item) -> dict[str, str]:
    """Return the names of the secret objects of a service, by their file."""
    references = dig(service.document, ("Spec", "TaskTemplate", "ContainerSpec", "Secrets")) or ()
    return {dig(reference, ("File", "Name")): reference["SecretName"] for reference in references}


def _canonical(option: str, value: Any) -> Any:
    """Return a recorded value as the planner takes it. Entries such as mounts get their defaults, or these would be unmanaged."""
    if value is None:
        return None
    row = ROWS[option]
    parsed = row.kind.parse(value)
    return get(row, write((row,), {option: parsed}, {})) if row.kind.rows else parsed


def _private_values(record: Record, sources: Sequence[Document]) -> Json:
    """Return the earlier values that the record has only a digest of, as far as Docker has them."""
    values: dict[str, Any] = {}
    for spec in sources:
        for option, value in shown_options(read(SERVICE, {"Spec": spec}), record.private).items():
            if digest(value) == record.private[option]:
                values.setdefault(option, value)
    return values


def _inventory_advice(where: str, record: Record, earlier: Mapping[str, Any]) -> list[str]:
    """Return what the inventory needs so that the next run keeps the rollback. Variables of `keep_env` return with the service."""
    returning = [value for name, value in record.values_before.items() if value and value != record.values.get(name)]
    needed = []
    for option, value in earlier.items():
        if isinstance(value, str) and any(kept in value for kept in returning):
            continue
        if option == "image":
            needed.append(f"image {value_text(value, option)}")
        else:
            needed.append(f"the earlier {option}")
    if not needed:
        return []
    return [f"{where}: the next site or deploy undoes this rollback, unless the inventory or the Compose file has {', '.join(needed)}."]


def with_old_contents(found: Services) -> Services:
    """Return the services so that an entry can also name a superseded object of a secret or config."""

    def named(noun: str, newest: Mapping[str, Named]) -> dict[str, Named]:
        objects = found.contents.get(noun, ())
        names = names_by_id(objects)
        every_object = {names[content.id]: (content.id, content.name) for content in objects}
        return {**every_object, **newest}

    return replace(found, secrets=named(SECRET.noun, found.secrets), configs=named(CONFIG.noun, found.configs))


def rolled_back_spec(spec: Document) -> Json:
    """Return the spec of a rollback with its record, which has no earlier release. So a second rollback changes nothing."""
    record = record_of(spec)
    values = {name: record.values_before.get(name) for name in record.used}
    recorded = with_record(spec, Record(record.number, is_rolled_back=True, values=values, used=record.used, since=record.since))
    # `docker stack deploy` keeps the image of a service if this label has the one of its file
    if IMAGE_LABEL in recorded["Labels"] and "image" in record.earlier:
        recorded["Labels"][IMAGE_LABEL] = image_of(spec)
    return recorded
