# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the standalone containers of a host. Docker cannot change a container, so one that differs is recreated."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.errors import about
from ..._base.core.item import Item, grouped, owned
from ..._base.core.plan import Call, Plan, Problem, Step, Wait
from ..._base.core.table import Document, Json, differences, dig
from ..._networks.attachments.aside import REPLACED, aside, entry_name
from ..._networks.attachments.model import Container
from ..._networks.attachments.plan import Attachments, address_fault, ambiguous_name, network_problems
from ..._networks.definitions.model import TASK_LABEL
from ..._networks.definitions.traits import Traits
from ..images.plan import listed_as, pull_step
from ..spec.dead_ports import why_unbound
from .boot import boot_steps
from .conflicts import Needs
from .data import given_up, judge_recreation, second_servers
from .model import CONTAINER
from .mounts import other_options
from .ports import ALONE, ENDPOINTS, PREDEFINED, Binding
from .spec import new_container
from .whole import Whole

PARALLEL = re.compile("0-+parallel-to-")
"""The beginning of the name of a network on which containers wait while their own one is recreated."""


@dataclass(frozen=True)
class Containers:
    """The requested containers that exist on this host, with those that were set aside for them, by name.

    `ports` has the ports of all other running containers. If `others_owned`, this collection has created one of the other containers.
    `unavailable` has the requested ports that the host cannot give, with the reason.
    `images` are those of the host, and `unit` is the state of the unit in boot.py.
    """

    items: Mapping[str, Item] = field(default_factory=dict)
    networks: Attachments = field(default_factory=Attachments)
    images: frozenset[str] = frozenset()
    ports: Mapping[str, Sequence[Binding]] = field(default_factory=dict)
    unavailable: Mapping[Binding, str] = field(default_factory=dict)
    others_owned: bool = False
    unit: str | None = None
    sharing: Mapping[str, Document] = field(default_factory=dict, repr=False)
    """The other running containers that have a volume or a folder of an entry."""
    taken_over: Document | None = None
    """The records of whole.py. None if the module cannot write them."""


@dataclass(frozen=True)
class RequestedContainers:
    """The entries. `recreate` has the containers that can be replaced although this collection has not created them.

    `availability` is that of this node, if the caller knows it.
    """

    items: tuple[Item, ...]
    recreate: frozenset[str] = frozenset()
    credentials: Mapping[str, str] = field(default_factory=dict, repr=False)
    availability: str = "active"
    whole: Whole = field(default_factory=Whole)


@dataclass(frozen=True)
class Change(Call):
    """The calls for one container, shown as the most important one. `stale` has the networks that were recreated while it was stopped.

    `previous` is the container that an interrupted run has replaced with `old`. A container is `displaced` if it stops early for
    another one, which `displaces` it.
    """

    entry: Item | None = field(default=None, repr=False)
    old: Item | None = field(default=None, repr=False)
    stale: tuple[str, ...] = ()
    previous: Item | None = field(default=None, repr=False)
    displaced: bool = False
    displaces: bool = False


def is_running(item: Item) -> bool:
    """Return whether a container runs, or Docker restarts it."""
    return bool(item.document["State"].get("Running"))


