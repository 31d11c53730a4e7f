# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the nodes can pull and run the image of a service, judged by the answer of its registry."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum

from ..._base.core.errors import EngineError, about
from ..._base.core.image_name import ImageName
from ..._base.core.plan import Problem
from ..._base.core.table import Document
from ..._base.core.wording import list_names
from ..spec.image_names import HUB, registry_of

WAY_AROUND = "To deploy without this test, set `check_image: false` in the entry"
# The Engine returns some answers of a registry as HTTP 500, with their text.
_DENIED = re.compile("unauthorized|denied:|no basic auth credentials|authentication required", re.IGNORECASE)
_LIMITED = re.compile("toomanyrequests|too many requests|HTTP 429", re.IGNORECASE)
_MISSING = re.compile("manifest unknown|name unknown|unknown: .*(not found|deleted or has expired)", re.IGNORECASE)
# The Engine writes "unknown: " before a status 4xx with a registry's own code, such as that of a policy of Harbor.
_BLOCKED = re.compile("(^|: )unknown: (?!unknown error|.*<html)", re.IGNORECASE)
_TIMED_OUT = re.compile("no answer within|timeout|deadline exceeded", re.IGNORECASE)
_UNTRUSTED = re.compile("server gave HTTP response to HTTPS client|x509: ")
MACHINES = {"amd64": "x86_64", "arm64": "aarch64", "386": "i386", "loong64": "loongarch64"}
"""The architectures of images for which the kernel and QEMU have other names."""
ALSO_RUNS = {"x86_64": ("i386",), "aarch64": ("arm",), "armv7l": ("arm",), "armv6l": ("arm",), "i686": ("i386",)}


class Reply(Enum):
    """What a registry says about an image. SILENT includes its own errors."""

    FOUND = "found"
    MISSING = "missing"
    DENIED = "denied"
    BLOCKED = "blocked"
    LIMITED = "limited"
    SILENT = "silent"


@dataclass(frozen=True)
class Answer:
    """The answer of a registry, with the digest of the image or with the error."""

    reply: Reply
    digest: str = ""
    error: str = ""
    architectures: tuple[str, ...] = ()
    """Empty if they are unknown: the Engine does not read that of a single manifest in the OCI format."""

    @property
    def is_untrusted(self) -> bool:
        """Whether Docker rejects the registry itself. Unlike an outage, this lasts until Docker has other settings."""
        return bool(_UNTRUSTED.search(self.error))

    @property
    def has_timed_out(self) -> bool:
        return self.reply is Reply.SILENT and bool(_TIMED_OUT.search(self.error))

    @property
    def is_lost(self) -> bool:
        """Whether no node can pull the image, whatever its credentials."""
        return self.reply in (Reply.MISSING, Reply.BLOCKED)


@dataclass(frozen=True)
class Target:
    """A node on which a new task can start. `machines` are as for `runs_on`. Only this node's emulators and images are all known."""

    name: str
    machines: Sequence[str]
    has_image: bool
    is_here: bool

    def can_run(self, answer: Answer) -> bool:
        return not answer.architectures or any(runs_on(architecture, self.machines) for architecture in answer.architectures)


@dataclass(frozen=True)
class Pull:
    """The image of a service after the run. `old_image` and its digest are empty for a new service.

    With `has_login`, the run has credentials for the registry. With `replaces_login`, these can
    overwrite others in the service.
    """

    service: str
    where: str
    image: str
    old_image: str
    old_digest: str
    has_login: bool
    replaces_login: bool
    starts_tasks: bool
    stops_first: bool = False
    """Whether an old task stops before the new one has started."""

    @property
    def registry(self) -> str:
        return registry_of(self.image)

    @property
    def stops_running_task(self) -> bool:
        return bool(self.old_image) and self.starts_tasks and self.stops_first

    @property
    def inherits_login(self) -> bool:
        """Whether the service can have credentials that the run does not know. An update keeps them."""
        return not self.has_login and bool(self.old_image) and registry_of(self.old_image) == self.registry


@dataclass(frozen=True)
class Copies:
    """What a manager knows about an image that its registry does not return.

    `on_a_node`: this node has the image, or a task runs with it. `may_be_loaded`: another node can have built or loaded it.
    """

    on_a_node: bool
    may_be_loaded: bool


def read_answer(document: Document) -> Answer:
    """Return the answer of a registry from GET /distribution/IMAGE/json."""
    architectures = {str(platform.get("architecture") or "unknown") for platform in document.get("Platforms") or ()}
    # an attestation is a manifest for the platform unknown/unknown
    return Answer(Reply.FOUND, document["Descriptor"]["digest"], architectures=tuple(sorted(architectures - {"unknown"})))


