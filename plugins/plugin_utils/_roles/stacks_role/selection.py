# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks `stack` and `service` are `site` with a smaller inventory: the named entries, and those that they use."""

import difflib
import os
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from pathlib import PurePosixPath
from typing import Any

from ansible.errors import AnsibleError

from ....module_utils._base.core.deploy_queue import EVERYTHING
from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ..._compose.options import DEPLOY_OPTIONS, stack_options
from ..._inventory.playbooks import playbook_variables
from ..._inventory.variables import VARIABLES, Parsed, parse_variable
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.variables import OF_INVENTORY, Variables
from ..._results.objects import STACKS_HOSTS, STACKS_SELECTION
from ..._stacks.kept_env import LAST_DEPLOY, hidden_variables
from ..entries import names, present
from ..networks_role.requested import stack_networks
from ..volume_backups_role.service_backups import backups_option
from .last_deploy import RELEASES, WithLastDeploy
from .running import RESTART, ROLLBACK, Entries, running_claims, running_entries

QUEUE_TIMEOUT = "deploy_queue_timeout"
CLAIMED_KINDS = ("stack", "service", "secret", "config")
"""Not networks and volumes: a deploy creates a missing one, and leaves a shared one as it is."""
IDLE_SECONDS = 120.0
"""How long a deploy keeps its place while no module renews it. A busy CI runner can need a minute."""
PULL_SECONDS = 300.0
"""The same for a deploy that lets the nodes pull images first."""
KIND = "__stacks_kind"
"""The variable of the play with the name of the playbook."""
LISTS = {
    "stacks_list": "stack",
    "services_list": "service",
    "networks_list": "network",
    "services_secrets": "secret",
    "services_configs": "config",
    "volumes_list": "volume",
}
KINDS = {**LISTS, **{OF_INVENTORY[name]: kind for name, kind in LISTS.items()}}
SAME = {"images_stacks": "stacks_list", "images_services": "services_list"}
LEFT_OUT = (
    *("services_exclusive", "networks_exclusive", "networks_local", "swarm_host_local_networks"),
    *("containers_list", "attachments_list", "ingress_network", "cluster_settings"),
)
"""With `exclusive`, the run would remove everything that is not selected."""
OVERRIDES = {"type": "dict", "options": {name: {**spec, "required": False} for name, spec in stack_options().items()}}


class Selected(WithLastDeploy):
    """The variables of a host as if the inventory had only the selected entries. `selection` has their names by kind."""

    def __init__(self, whole: Variables, selection: Mapping[str, Any]) -> None:
        super().__init__(whole, whole.releases if isinstance(whole, WithLastDeploy) else dict)
        self._selection = selection

    @property
    def is_whole(self) -> bool:
        """Return false."""
        return False

    def only(self, name: str) -> Collection[str] | None:
        """Return the selected names of a list."""
        return frozenset(self._selection.get(KINDS[name], ())) if name in KINDS else None

    def source(self, name: str) -> str:
        """Return the name under which a variable is set.

        A variable that is left out is not set. Nor is a list without a selected entry, since its template can fail.
        """
        name = SAME.get(name, name)
        return "" if name in LEFT_OUT or self.only(name) == frozenset() else super().source(name)

    def value(self, name: str) -> Any:
        """Return the value of a variable. What the services use is never removed."""
        if name == "live_manager_gather":
            gather = ["addresses", "overlays", "networks"]
            # another service can have the only address of a network
            has_config = any(network.get("config_from") for network in Variables(self.raw, self.template).networks_list)
            if self._selection.get("volume") or has_config:
                gather.append("services")
            return gather
        name = SAME.get(name, name)
        found = super().value(name)
        if name == "stacks_list" and self._selection.get("stack"):
            return self._overridden(found)
        return present(found) if LISTS.get(name) in ("network", "secret", "config", "volume") else found

    def overrides(self) -> Json:
        """Return the options of the stack that the variables `file` and `stack_options` set."""
        if "stack_options" not in self._parsed:
            given = self.raw.get("stack_options")
            self._parsed["stack_options"] = parse_variable("stack_options", given, self.template, OVERRIDES) if given else Parsed({}, ())
        files = {"files": self.text("file").split(",")} if "file" in self.raw else {}
        return {**files, **(self._parsed["stack_options"].value or {})}

    def _overridden(self, entries: Sequence[Json]) -> list[Json]:
        """Return the stacks with the overrides. `env` is changed by name, so that a new tag keeps the other variables."""
        given = self.overrides()
        found = entries or [{"name": name} for name in self._selection["stack"]]
        overridden = []
        for entry in found:
            merged = {**entry, **given}
            if "env" in given:
                merged["env"] = {**entry.get("env", {}), **given["env"]}
            merged = self.with_last_deploy(merged, self.source("stacks_list"))
            if LAST_DEPLOY in merged:
                last = merged[LAST_DEPLOY]
                own = {name: entry.get("env", {}).get(name, "") for name in merged["keep_env"] if name not in last["set"]}
                last.update(set=[*last["set"], *given.get("env", ())], overridden={**last["overridden"], **own})
            overridden.append(merged)
        return overridden


