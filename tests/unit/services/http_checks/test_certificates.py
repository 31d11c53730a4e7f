# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The days that a checked certificate has left."""

import ssl
import subprocess

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import DAY, PASSED, Answer, time_left
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import parse_check
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.send import Sender
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.targets import Target
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_applications import check_certificates


def test_a_check_reads_the_dates_of_a_certificate_that_it_does_not_validate(server, tmp_path):
    command = "openssl req -x509 -newkey ed25519 -nodes -keyout key -out cert -subj /CN=shop -days 40"
    subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True, timeout=60)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "cert", tmp_path / "key")
    server.socket = context.wrap_socket(server.socket, server_side=True)
    check = parse_check({"service": "web", "port": 443, "scheme": "https"}, "check")
    (answer,) = Sender({"web": check}).send([Target(Answer("web"), "127.0.0.1", server.server_port)])
    assert answer.state == PASSED
    assert answer.lifetime == pytest.approx(40 * DAY, abs=3600)
    assert 39 * DAY < answer.valid_for <= 40 * DAY + 1


@pytest.mark.parametrize(
    ("days", "lifetime", "text", "is_reported"),
    [
        (29.5, 90, "has 29 days left", False),
        (13.5, 90, "has 13 days left", True),
        (13.5, 45, "has 13 days left", False),
        (2.5, 6, "has 2 days left", False),
        (0.5, 6, "has less than a day left", True),
        (-10.5, 90, "expired 10 days ago", True),
    ],
)
def test_doctor_reports_a_certificate_that_a_working_renewal_would_have_replaced(days, lifetime, text, is_reported):
    answer = Answer("check web:443/", state=PASSED, valid_for=days * DAY, lifetime=lifetime * DAY)
    on_other_node = Answer("check web:443/", state=PASSED, valid_for=80 * DAY, lifetime=90 * DAY)
    assert time_left(answer) == text
    findings = [case.finding.seen for case in check_certificates([answer, on_other_node, Answer("check web:80/")])]
    assert findings == [f"its certificate {text}"] * is_reported
