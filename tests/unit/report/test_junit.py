# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of verify and doctor as JUnit XML."""

import xml.etree.ElementTree as ET
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.junit import doctor_junit, verify_junit


def result(test: str, subject: str, detail: str = "", ok: bool = True, skipped: bool = False) -> dict[str, Any]:
    return {"test": test, "subject": subject, "detail": detail, "ok": ok, "skipped": skipped}


def cases(text: str) -> dict[str, list[tuple[str, str | None]]]:
    found = ET.fromstring(text).iter("testcase")
    return {f"{case.get('classname')} {case.get('name')}": [(each.tag, each.text) for each in case] for case in found}


def test_verify_has_a_case_for_each_test_and_subject() -> None:
    results = [
        *(result("dns", "web"), result("dns", "web", "no shell", skipped=True)),
        *(result("vip", "web"), result("vip", "web", "<lost> \x1b[0m", ok=False), result("vip", "web", "refused", ok=False)),
        result("routing_mesh", "53/udp", "only TCP", skipped=True),
    ]
    text = verify_junit({"results": results}, ["w3"])
    assert cases(text) == {
        "verify.nodes w3 is tested": [("error", "The host is unreachable, or an earlier task failed on it.")],
        "verify.dns web": [],
        "verify.vip web": [("failure", "<lost> \ufffd[0m\nrefused")],
        "verify.routing_mesh 53/udp": [("skipped", "only TCP")],
    }
    counts = {"tests": "4", "failures": "1", "errors": "1", "skipped": "1"}
    assert ET.fromstring(text)[0].attrib == {"name": "meshwork.swarm.verify", **counts}


def test_doctor_has_a_case_for_each_finding_and_each_other_host() -> None:
    finding = {"id": "F21", "host": "w1", "subject": "ip_forward", "seen": "0", "expected": "", "cause": "c", "impact": "i", "fix": "f"}
    notes = [{"kind": kind, "host": "m1", "subject": kind, "text": "no nft"} for kind in ("not_checked", "hint")]
    assert cases(doctor_junit([finding], ["m1", "w1"], notes)) == {
        "doctor.w1 F21 ip_forward": [("failure", "found: 0\ncause: c\nimpact: i\nfix: f")],
        "doctor.swarm swarm has no problem": [],
        "doctor.m1 m1 has no problem": [],
        "doctor.m1 not_checked": [("skipped", "no nft")],
    }