def plan_containers(requested: RequestedContainers, found: Containers) -> Plan[Containers]:
    """Plan first the images, so that no container waits for them, then the removals, then the other containers in the order of the list."""
    steps: list[Step] = []
    problems: list[Problem] = []
    warnings: list[str] = []
    after: dict[str, Item] = {}
    families = grouped((entry_name(container.name, container.id), container) for container in found.items.values())
    for entry in requested.items:
        family = families.get(entry.name, [])
        previous = next((container for container in family if container.name == aside(entry.name, REPLACED, container.id)), None)
        # after an interruption, the previous container can be the only one
        old = found.items.get(entry.name) or previous
        entry, losses = requested.whole.entry(entry, old, found.taken_over)
        if old and "networks" in entry.values and any(map(PARALLEL.match, _endpoints(old))):
            entry = replace(entry, values={option: value for option, value in entry.values.items() if option != "networks"})
            warnings.append(about(entry.where, "its networks stay unchanged until the interrupted replacement of a network is complete."))
        if old and previous:
            entry_steps, result = _plan_interrupted(entry, old, previous, found)
        else:
            entry_steps, result = _plan_entry(entry, old, found)
        if old:
            problems += losses or _old_problems(entry, old, entry_steps, entry.name in requested.recreate)
        else:
            problems += _image_problems(entry)
        steps += entry_steps
        steps += _remove_leftovers(family, old, entry_steps)
        if result:
            after[entry.name] = replace(result, where=entry.where)
    new = [after[step.name] for step in steps if step.action in ("create", "replace")]
    starting = [after[step.name] for step in steps if step.action in ("create", "replace", "start") and is_running(after[step.name])]
    problems += _problems_of_new(new, found)
    problems += _conflicts(starting, after, found)
    running = {**found.sharing, **{name: item.document for name, item in after.items() if is_running(item)}}
    problems += [problem for item in starting for problem in second_servers(item, running)]
    problems += _availability_problems(requested.availability, steps, after, found)
    images = dict.fromkeys(item.values["image"] for item in new if item.values["image"])
    pulls = [pull_step(image, requested.credentials) for image in images if listed_as(image) not in found.images]
    ours = [item for item in after.values() if owned(_labels(item))]
    boot = boot_steps(found.unit, any(map(_starts_at_boot, ours)), not ours and not found.others_owned)
    for index, step in enumerate(steps):
        if step.action == "replace":
            data = judge_recreation(step.call.old, after[step.name])
            problems += data.problems
            steps[index] = data.given_to(step)
    recreated = {item.name for item in new}
    kept = [found.items[name] for name in after if name in found.items and name not in recreated]
    takeover, taken_over = requested.whole.takeover(kept, found.taken_over)
    all_steps = (*pulls, *_in_order(steps, after), *boot, *takeover)
    return Plan(found, replace(found, items=after, taken_over=taken_over), all_steps, tuple(problems), tuple(warnings))


def plan_port_tests(requested: RequestedContainers, found: Containers, tested: Collection[str]) -> Plan[Containers]:
    """Plan the later test of the containers that this run has changed. It only keeps them, or restores their previous ones.

    It compares no option: a template can have another value by now, and a replacement would cut the first start of a program.
    """
    entries = tuple(replace(entry, values={}) for entry in requested.items if entry.name in found.items and entry.name not in tested)
    planned = plan_containers(replace(requested, items=entries), found).steps
    trials = {step.name: step for step in planned if isinstance(step.call, Change) and step.call.previous}
    names = [entry.name for entry in entries]
    tests = [Step("wait", f"container {name}", f"test the ports of container {name}", Wait("they answer"), name=name) for name in names]
    return Plan(found, found, tuple(trials.get(test.name, test) for test in tests))


def _remove_leftovers(family: Sequence[Item], old: Item | None, steps: Sequence[Step]) -> list[Step]:
    """Return the steps that remove the other containers of an entry, which an interrupted run left behind."""
    handled = [old]
    for step in steps:
        handled += [step.call.old, step.call.previous]
    return [_remove(container) for container in family if container not in handled]


def _plan_interrupted(entry: Item, new: Item, previous: Item, found: Containers) -> tuple[list[Step], Item | None]:
    """Plan an entry if an earlier run did not see whether the `new` container works. Until it does, the `previous` one stays."""
    steps, result = _plan_entry(entry, new, found)
    if new is previous or entry.state == "absent":
        return steps, result
    differs = any(step.action == "replace" for step in steps)
    if new.document["State"].get("Status") == "created" or (differs and unready(new)):
        steps, result = _plan_entry(entry, previous, found)
        return [_remove(new), *steps], result
    if entry.state == "stopped":
        return steps, result
    if differs or not steps:
        call = Change("GET", f"/containers/{new.id}/json", entry=entry, old=new)
        steps = [Step("wait", f"container {new.name}", f"wait until container {new.name} is healthy", call, name=new.name), *steps]
    first, description = steps[0], f"{steps[0].description}, then remove {previous.name} of an interrupted run"
    impact = "if it fails, the previous container starts again"
    return [replace(first, description=description, impact=impact, call=replace(first.call, previous=previous)), *steps[1:]], result


def _losses(old: Item, new: Item) -> Iterator[str]:
    """Yield what a recreated container does not get from the old one, although its entry does not show that."""
    yield from (f"the data in {path} stays behind" for path in given_up(old, new))
    kept = other_options(new.document)
    for target, words in other_options(old.document).items():
        if target not in kept and any(mount["target"] == target for mount in new.values["mounts"]):
            yield f"the mount at {target} loses the options {','.join(words)}"


