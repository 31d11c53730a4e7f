# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of the roles and playbooks that only read."""

from __future__ import annotations

from ...module_utils._base.core.table import Json
from .result import Registered, Result


class Evidence(Registered, total=False):
    """What a host reports to the doctor."""

    evidence: Json


DOCTOR_EVIDENCE = Result("doctor_evidence", Evidence)


class Diagnosis(Registered, total=False):
    """The findings of the doctor."""

    findings: list[Json]
    confirmed: bool
    _count: Json
    _repeat: list[Json]


DOCTOR_DIAGNOSIS = Result("doctor_diagnosis", Diagnosis)


class Probed(Registered, total=False):
    """The results of tests or checks."""

    results: list[Json]


VERIFY_PROBE = Result("verify_probe", Probed)
CHECKS_FOUND = Result("checks_found", Probed)


class TestReport(Registered, total=False):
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
