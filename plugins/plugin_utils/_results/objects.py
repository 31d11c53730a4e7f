# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of the roles for networks, images and services."""

from collections.abc import Mapping
from typing import Any

from ...module_utils._base.core.table import Json
from .result import Registered, Result


class Ingress(Registered, total=False):
    """A replacement of the ingress network that waits for its bypass."""

    _bypass: Json


INGRESS_RESULT = Result("ingress_result", Ingress)


class Networks(Registered, total=False):
    """What the module networks has left to the hosts."""

    _move: Json
    _test: Json
    _needs_configs: bool
    _planned: list[Json]


NETWORKS_RESULT = Result("networks_result", Networks)


class Owners(Registered, total=False):
    """Who has created the services and the networks of the swarm."""

    _owners: list[Json]


PRUNE_INFO = Result("__prune_info", Owners)


class Pruned(Registered, total=False):
    """The entries with which the role prune removes, and the attachments that it may not apply."""

    services: list[Json]
    networks: list[Json]
    local: dict[str, list[Json]]
    attachments: dict[str, list[Json]]
    held: dict[str, list[Json]]


PRUNE_ENTRIES = Result("__prune_entries", Pruned)


class ListedServices(Registered, total=False):
    """The services of the swarm after all plays."""

    services: list[Json]


CHECKS_SERVICES = Result("__checks_services", ListedServices)


class StoppedUsers(Registered, total=False):
    """The stopped services that did not run before."""

    failing: list[str]


NETWORKS_STOPPED = Result("__networks_stopped", StoppedUsers)


class TestContainer(Registered, total=False):
    """The container of the test of a network on one host, and its lost packets."""

    address: str
    container: str
    silent: list[str]
    only_small: list[str]
    error: str


NETWORKS_STARTED = Result("__networks_started", TestContainer)
NETWORKS_PINGED = Result("__networks_pinged", TestContainer)


class TestVerdict(Registered, total=False):
    """The result of that test."""

    failures: list[str]
    proved: dict[str, list[str]]


NETWORKS_VERDICT = Result("__networks_verdict", TestVerdict)


class Images(Registered, total=False):
    """The images of the swarm, or those that a host lacks."""

    images: list[Json]
    used: list[str]
    missing: list[str]
    steps: list[Json]
    layers: list[str]
    free: int


IMAGES_REFERENCES = Result("images_references", Images)
IMAGES_FOUND = Result("images_found", Images)


class Listing(Registered, total=False):
    """The output of a command."""

    stdout_lines: list[str]


IMAGES_SOURCE = Result("images_source", Listing)


class Folder(Registered, total=False):
    """A temporary folder."""

    path: str


IMAGES_LOCAL_FOLDER = Result("images_local_folder", Folder)


class Contents(Registered, total=False):
    """The secrets or configs after their module."""

    secrets: list[Json]
    configs: list[Json]
    _planned: list[Json]


SERVICES_SECRETS_RESULT = Result("services_secrets_result", Contents)
SERVICES_CONFIGS_RESULT = Result("services_configs_result", Contents)
CONTENTS: dict[str, Result[Mapping[str, Any]]] = {"secrets": SERVICES_SECRETS_RESULT, "configs": SERVICES_CONFIGS_RESULT}


class Deployed(Registered, total=False):
    """What a deploy has changed."""

    _release: Json
    _planned: list[Json]


SERVICES_RESULT = Result("__services_result", Deployed)
STACKS_RESULT = Result("__stacks_result", Deployed)
SERVICES_AWAITED = Result("__services_awaited", Deployed)
STACKS_AWAITED = Result("__stacks_awaited", Deployed)


class FirstManager(Registered, total=False):
    """What a deploy has found out on its first manager."""

    host: str
    selection: Json
    reports: Json
    untried: list[str]
    needed: Json
    compared: Json
    plan: Json


STACKS_FIRST = Result("__stacks_first", FirstManager)


class OtherManagers(Registered, total=False):
    """The reports of the next managers. During the loop, it has the last one."""

    results: list[Json]
    membership: Json


STACKS_MANAGERS = Result("__stacks_managers", OtherManagers)


class Selection(Registered, total=False):
    """The objects of a deploy. See selection.py."""

    managers: list[str]
    subject: str
    ticket: Json


STACKS_SELECTION = Result("__stacks_selection", Selection)


class NeededHosts(Registered, total=False):
    """The hosts that a deploy reads and plans."""

    first: str
    kept: list[str]
    read: list[str]
    all: bool
    reason: str
    claims: list[str]


STACKS_HOSTS = Result("__stacks_hosts", NeededHosts)


class Answers(Registered, total=False):
    """What ports and checks have answered. `errands` are the checks that other nodes must send."""

    notes: dict[str, Json]
    found: list[Json]
    failing: list[str]
    answers: list[Json]
    silent_ports: list[Json]
    errands: list[Json]


CHECKS_NOTES = Result("__checks_notes", Answers)
CHECKS_COMPARED = Result("__checks_compared", Answers)


class EdgeHost(Registered, total=False):
    """The certificates and sockets of an edge host, or why its configuration was not written."""

    certificates: list[Json]


EDGE_HOST = Result("edge_host", EdgeHost)
EDGE_CONFIG_FILE = Result("edge_config_file", EdgeHost)


class EdgeRoutes(Registered, total=False):
    """Which routes the edge serves, and their tests."""

    serving: Json
    findings: list[Json]
    notes: list[Json]
    tests: list[Json]


EDGE_REPORT = Result("__edge_report", EdgeRoutes)
EDGE_ANSWERS = Result("__edge_answers", EdgeRoutes)