def _plan_entry(entry: Item, old: Item | None, found: Containers) -> tuple[list[Step], Item | None]:
    """Return the steps for an entry, and its container after them."""
    if entry.state == "absent":
        return [_remove(old)] if old else [], None
    changes = [change.change for change in differences(CONTAINER, entry.values, old.values)] if old else []
    if old is None or changes or old.name != entry.name:
        new = new_container(entry, old)
        call = Change("POST", "/containers/create", {"name": entry.name}, new.document, entry=entry, old=old)
        if old is None:
            return [_step("create", entry.name, f" from {new.values['image']} on {', '.join(_endpoints(new))}", call)], new
        impact = "it stops, and loses all files outside of its volumes" if is_running(old) else "it loses all files outside of its volumes"
        impact += "".join(f", and {loss}" for loss in _losses(old, new))
        return [_step("replace", entry.name, f": {'; '.join(changes) or 'an earlier run was interrupted'}", call, impact)], new
    return _plan_state(entry, old, found)


def _plan_state(entry: Item, old: Item, found: Containers) -> tuple[list[Step], Item]:
    after = replace(old, document={**old.document, "State": {"Running": entry.state == "present"}})
    if entry.state == "stopped":
        return [_stop(old)] if is_running(old) else [], after
    known = found.networks.networks
    call = Change("POST", f"/containers/{old.id}/start", entry=entry, old=old)
    if not is_running(old):
        ids = {name: (endpoint.get("NetworkID"), known[name].id) for name, endpoint in _endpoints(old).items() if name in known}
        stale = tuple(name for name, (used, current) in ids.items() if used and current and used != current and name not in PREDEFINED)
        error = old.document["State"].get("Error")
        return [_step("start", old.name, f", which failed to start: {error}" if error else "", replace(call, stale=stale))], after
    container = Container(old.id, old.name, not old.document["State"].get("Restarting"))
    for name, endpoint in _endpoints(old).items():
        fault = address_fault(container, endpoint, known.get(name))
        if fault:
            return [_step("restart", old.name, f": on network {name}, {fault}", call, "it stops and starts again")], after
    return [], old


def _step(action: str, name: str, details: str, call: Change, impact: str = "") -> Step:
    verb = "recreate" if action == "replace" else action
    return Step(action, f"container {name}", f"{verb} container {name}{details}", call, impact, name=name)


def _stop(old: Item, needed_by: str = "") -> Step:
    call = Change("POST", f"/containers/{old.id}/stop", old=old, displaced=bool(needed_by))
    return _step("stop", old.name, f", whose port or address {needed_by} needs" if needed_by else "", call, "it no longer answers")


def _remove(old: Item) -> Step:
    return _step("remove", old.name, "", Change("DELETE", f"/containers/{old.id}", old=old), "its volumes stay")


def _in_order(steps: Sequence[Step], after: Mapping[str, Item]) -> list[Step]:
    """Sort the steps so that containers that end come first.

    A container that is recreated later stops early if another one needs its port or its address.
    """
    first = [step for step in steps if step.action in ("remove", "stop") and _ends(step, after)]
    early = set(map(id, first))
    rest = [step for step in steps if id(step) not in early]
    needs = Needs([after[step.name].values if step.call.entry else {"publish": ()} for step in rest])
    for index, step in enumerate(rest):
        if step.action == "replace" and is_running(step.call.old):
            needing = [place for place in needs.shared_with(step.call.old.values) if place < index and rest[place].name != step.name]
            if needing:
                first.append(_stop(step.call.old, rest[needing[0]].name))
            for place in needing:
                rest[place] = replace(rest[place], call=replace(rest[place].call, displaces=True))
    return [*first, *rest]


def _ends(step: Step, after: Mapping[str, Item]) -> bool:
    """Return whether a step ends a container for good. One that was set aside stays until its successor runs."""
    return step.action == "stop" or entry_name(step.name, step.call.old.id) not in after


def _endpoints(item: Item) -> Json:
    return dict(dig(item.document, ENDPOINTS) or {})


def _labels(item: Item) -> Mapping[str, str]:
    return item.document["Config"].get("Labels") or {}


def _starts_at_boot(item: Item) -> bool:
    return is_running(item) and item.values["restart"] in ("always", "unless-stopped")


def _image_problems(entry: Item) -> list[Problem]:
    missing = entry.state != "absent" and not entry.values.get("image")
    return [Problem(entry.where, "this container does not exist yet, and has no image", "Set `image`")] if missing else []