def read_refusal(error: EngineError) -> Answer:
    """Return the answer of a registry from an error of GET /distribution/IMAGE/json."""
    text = " ".join(error.message.split()).removeprefix("errors: ")
    if error.status == 429 or _LIMITED.search(text):
        return Answer(Reply.LIMITED, error=text[:200])
    # the page of a proxy says nothing about the image
    if "error parsing HTTP" in text and not _DENIED.search(text):
        return Answer(Reply.SILENT, error=text[:200])
    if error.status in (401, 403) or _DENIED.search(text):
        return Answer(Reply.DENIED, error=text)
    if _MISSING.search(text):
        return Answer(Reply.MISSING, error=text)
    if _BLOCKED.search(text):
        return Answer(Reply.BLOCKED, error=text)
    return Answer(Reply.SILENT, error=text)


def judge_pull(pull: Pull, answer: Answer, copies: Copies) -> Problem | str:
    """Return a problem if the run would do harm, else a warning, which can be empty."""
    if answer.reply is Reply.SILENT:
        if copies.on_a_node and not pull.replaces_login:
            return ""
        if answer.is_untrusted and pull.stops_running_task and not (copies.on_a_node or copies.may_be_loaded):
            fix = "Add it to `insecure-registries` of engine_daemon, or install its certificate, and run `site --tags engine` first"
            return Problem(pull.where, f"Docker does not trust the registry of {pull.image} ({answer.error})", f"{fix}. {WAY_AROUND}")
        return f"image {pull.image}: {pull.registry} did not answer, so the plan could not test the pull ({answer.error})."
    # Docker Hub denies each name that does not exist, such as that of a local build
    local_name = pull.registry == HUB and "/" not in ImageName(pull.image).tag and "denied:" in answer.error
    logs_in = pull.has_login and answer.reply is Reply.DENIED and not local_name
    if answer.reply is Reply.MISSING or local_name:
        reason = f"{pull.registry} does not have the image {pull.image} ({answer.error})"
        fix = "Push it, or correct its name"
    elif answer.reply is Reply.BLOCKED:
        reason = f"{pull.registry} blocks the image {pull.image} ({answer.error})"
        fix = "Push a build that it accepts, or allow this one in the registry"
    elif logs_in:
        reason = f"{pull.registry} refuses the credentials for {pull.image} ({answer.error})"
        fix = "Correct them in swarm_registries, or correct the name of the image"
        if pull.replaces_login:
            return Problem(pull.where, reason, f"{fix}. {WAY_AROUND}")
    else:
        reason = f"{pull.registry} refuses {pull.image} without a login ({answer.error})"
        fix = "Add the registry to swarm_registries, or correct the name of the image"
    if copies.on_a_node and not logs_in:
        return ""
    if pull.starts_tasks and not (copies.on_a_node or copies.may_be_loaded):
        return Problem(pull.where, reason, f"{fix}. If you have loaded it on the workers, set `check_image: false` in the entry")
    return about(pull.where, f"{reason}. Tasks can fail on nodes that do not have the image. {fix}.")


def judge_rate_limit(pull: Pull, answer: Answer, targets: Sequence[Target]) -> Problem | str:
    """Return a problem if an old task would stop for an image that its node cannot get. A limit lasts for hours."""
    lacking = [target for target in targets if not target.has_image]
    if not lacking:
        return ""
    reason = f"the rate limit of {pull.registry} withholds the image {pull.image} from {_node_names(lacking)} ({answer.error})"
    fix = "Wait until the limit ends, or use a mirror" + ("" if pull.has_login else " or a login in swarm_registries")
    # other nodes can have an image that was built or loaded there
    from_registry = bool(pull.old_digest) or all(target.is_here for target in targets)
    if pull.starts_tasks and pull.stops_first and from_registry and len(lacking) == len(targets):
        return Problem(pull.where, reason, f"{fix}. {WAY_AROUND}")
    return str(Problem(pull.where, f"{reason}. Tasks can fail there", fix))


def judge_architecture(pull: Pull, answer: Answer, targets: Sequence[Target], unfit: Sequence[Target]) -> Problem | str:
    """Return a problem if some nodes are `unfit` for the image. It is only a warning if the service has already run beside them."""
    machine = unfit[0].machines[0]
    reason = f"the image {pull.image} is built for {', '.join(answer.architectures)}, so its tasks cannot start on {_node_names(unfit)}"
    fix = f"Build it for linux/{architecture_of(machine)}"
    if len(unfit) < len(targets):
        fix += f", too, or add the constraint `node.platform.arch != {machine}`"
        if pull.old_image:
            return str(Problem(pull.where, reason, fix))
    return Problem(pull.where, reason, f"{fix}. {WAY_AROUND}")


def _node_names(targets: Sequence[Target]) -> str:
    return list_names(sorted(target.name for target in targets))


def runs_on(architecture: str | None, machines: Sequence[str]) -> bool:
    """Return whether a host can run an image of this architecture. True if one of the two is unknown.

    `machines` has the architecture of the host as in `uname -m`, and then those that it emulates.
    """
    if not architecture or not machines:
        return True
    return architecture in machines or MACHINES.get(architecture, architecture) in (*machines, *ALSO_RUNS.get(machines[0], ()))


def architecture_of(machine: str) -> str:
    """Return the name that images have for the architecture of a host."""
    return next((name for name, known in MACHINES.items() if known == machine), "arm" if machine.startswith("arm") else machine)
