# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of the roles and playbooks that only read."""

from typing import TypedDict

from ...module_utils._base.core.table import Json
from .result import Registered, Result


class Evidence(Registered, total=False):
    """What a host reports to the doctor."""

    evidence: Json


DOCTOR_EVIDENCE = Result("doctor_evidence", Evidence)
DOCTOR_COUNTED = Result("__doctor_counted", Evidence)


class PlannedChecks(Registered, total=False):
    """The checks that the doctor sends, and the services that have none yet."""

    send: list[Json]
    undeployed: Json
    checks: list[Json]
    manager: str


DOCTOR_CHECKS = Result("__doctor_checks", PlannedChecks)


class Diagnosis(Registered, total=False):
    """The findings of the doctor."""

    findings: list[Json]
    notes: list[Json]
    confirmed: bool
    _count: Json
    _repeat: list[Json]


DOCTOR_DIAGNOSIS = Result("doctor_diagnosis", Diagnosis)


class Probed(Registered, total=False):
    """The results of tests or checks."""

    results: list[Json]
    node: Json
    _outcomes: Json


VERIFY_PROBE = Result("verify_probe", Probed)
CHECKS_FOUND = Result("checks_found", Probed)
MEND_PROBE = Result("mend_probe", Probed)


class TestReport(TypedDict, total=False):
    """The report of the role verify."""

    failed: list[str]
    skipped: list[str]


VERIFY_REPORT = Result("verify_report", TestReport)


class StatusOfHost(Registered, total=False):
    """What a host reports to the playbook status."""

    status: Json
    has_become: bool
    is_down: bool


STATUS_AS_ROOT = Result("__status_as_root", StatusOfHost)
STATUS_AS_USER = Result("__status_as_user", StatusOfHost)


class HostFacts(Registered, total=False):
    """What the module preflight_host has found: in the second result if it ran in the background."""

    facts: Json


PREFLIGHT_HOST = Result("preflight_host", HostFacts)
PREFLIGHT_JOB = Result("preflight_job", HostFacts)


class Repaired(Registered, total=False):
    """The repairs that have run on a host, and those that have failed."""

    steps: list[Json]
    failures: list[str]


MEND_REPAIRED = Result("mend_repaired", Repaired)


class TraceProbe(Registered, total=False):
    """The answers to the packets of a trace, or the counters of the rules."""

    answers: list[Json]
    counters: Json


TRACE_ANSWERS = Result("trace_answers", TraceProbe)
TRACE_BEFORE = Result("trace_before", TraceProbe)
TRACE_AFTER = Result("trace_after", TraceProbe)


class Adoption(Registered, total=False):
    """Whether a host answers, and what the playbook adopt has read on it."""

    ping: str


ADOPT_CONNECTED = Result("__adopt_connected", Adoption)
ADOPT_READ = Result("__adopt_read", Adoption)
