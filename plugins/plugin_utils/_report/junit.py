# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of `verify` and `doctor` as JUnit XML, which CI systems show as tests."""

import re
import xml.etree.ElementTree as ET
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ...module_utils._base.core.table import Document
from ...module_utils._networks.connectivity.model import NODES

_NOT_IN_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
"""An error of a task can have such characters, and parsers refuse the whole file then."""


class JUnitCase(NamedTuple):
    """One test. Its `outcome` is "failure", "error", "skipped", or empty if it has passed. The first line is the message."""

    group: str
    name: str
    outcome: str = ""
    lines: Sequence[str] = ()


def verify_cases(report: Document, untested: Iterable[str]) -> list[JUnitCase]:
    """Return one case for each test and subject. Tasks and addresses are not part of a name, so CI systems can compare two runs."""
    groups: dict[tuple[str, str], list[Document]] = {}
    for result in report["results"]:
        groups.setdefault((result["test"], result["subject"] or "all"), []).append(result)
    cases = [
        JUnitCase(NODES, f"{host} is tested", "error", ["The host is unreachable, or an earlier task failed on it."]) for host in untested
    ]
    for (test, subject), results in groups.items():
        failed = [result for result in results if not result["ok"]]
        skipped = results if all(result["skipped"] for result in results) else []
        lines = list(dict.fromkeys(result["detail"] for result in failed or skipped))
        if failed:
            outcome = "failure"
        elif skipped:
            outcome = "skipped"
        else:
            outcome = ""
        cases.append(JUnitCase(test, subject, outcome, lines))
    return cases


def verify_junit(report: Document, untested: Iterable[str]) -> str:
    """Return the report of `verify`. `untested` are the hosts on which its module did not run."""
    return _suite("verify", verify_cases(report, untested))


def doctor_junit(findings: Sequence[Document], hosts: Iterable[str], notes: Iterable[Document] = ()) -> str:
    """Return a failed case for each finding, a skipped one for what was not checked, and a passed one for each other host and the swarm."""
    parts = (("found", "seen"), ("expected", "expected"), ("cause", "cause"), ("impact", "impact"), ("fix", "fix"))
    cases = [
        JUnitCase(
            finding["host"] or "swarm",
            f"{finding['id']} {finding['subject']}",
            "failure",
            [f"{title}: {finding[key]}" for title, key in parts if finding[key]],
        )
        for finding in findings
    ]
    affected = {case.group for case in cases}
    cases += [JUnitCase(name, f"{name} has no problem") for name in ("swarm", *hosts) if name not in affected]
    cases += [
        JUnitCase(note["host"] or "swarm", note["subject"], "skipped", [note["text"]]) for note in notes if note["kind"] == "not_checked"
    ]
    return _suite("doctor", cases)


def _suite(name: str, cases: Sequence[JUnitCase]) -> str:
    outcomes = [case.outcome for case in cases]
    counts = {"tests": len(cases), "failures": outcomes.count("failure"), "errors": outcomes.count("error")}
    root = ET.Element("testsuites", {key: str(count) for key, count in counts.items()})
    suite = ET.SubElement(root, "testsuite", root.attrib, name=f"meshwork.swarm.{name}", skipped=str(outcomes.count("skipped")))
    for case in cases:
        element = ET.SubElement(suite, "testcase", classname=f"{name}.{case.group}", name=case.name)
        if case.outcome:
            ET.SubElement(element, case.outcome, message=case.lines[0]).text = "\n".join(case.lines)
    ET.indent(root)
    return _NOT_IN_XML.sub("\ufffd", f'<?xml version="1.0" encoding="UTF-8"?>\n{ET.tostring(root, encoding="unicode")}\n')
