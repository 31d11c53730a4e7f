# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of a check, and its request against real servers."""

import ssl
import subprocess

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.results import ANSWERED, NO_ANSWER
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_tcp import ask_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import FAILED, PASSED
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import (
    LABEL,
    collect_checks,
    label_problem,
    parse_check,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.send_http import send_check
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import parse_variable

WEB = {"service": "web", "port": 80}


def send(port, **options):
    return send_check(parse_check({**WEB, **options}, "check"), "127.0.0.1", port)


def test_the_handshake_of_dockerd_is_no_answer(server, dockerd_port):
    (of_server,) = ask_ports([("127.0.0.1", server.server_port)], 30)
    assert of_server.outcome == ANSWERED
    (of_dockerd,) = ask_ports([("127.0.0.1", dockerd_port)], 1)
    assert of_dockerd.outcome == NO_ANSWER
    assert send(dockerd_port, timeout=0.1) == (FAILED, "no response within 0.1 s")


@pytest.mark.parametrize(
    ("status", "options", "problem"),
    [
        (200, {"contains": "ok"}, ""),
        (204, {}, ""),
        (401, {"status": [200, 401]}, ""),
        (500, {"contains": "ok"}, "status 500, expected 2xx"),
        (302, {}, "status 302, expected 2xx"),
        (200, {"status": 401}, "status 200, expected 401"),
        (200, {"contains": "ready"}, "the response lacks the text of `contains`"),
        (200, {"path": "/garbage"}, "the response is not valid HTTP"),
        (200, {"path": "/endless"}, ""),
        (200, {"path": "/endless", "contains": "ready", "timeout": 0.2}, "no response within 0.2 s"),
    ],
)
def test_the_verdict_quotes_nothing_of_the_response(server, status, options, problem):
    server.status = lambda: status
    assert send(server.server_port, **options) == (FAILED if problem else PASSED, problem)


def test_path_and_headers_arrive(server):
    send(server.server_port, path="/a b/ü?x=%20", headers={"host": "shop.example.org", "X-Key": 7})
    ((path, headers),) = server.requests
    assert (path, headers["Host"], headers["X-Key"]) == ("/a%20b/%C3%BC?x=%20", "shop.example.org", "7")


def test_https_verifies_the_name_in_the_header_host(server, tmp_path, monkeypatch):
    command = "openssl req -x509 -newkey ed25519 -nodes -keyout key -out cert -subj /CN=shop -addext subjectAltName=DNS:shop"
    subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True, timeout=60)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "cert", tmp_path / "key")
    server.socket = context.wrap_socket(server.socket, server_side=True)
    verified = {"scheme": "https", "validate_certs": True}
    assert send(server.server_port, scheme="https") == (PASSED, "")
    assert "the certificate is not valid" in send(server.server_port, headers={"Host": "shop"}, **verified)[1]
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "cert"))
    assert send(server.server_port, headers={"Host": "shop"}, **verified) == (PASSED, "")
    assert send(server.server_port, headers={"Host": "other"}, **verified) == (FAILED, "the certificate is not valid: Hostname mismatch")


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ({"port": 80}, "set either url, or service and port"),
        ({"url": "http://a", "service": "web", "stack": "shop"}, "set either stack or service"),
        ({"stack": "shop", "port": 80}, "stack: this option is for a url"),
        ({"service": "web"}, ".port: set the port"),
        ({**WEB, "path": "health"}, ".path: must begin with a slash"),
        ({**WEB, "timeout": 0}, ".timeout: must be above 0"),
        ({**WEB, "status": 20}, ".status: must have status codes"),
        ({**WEB, "contain": "ok"}, "Did you mean contains?"),
        ({**WEB, "headers": {"A": "hunter2\nB: c"}}, "A must be one line"),
        ({**WEB, "headers": {"A:hunter2": None}}, "Write `Name: value`"),
        ({"url": "ftp://a/?hunter2"}, ".url: must be a URL"),
        ({"url": "http://a:hunter2/"}, ".url: must be a URL"),
        ({"url": "http://me:hunter2@a/"}, "Set the header Authorization"),
        ({"url": "http://a/", "path": "/b"}, "Put it into the url"),
    ],
)
def test_a_mistake_in_the_inventory_gets_one_message(entry, message):
    (problem,) = parse_variable("swarm_checks", [WEB, entry], lambda value: value).problems
    assert "swarm_checks[1]" in problem and message in problem and "hunter2" not in problem


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("8080/health", "must be JSON"),
        ('{"port": "80"}', ".port: must be a whole number"),
        ('{"port": 80, "pth": "/"}', "unknown option pth"),
        ('{"url": "http://a/"}', "a label checks its own service"),
    ],
)
def test_a_wrong_label_is_refused_in_a_deploy_and_a_warning_elsewhere(text, message):
    assert message in label_problem({LABEL: text})
    checks = collect_checks([], {"web": text})
    assert not checks.by_name and message in checks.warnings[0]


def test_names_are_unique_and_have_no_query():
    checks = collect_checks([WEB, {"url": "https://a.example.org?token=1"}], {"web": '[{"port": 80, "path": "/?a"}]'})
    assert list(checks.by_name) == ["check web:80/", "check https://a.example.org/", "check web:80/ #2"]
    assert [check.validate_certs for check in checks.by_name.values()] == [False, True, False]