class Running(Selected):
    """The variables for restart and rollback: no entry of the inventory, and one for each chosen service of the swarm."""

    @property
    def from_swarm(self) -> bool:
        """Return true."""
        return True

    def source(self, name: str) -> str:
        """Return the name under which a variable is set. swarm_images is left out, since the nodes already have the images."""
        return "" if name == "swarm_images" else super().source(name)

    def value(self, name: str) -> Any:
        """Return the value of a variable."""
        if name == "live_manager_gather":
            return ["services", RELEASES]
        if name == "services_list":
            return self.entries.services
        if name == "services_wait_timeout" and self._selection["kind"] == "stack":
            return super().value("stacks_wait_timeout")
        return super().value(name)

    @property
    def problems(self) -> list[str]:
        """Return the mistakes in the variables, and the names that the swarm does not have."""
        return [*self.entries.problems, *super().problems]

    @cached_property
    def entries(self) -> Entries:
        """Return the chosen services, as soon as a manager has listed them."""
        releases = self.releases()
        if not releases:
            return Entries()
        return running_entries(self._selection, releases["services"], self.dumped)

    @property
    def dumped(self) -> list[str]:
        """Return the services whose database a backup dumps."""
        backups = backups_option(self, omits_restores=False).get("_backups", ())
        return [backup["service"] for backup in backups if backup["dump"]]


def limited(run: Run) -> Run:
    """Return the run with only the selected entries, if its play has any. Results of an earlier play do not count."""
    selection = run.result(STACKS_SELECTION)
    if not selection or KIND not in run.site[run.caller or run.host].raw:
        return run
    # the volumes of one host would be a part of the truth
    skipped = tuple(run.skipped_tags)
    if not run.result(STACKS_HOSTS).get("all"):
        skipped += ("volumes",)
    view = Running if "action" in selection else Selected
    site = run.site.changed(lambda whole: view(whole, selection))
    return replace(run, site=site, selection=selection, tags=("networks", "services", "stacks"), skipped_tags=skipped)


def select(run: Run) -> Json:
    """Return the names of the entries by kind, and the `managers` in the order in which the run tries them. Raises SwarmError."""
    kind = run.own.text(KIND)
    managers = sorted(run.site.groups.managers, key=lambda name: name not in run.active)
    whole = run.site[next(iter(managers), run.host)]
    if kind in (RESTART, ROLLBACK):
        return {**_select_running(run.own, kind), **_deploy_options(whole), "managers": managers, "queue_timeout": queue_timeout(run.own)}
    chosen = _chosen(run.own, kind)
    own = Selected(whole, {kind: chosen})
    warnings = [*_check(own, kind, chosen)]
    used = _used(present([*own.services_list, *own.stack_services]))
    subject = _subject(kind, chosen)
    selection = {kind: chosen, **used, "subject": subject, "managers": managers, "notes": warnings}
    return {**selection, "ticket": deploy_ticket(own, selection), "queue_timeout": queue_timeout(run.own)}


