# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks of `swarm_checks` and of labels. One that fails is a symptom, which other findings can explain."""

import math
from collections.abc import Iterator, Mapping, Sequence

from ....module_utils._base.core.item import STACK_LABEL
from ....module_utils._base.core.table import Document, Json
from ....module_utils._diagnosis.evidence.cluster import Cluster
from ....module_utils._services.http_checks.answers import (
    BLOCKED,
    FAILED,
    PASSED,
    UNSENT,
    Answer,
    describe,
    expires_soon,
    first_to_expire,
    time_left,
)
from ....module_utils._services.http_checks.model import Check
from ..findings.cases import CHECK, Case
from ..findings.model import CERTIFICATE, FAILED_CHECK, NOT_CHECKED, UNKNOWN, Finding, Note


def undeployed_owners(cluster: Cluster, checks: Mapping[str, Check]) -> dict[str, str]:
    """Return the stack or service that the check of a URL names, if the swarm lacks it."""
    if not cluster.live:
        return {}
    stacks = {service["name"]: service["labels"].get(STACK_LABEL, "") for service in cluster.services}
    return {name: check.owner for name, check in checks.items() if check.owner and not check.owners(stacks)}


def check_answers(cluster: Cluster, answers: Sequence[Answer], undeployed: Mapping[str, str]) -> Iterator[Case]:
    """Return one case for each service and each URL whose check fails."""
    failures: dict[str, list[Answer]] = {}
    for answer in answers:
        if answer.state == FAILED:
            subject = f"service {answer.service}" if answer.service else answer.name
            failures.setdefault(subject, []).append(answer)
    for subject, failed in failures.items():
        service = failed[0].service
        cause, fix = _not_deployed(undeployed[subject]) if subject in undeployed else _why_failed(cluster, service)
        impact = "clients do not get the answer that the check expects"
        finding = Finding(FAILED_CHECK, "swarm", subject, "; ".join(describe(failed)), "", cause, impact, fix)
        tasks = cluster.running(service) if service in cluster.tasks_of else []
        hosts = frozenset(cluster.host_name(task["node"]) for task in tasks)
        running_for = max((task["age"] for task in tasks), default=math.inf)
        yield Case(finding, CHECK, suspects=hosts, services=frozenset({service} - {""}), running_for=running_for)


def _not_deployed(owner: str) -> tuple[str, str]:
    fix = "If the inventory defines it, run the playbook site. Otherwise correct its name in swarm_checks"
    return f"{owner} has a check, but is not deployed", fix


def _why_failed(cluster: Cluster, name: str) -> tuple[str, str]:
    """Return the cause and the fix for the check of a service, or of a URL."""
    others = "If there are other findings, repair them first"
    if not name:
        return UNKNOWN, f"Check the name, the certificate and the proxy of this URL, and the logs of its service. {others}"
    service = next((service for service in cluster.services if service["name"] == name), None)
    if service is None and cluster.live:
        return _not_deployed(f"service {name}")
    if service and service["mode"] == "replicated" and not service["replicas"]:
        return f"service {name} is scaled to 0 replicas", "Scale it up, or remove its check"
    return UNKNOWN, f"Read `docker service logs {name}`. {others}"


def check_certificates(answers: Sequence[Answer]) -> Iterator[Case]:
    """Return one case for each check whose certificate should have been renewed."""
    for name, answer in sorted(first_to_expire(answers).items()):
        if expires_soon(answer):
            impact = "clients refuse a certificate that has expired"
            fix = "Renew the certificate. With Let's Encrypt, read the log of the proxy, and check the DNS record and port 80"
            yield Case(Finding(CERTIFICATE, "swarm", name, f"its certificate {time_left(answer)}", "", UNKNOWN, impact, fix), CHECK)


def checks_to_repeat(cluster: Cluster, of_inventory: Sequence[Document], answers: Sequence[Answer]) -> list[Json]:
    """Return the checks of the services that have failed one, each with the port of the containers."""
    failing = {answer.service for answer in answers if answer.state == FAILED}
    checks = []
    for service in cluster.services:
        if service["name"] not in failing:
            continue
        targets = {port["published"]: port["target"] for port in service["ports"] if port["protocol"] == "tcp"}
        for check in (*of_inventory, *service.get("checks", ())):
            if check["service"] == service["name"]:
                checks.append({**check, "port": targets.get(check["port"], check["port"])})
    return checks


def untested_checks(answers: Sequence[Answer]) -> Iterator[Note]:
    """Name the checks that have not reached their application."""
    for line in describe(answer for answer in answers if answer.state in (BLOCKED, UNSENT)):
        yield Note(NOT_CHECKED, "swarm", "checks", line)


def sent_checks(answers: Sequence[Answer]) -> int:
    """Count the checks that have a result."""
    return len({answer.name for answer in answers if answer.state in (PASSED, FAILED)})


def working_services(answers: Sequence[Answer]) -> set[str]:
    """Return the services that have passed a check, and failed none."""
    passed = {answer.service for answer in answers if answer.state == PASSED}
    return passed - {answer.service for answer in answers if answer.state == FAILED}
