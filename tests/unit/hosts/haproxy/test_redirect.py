# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which names the edge redirects to HTTPS, and conditions with many values."""

from datetime import UTC, datetime

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.read import read_certificates
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.role import plan_host
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from fakes.edge import swarm, with_defaults, written


def plan(folder, names, **variables):
    """The edge of api.test and wiki.test, with one certificate for these names."""
    key = ec.generate_private_key(ec.SECP256R1())
    subject, now = x509.Name.from_rfc4514_string("CN=edge"), datetime.now(UTC)
    builder = x509.CertificateBuilder(subject, subject, key.public_key(), 1, now, now)
    if names:
        builder = builder.add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        builder = builder.add_extension(x509.SubjectAlternativeName(list(map(x509.DNSName, names))), critical=False)
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    (folder / "edge.pem").write_bytes(private + builder.sign(key, hashes.SHA256()).public_bytes(Encoding.PEM))
    found = read_certificates(str(folder))
    assert "PRIVATE" not in str(found)
    state = swarm()
    listed = {"membership": {"cluster_id": "swarm1"}, "nodes": state.nodes, "services": state.services, "tasks": state.tasks}
    return plan_host(with_defaults(certificates=str(folder), **variables), listed, {}, {"certificates": found})


def test_a_name_without_a_certificate_is_not_redirected(tmp_path):
    found = plan(tmp_path, ["api.test", "*.wiki.test"], https_port=8443)
    lines = [line.strip() for line in found["configuration"].splitlines()]
    assert "acl no_certificate req.hdr(host),field(1,:),lower -m str wiki.test" in lines
    assert [line.endswith("|| no_certificate") for line in lines if "redirect scheme" in line or "header Host" in line] == [True] * 3
    assert found["routes"][-1] == "  wiki.test is not redirected to HTTPS, because no certificate has this name"


@pytest.mark.parametrize(
    ("names", "variables"),
    [
        (["api.test", "Wiki.test"], {}),
        (["*.test"], {}),
        ([], {}),
        (["api.test"], {"trusted_proxies": ["192.0.2.1"]}),
        (["api.test"], {"redirect_to_https": True}),
        (["api.test"], {"redirect_to_https": "true"}),
    ],
    ids=["both", "wildcard", "placeholder", "behind a proxy", "asked for", "asked for with -e"],
)
def test_all_other_names_are_redirected(tmp_path, names, variables):
    text = plan(tmp_path, names, **variables)["configuration"]
    assert "redirect scheme https" in text and "no_certificate" not in text


def test_many_trusted_proxies_fit_into_the_lines_of_haproxy():
    proxies = [f"10.0.{number}.0/24" for number in range(130)]
    lines = [line.split() for line in written(swarm(), trusted_proxies=proxies).splitlines()]
    assert max(map(len, lines)) <= 64
    assert [word for words in lines if words[:2] == ["acl", "trusted_proxy"] for word in words[3:]] == proxies