def _subject(kind: str, chosen: Sequence[str]) -> str:
    noun = f"{kind}s" if len(chosen) > 1 else kind
    return f"{noun} {list_names(chosen)}"


def _select_running(own: Variables, action: str) -> Json:
    kind, chosen = named_objects(own)
    if not chosen:
        raise SwarmError(f"The playbook {action} needs -e stack=NAME or -e service=NAME. Separate several names with commas.")
    subject = f"the {action} of {_subject(kind, chosen)}"
    ticket = {"claims": running_claims(kind, chosen), "seconds": IDLE_SECONDS}
    return {"action": action, "kind": kind, "names": chosen, "subject": subject, "ticket": ticket}


def _deploy_options(whole: Variables) -> Json:
    """Return the `options` that a restart or a rollback takes from the inventory. A mistake is one of the `notes`, and stops neither."""
    options = {}
    notes = []
    for kind in ("stack", "service"):
        parsed = partial_entries(whole, f"{kind}s_list", ("name", *DEPLOY_OPTIONS))
        # a template can build the list from values that only a deploy has
        if not parsed.undefined:
            notes += [f"{problem} This run continues without the value." for problem in parsed.problems]
        for entry in parsed.value or ():
            given = {option: entry[option] for option in DEPLOY_OPTIONS if entry.get(option) is not None}
            if given.get("failure_timeout", 0) < 0:
                notes.append(f"{kind} {entry.get('name')}: failure_timeout is negative. This run continues without the value.")
                del given["failure_timeout"]
            if given:
                options[f"{kind} {entry.get('name')}"] = given
    return {"options": options, "notes": notes}


def named_objects(own: Variables) -> tuple[str, list[str]]:
    """Return "stack" or "service", with the names in this variable. Raises SwarmError if both are set."""
    stacks = _names(own, "stack")
    services = _names(own, "service")
    if stacks and services:
        raise SwarmError(f"stack and service are both set. Set only one. A service has its full name, such as {stacks[0]}_web.")
    return ("stack", stacks) if stacks else ("service", services)


def _names(own: Variables, kind: str) -> list[str]:
    parsed = parse_variable(kind, own.raw.get(kind), own.template, {"type": "list", "elements": "str"})
    if parsed.problems:
        raise SwarmError("\n".join(parsed.problems))
    stripped = [name.strip() for name in parsed.value or ()]
    return list(dict.fromkeys(name for name in stripped if name))


def _chosen(own: Variables, kind: str) -> list[str]:
    chosen = _names(own, kind)
    if not chosen:
        other = " For services of swarm_services, use the playbook meshwork.swarm.service." if kind == "stack" else ""
        raise SwarmError(f"{kind} is not set. Name an entry of swarm_{kind}s with -e {kind}=NAME. Separate several with commas.{other}")
    return chosen


def _check(own: Selected, kind: str, chosen: Sequence[str]) -> Iterator[str]:
    """Yield the warnings about a selection. Raises SwarmError if the run cannot tell what to deploy."""
    variable = f"{kind}s_list"
    known = names(Variables.value(own, variable))
    given = own.overrides() if kind == "stack" else {}
    if own.problems:
        raise SwarmError("\n".join(own.problems))
    if given and len(chosen) > 1:
        raise SwarmError("file and stack_options are for one stack. Name only one in the variable stack.")
    if given.get("files") == [""]:
        raise SwarmError("file is empty. Set the Compose file, or remove the variable to use the files in the inventory.")
    missing = [name for name in chosen if name not in known]
    if missing and not (given.get("files") or given.get("state") == "absent"):
        raise SwarmError("\n".join(_unknown(own, kind, name) for name in missing))
    # `TAG=2 ansible-playbook` is meant for the named stacks. The shell of `site` can have any variable
    stacks = present(own.stacks_list) if kind == "stack" else ()
    if hidden := [problem for entry in stacks for problem in hidden_variables(entry, os.environ, given.get("env", ()))]:
        raise SwarmError("\n".join(hidden))
    options = _passing_overrides(own, given) if given and known else []
    if options:
        yield f"stack {chosen[0]}: this run overrides {', '.join(options)}. The next run without this applies the inventory again."


