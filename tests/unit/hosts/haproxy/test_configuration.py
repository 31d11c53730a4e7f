# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HAProxy configuration of the role edge."""

from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.follow import other_addresses
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.role import plan_host, refusal
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.swarm import Swarm
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import learn
from fakes.edge import with_defaults

ROLE = Path(__file__).resolve().parents[4] / "roles" / "edge"
NODE = {"id": "n1", "hostname": "node1", "address": "fd00::1", "state": "ready", "availability": "active"}


def service(name: str, **labels: str) -> dict[str, Any]:
    ports = [{"protocol": "tcp", "target_port": 80, "published_port": 8000, "mode": "ingress"}]
    return {"name": name, "ports": ports, "labels": {f"io.meshwork.edge.{key}": value for key, value in labels.items()}}


def planned(*services: dict[str, Any], host: Any = None, own: Any = None, **variables: Any) -> dict[str, Any]:
    """The plan with the variables that the role passes."""
    known = with_defaults(**{name.removeprefix("edge_"): value for name, value in variables.items()})
    passed = {
        name: known[text.split()[1].removeprefix("edge_")]
        for name, text in yaml.safe_load((ROLE / "vars" / "main.yml").read_text())["__edge_variables"].items()
    }
    return plan_host(passed, {"nodes": [NODE], "services": services, "tasks": []}, own or {}, host or {})


def configuration(*services: dict[str, Any], **variables: Any) -> list[str]:
    """The lines of the configuration."""
    return [line.strip() for line in planned(*services, **variables)["configuration"].splitlines()]


@pytest.mark.parametrize(
    ("variables", "redirects"),
    [({}, False), ({"edge_certificates": "/x.pem"}, True), ({"edge_certificates": "/x.pem", "edge_redirect_to_https": False}, False)],
)
def test_with_certificates_http_is_redirected(variables: dict[str, Any], redirects: bool) -> None:
    assert any("redirect scheme https" in line for line in configuration(**variables)) == redirects


def test_forwarded_headers_of_clients_are_removed() -> None:
    lines = configuration()
    assert "http-request del-header X-Forwarded-For" in lines
    assert "http-request del-header X-Forwarded-Proto" in lines


def test_forwarded_headers_of_trusted_proxies_are_kept() -> None:
    """A trusted proxy can terminate HTTPS itself. A redirect of its requests would never end."""
    lines = configuration(edge_trusted_proxies=["192.0.2.0/24", "2001:db8::/32"], edge_redirect_to_https=True)
    for header in ("X-Forwarded-For", "X-Forwarded-Proto"):
        assert f"http-request del-header {header} unless trusted_proxy" in lines
    assert "acl trusted_proxy src 192.0.2.0/24 2001:db8::/32" in lines
    own = [
        "http-request set-header X-Forwarded-Proto https if { ssl_fc }",
        "http-request set-header X-Forwarded-Proto http unless { req.hdr(X-Forwarded-Proto) -m found }",
        "http-request redirect scheme https code 308 unless { req.hdr(X-Forwarded-Proto) -m str https }",
    ]
    assert [line for line in lines if line in own] == own


@pytest.mark.parametrize(
    ("variables", "added"), [({}, ""), ({"edge_https_port": 8443}, ""), ({"edge_https_port": 8443, "edge_certificates": "/x.pem"}, ":8443")]
)
def test_redirect_leads_to_the_https_port(variables: dict[str, Any], added: str) -> None:
    """Without certificates, another proxy terminates HTTPS on the default port. The port in the Host header is that of HTTP."""
    lines = configuration(edge_redirect_to_https=True, **variables)
    other = "unless { req.hdr(X-Forwarded-Proto) -m str https }"
    expected = [
        f"http-request replace-header Host ^(.*):[0-9]+$ \\1 {other}",
        f"http-request replace-header Host ^(.*)$ \\1{added} {other}",
        f"http-request redirect scheme https code 308 {other}",
    ]
    assert [line for line in lines if line.endswith(other)] == [expected[0], *expected[1 if added else 2 :]]


def test_routes_become_rules_and_backends() -> None:
    shop = service("shop", host="shop.test", path="/cart", check="/ok", proxy_protocol="v2")
    lines = configuration(shop, service("rest", host="*.test", check="/ok"), service("db", mode="tcp", listen="7000"))
    assert [line for line in lines if line.startswith("use_backend")] == [
        "use_backend service:shop if { req.hdr(host),field(1,:),lower -m str shop.test } { path,concat(/) -m beg /cart/ }",
        "use_backend service:rest if { req.hdr(host),field(1,:),lower -m end .test }",
    ]
    assert lines[lines.index("backend service:shop") :][2:5] == [
        "option httpchk GET /ok",
        "http-check send hdr Host shop.test",
        "server node1 [fd00::1]:8000 send-proxy-v2 check-send-proxy",
    ]
    assert sum("http-check" in line for line in lines) == 1
    assert lines[lines.index("frontend edge:7000") :][3:6] == ["bind 0.0.0.0:7000", "bind [::]:7000 v6only", "default_backend service:db"]