def _old_problems(entry: Item, old: Item, steps: Sequence[Step], recreate: bool) -> list[Problem]:
    """Return why an existing container must stay as it is."""
    if TASK_LABEL in _labels(old):
        return [Problem(entry.where, "this container is a task of a service", "Change the service instead")]
    actions = {step.action for step in steps}
    if actions and old.document["HostConfig"].get("AutoRemove"):
        reason = "this container was started with --rm, so Docker would remove its anonymous volumes when it stops"
        return [Problem(entry.where, reason, f"Save its data, and run `docker stop {old.name}`")]
    if "replace" in actions and not owned(_labels(old)) and not recreate:
        changes = "; ".join(map(str, differences(CONTAINER, entry.values, old.values))) or f"it is now {old.name}"
        fix = "Change the entry, or set `recreate: true` to replace the container. Its volumes stay, and its other files are lost"
        return [Problem(entry.where, f"this collection has not created the container, and it differs: {changes}", fix)]
    return []


def _problems_of_new(new: Sequence[Item], found: Containers) -> Iterator[Problem]:
    # the entries are compared with each other
    released = {existing.id for existing in found.items.values()}
    known = {name: info.traits for name, info in found.networks.networks.items() if info.traits}
    for item in new:
        yield from _network_problems(item, found, released)
        yield from _dead_ports(item, known)


def _network_problems(item: Item, found: Containers, released: set[str]) -> Iterator[Problem]:
    container = Container(item.id, item.name, running=False)
    for network in item.values["networks"]:
        name, attachment = network["name"], Item(item.name, network, where=item.where)
        if name in ALONE and item.values["publish"]:
            yield Problem(item.where, f"Docker ignores published ports on the network {name}", "Set `publish: []`")
        if name not in PREDEFINED:
            yield from network_problems(container, name, attachment, found.networks, released)
            yield from ambiguous_name(attachment, container, name, found.networks)


def _dead_ports(item: Item, known: Mapping[str, Traits]) -> Iterator[Problem]:
    priorities = {name: (endpoint or {}).get("GwPriority") or 0 for name, endpoint in _endpoints(item).items()}
    cause = why_unbound(list(priorities), known, priorities=priorities)
    if cause and item.values["publish"]:
        yield Problem(item.where, f"its ports will never answer: {cause.reason}", cause.fix)


def _availability_problems(availability: str, steps: Sequence[Step], after: Mapping[str, Item], found: Containers) -> Iterator[Problem]:
    """Yield the problems with the availability of this node.

    The swarm attaches no container on a drained or paused node (moby/moby#33303). One that stops there could not start again.
    """
    networks = found.networks.networks
    for step in steps if availability != "active" else ():
        item = after.get(step.name)
        blocked = [name for name in _endpoints(item) if name in networks and networks[name].swarm] if item and is_running(item) else []
        if item and blocked:
            reason = f"the availability of this node is {availability}, so Docker cannot start the container on network {blocked[0]}"
            yield Problem(item.where, reason, "Set `swarm_availability: active`, or run with `--skip-tags containers`")


def _conflicts(starting: Sequence[Item], after: Mapping[str, Item], found: Containers) -> Iterator[Problem]:
    """Yield the ports and addresses of containers that others have. Of two new containers, the later one has the problem."""
    users = {name: other.values for name, other in after.items() if is_running(other)}
    users.update({name: {"publish": ports} for name, ports in found.ports.items()})
    names, needs = list(users), Needs(list(users.values()))
    later = {item.name for item in starting}.difference(found.ports)
    on_host = {name: old for name, old in found.items.items() if "host" in _endpoints(old)}
    for item in starting:
        conflicts = needs.shared_with(item.values).items()
        reasons = [f"{shared} is in use by container {names[index]}" for index, shared in conflicts if names[index] not in later]
        later.discard(item.name)
        # the program with the port can be a container on the network host that this run ends
        if not reasons and not any(after.get(name, item).id != old.id for name, old in on_host.items()):
            reasons = [found.unavailable[port] for port in item.values["publish"] if port in found.unavailable]
        yield from (Problem(item.where, reason, "Use another one") for reason in reasons[:1])


def is_broken(container: Item) -> bool:
    """Return whether a container certainly did not work. One that is stopped or starting can."""
    state = container.document["State"]
    return bool(state.get("Restarting") or (state.get("Running") and dig(state, ("Health", "Status")) == "unhealthy"))


def unready(item: Item) -> str:
    """Return why a container that should run does not serve, "" if it does."""
    state = item.document["State"]
    if not state.get("Running") or state.get("Restarting"):
        return f"container {item.name} has exited with code {state.get('ExitCode')}"
    health = dig(state, ("Health", "Status")) or "healthy"
    return "" if health == "healthy" else f"container {item.name} is {health}"