def _passing_overrides(own: Selected, given: Json) -> list[str]:
    """Return the overrides that only count for this run."""
    kept = own.stacks_list[0].get("keep_env") or ()
    options = []
    for name in given:
        if name == "env":
            options += [f"env.{variable}" for variable in given[name] if variable not in kept]
        else:
            options.append(name)
    return options


def _unknown(own: Variables, kind: str, name: str) -> str:
    source = own.source(f"{kind}s_list") or f"swarm_{kind}s"
    known: list[str] = []
    with suppress(AnsibleError):
        known = names(parse_variable(source, own.raw.get(source), own.template, VARIABLES[f"swarm_{kind}s"]).value or ())
    meant = difflib.get_close_matches(name, known, 1)
    if meant:
        fix = f"Did you mean {meant[0]}?"
    elif known:
        fix = f"It has {list_names(known)}."
    else:
        fix = "It has no entries."
    more = {"stack": "For a stack without an entry, add -e file=compose.yml.", "service": "The playbook stack deploys those of stacks."}
    return f"{kind} {name}: {source} has no entry with this name. {fix} {more[kind]}"


def _used(services: Sequence[Json]) -> Json:
    """Return the names of what these services use, by kind. The volumes include the sources of bind mounts, and the folders above them."""

    def named(option: str, key: str) -> list[str]:
        return sorted({str(entry[key]) for service in services for entry in service.get(option) or () if entry.get(key)})

    specs = [str(service.get("credential_spec") or "").partition("config://")[2] for service in services]
    volumes: set[str] = set()
    for source in named("mounts", "source"):
        path = PurePosixPath(source)
        volumes.add(str(path))
        volumes.update(map(str, path.parents))
    return {
        "network": named("networks", "name"),
        "secret": named("secrets", "source"),
        "config": named("configs", "source") + [spec for spec in specs if spec],
        "volume": sorted(volumes - {"."}),
    }


def deploy_ticket(variables: Variables, selection: Mapping[str, Any]) -> Json:
    """Return the `claims` of a deploy, and for how many `seconds` they last between two modules.

    They are in the lock of the swarm. Deploys without a common claim run together.
    """
    claims = []
    for kind in CLAIMED_KINDS:
        claims += [f"{kind} {name}" for name in selection.get(kind, ())]
    if _reaches_other_stacks(variables):
        claims = [EVERYTHING]
    return {"claims": claims, "seconds": PULL_SECONDS if variables.source("swarm_images") else IDLE_SECONDS}


def _reaches_other_stacks(variables: Variables) -> bool:
    """Return whether the deploy can remove the new image of another one, or recreate its network."""
    if variables.value("images_prune") or (variables.swarm_images or {}).get("prune"):
        return True
    return any(network.get("replace", "never") != "never" for network in stack_networks(variables))


def queue_timeout(variables: Variables) -> int:
    """Return how many seconds a deploy waits for earlier ones. Raises SwarmError."""
    spec = playbook_variables("stack")[QUEUE_TIMEOUT]
    parsed = parse_variable(QUEUE_TIMEOUT, variables.raw.get(QUEUE_TIMEOUT), variables.template, spec)
    if parsed.problems:
        raise SwarmError("\n".join(parsed.problems))
    seconds = int(spec["default"] if parsed.value is None else parsed.value)
    if seconds < 0:
        raise SwarmError(f"{QUEUE_TIMEOUT} is {seconds}. Set a number of seconds, or 0 to fail without a wait.")
    return seconds