def test_ports_of_haproxy_and_of_other_programs() -> None:
    """The firewall opens the ports of HAProxy. If another program uses one of them, the role changes nothing."""
    variables = {"edge_statistics": "127.0.0.1:8404", "edge_bind_addresses": ["192.0.2.1"], "edge_certificates": "/etc/pem"}
    assert planned(service("db", mode="tcp", listen="7000"), **variables)["ports"] == [80, 443, 7000]
    assert planned(edge_open_firewall="false")["ports"] == planned(edge_http_port="0")["ports"] == []
    sockets = [
        f'LISTEN 0 128 {address} 0.0.0.0:* users:(("{program}",pid=1,fd=3)) cgroup:/system.slice/{program}.service'
        for address, program in (("127.0.0.1:8404", "metrics"), ("10.0.0.1:80", "other"))
    ]
    assert planned(host={"sockets": "\n".join(sockets)}, **variables)["problems"] == [
        "edge_statistics: port 8404 is already in use by metrics on this host. Stop metrics, or set another port."
    ]


def test_a_node_is_known_by_its_id_in_any_group() -> None:
    assert planned(service("web"), edge_http_port=8000)["problems"] == []
    (problem,) = planned(service("web"), edge_http_port=8000, own={"membership": {"node_id": "n1"}})["problems"]
    assert problem.startswith("edge_http_port: port 8000 is already published by service web on this node.")


def test_certificates_of_certbot_are_linked_under_the_names_of_haproxy() -> None:
    found = {"digest": "abc", "linked": [{"name": "shop.test", "chain": "/live/fullchain.pem", "key": "/live/privkey.pem"}]}
    plan = planned(host={"certificates": found}, edge_certificates="/live")
    link, listing = "/etc/meshwork-swarm-edge/shop.test.pem", "/etc/meshwork-swarm-edge/certificates.txt"
    assert plan["links"] == {link: "/live/fullchain.pem", f"{link}.key": "/live/privkey.pem"}
    assert plan["files"] == {listing: f"{link}\n"}
    assert f"# digest of /live: abc\n    bind 0.0.0.0:443 ssl crt-list {listing} alpn" in plan["configuration"]


def test_the_reason_of_haproxy_is_shown() -> None:
    errors = (
        "[NOTICE]   (7) : haproxy version is 3.0.11\n"
        "[ALERT]    (7) : config : parsing [/root/.ansible/tmp/x/.source.cfg:40] : unknown keyword 'bnid' in 'listen' section\n"
        "[ALERT]    (7) : config : Error(s) found in configuration file : /root/.ansible/tmp/x/.source.cfg\n"
        "[ALERT]    (7) : config : Fatal errors found in configuration.\n"
    )
    lines = refusal({"msg": "failed to validate", "exit_status": 1, "stdout": "", "stderr": errors}).splitlines()
    assert lines[1:] == ["parsing line 40 : unknown keyword 'bnid' in 'listen' section"]
    assert refusal({"msg": "No space left on device"}) == "No space left on device"


def test_a_domain_from_the_vault_is_only_in_the_configuration() -> None:
    shop = service("shop", host="Zebra.example.org")
    assert not planned(shop)["has_secret"]
    learn(["Zebra.example.org"])
    plan = planned(shop)
    assert plan["has_secret"] and "zebra.example.org" in plan["configuration"]
    assert plan["routes"] == ["  (hidden) -> service shop, port 8000 on node1"]


TEXTS = ("certificates", "statistics", "connect_timeout", "client_timeout", "server_timeout", "drain_timeout", "check_interval")


def with_text(text: str) -> list[dict[str, Any]]:
    """Each variable that becomes a part of a line."""
    lists = [{"edge_trusted_proxies": [text]}, {"edge_trusted_proxies": text}, {"edge_bind_addresses": [text]}]
    return [*({f"edge_{name}": text} for name in TEXTS), *lists, {"edge_addresses": {"node1": text}}]


@pytest.mark.parametrize("variables", [*with_text("5s\n    user root"), *with_text("5s\ruser root")], ids=str)
def test_a_line_break_is_refused(variables: dict[str, Any]) -> None:
    found = planned(service("web", host="a.example"), **variables)
    assert [problem.partition(":")[0] for problem in found["problems"]] == [*variables]
    assert "configuration" not in found


def test_a_line_break_at_the_end_is_dropped() -> None:
    web = service("web", host="a.example")
    for folded, plain in zip(with_text("10.0.0.1\n"), with_text("10.0.0.1"), strict=True):
        assert configuration(web, **folded) == configuration(web, **plain)


def test_a_deploy_keeps_the_address_that_the_edge_has() -> None:
    configured = SimpleNamespace(swarm="c1", addresses={"node1": "10.0.0.1"})
    assert other_addresses(configured, Swarm([NODE], [], []), {"node1": "10.0.0.2\nuser root"}) == configured.addresses
