# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user's own rules in DOCKER-USER, for the role firewall and for doctor."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.published_ports import user_rules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import after_firewall
from fakes.site import report, run_of

DROP = "-A DOCKER-USER -d 172.16.0.0/12 -m conntrack --ctstate NEW -j DROP"
PRIVATE = "-A DOCKER-USER -m conntrack --ctstate RELATED,ESTABLISHED -j RETURN\n-A DOCKER-USER -s 10.0.0.0/8 -j RETURN\n"
UFW = "-A DOCKER-USER -d 172.16.0.0/12 -p tcp -m tcp --tcp-flags FIN,SYN,RST,ACK SYN -j ufw-deny\n-A ufw-deny -j DROP"
PORTS = ["8000/tcp", "9000/tcp"]
ROUTES = [{"subnet": "0.0.0.0/0", "interface": "eth0"}, {"subnet": "192.168.7.0/24", "interface": "eth1"}]
ADDRESSES = {"routes": ROUTES, "addresses": [], "_interfaces": {"eth0": ["10.0.0.1"], "eth1": ["192.168.7.1"]}}


def saved(rules):
    forwarding = "".join(
        f"-A DOCKER-INGRESS -p tcp -m tcp --dport {port} -j DNAT --to-destination 172.18.0.2:{port}\n" for port in (8000, 9000)
    )
    nat = f"*nat\n:PREROUTING ACCEPT [0:0]\n-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER-INGRESS\n{forwarding}COMMIT\n"
    return f"{nat}*filter\n:FORWARD DROP [0:0]\n-A INPUT -j DROP\n-A FORWARD -j DOCKER-USER\n{rules}\nCOMMIT\n"


def notes(rules, source="198.51.100.0/24"):
    variables = {
        "live_manager_info": {**report(1, "manager"), "addresses": ADDRESSES},
        "swarm_published": [{"port": 8000, "sources": [source]}],
    }
    result = {"open_ports": ["9000/tcp"], "docker_rules": [*PORTS, "encryption"], "_user_rules": user_rules(saved(rules))}
    return after_firewall(run_of({"m1": variables}), result)["notes"]


def test_the_role_names_the_rule_in_place_of_any_client():
    assert notes(PRIVATE + DROP) == [
        f"In DOCKER-USER, your own rule `{DROP}` drops the IPv4 packets of 198.51.100.0/24, which swarm_published allows for 8000/tcp.",
        f"In DOCKER-USER, your own rule `{DROP}` drops the IPv4 packets of outside clients of 9000/tcp.",
    ]


@pytest.mark.parametrize(
    ("rules", "source"),
    [(PRIVATE + DROP, "10.5.0.0/16"), (PRIVATE + UFW, "10.5.0.0/16"), ("-A DOCKER-USER -i eth0 -j DROP", "192.168.7.0/24")],
    ids=["private clients", "the recipe for ufw", "another interface"],
)
def test_a_source_that_passes_is_not_named(rules, source):
    (note,) = notes(rules, source)
    assert note.endswith("outside clients of 9000/tcp.")


@pytest.mark.parametrize(
    "rules",
    [
        f"{PRIVATE}-A DOCKER-USER -s 172.16.0.0/12 -j RETURN\n{DROP}",
        "-A DOCKER-USER ! -s 203.0.113.5/32 -i eth0 -j DROP",
        "-A DOCKER-USER -i eth0 -m iprange ! --src-range 203.0.113.1-203.0.113.3 -j DROP",
        "-A DOCKER-USER -i eth0 -p tcp -m multiport --dports 8000,9000 -j REJECT --reject-with tcp-reset",
        "-A DOCKER-USER -i eth+ -m state --state NEW -j DROP",
        '-A DOCKER-USER -o docker_gwbridge -m comment --comment "no clients" -j DROP',
        "-A DOCKER-USER -g own\n-A own -p tcp -m tcp --dport 443 -j RETURN\n-A own -j LOG\n-A own -j DROP",
        f":ufw-user-forward - [0:0]\n-A DOCKER-USER -j ufw-user-forward\n{UFW}",
    ],
    ids=["private subnets", "one client", "a range", "ports", "any card", "the bridge", "a chain", "an empty chain"],
)
def test_no_port_is_called_open_behind_a_common_rule(rules):
    listed, other = notes(rules)
    assert listed.endswith("drops the IPv4 packets of 198.51.100.0/24, which swarm_published allows for 8000/tcp.")
    assert other.endswith("outside clients of 9000/tcp.")


@pytest.mark.parametrize(
    "rules",
    [
        "-A DOCKER-USER -m set ! --match-set office src -j DROP",
        "-A DOCKER-USER -m set --match-set office src -j RETURN\n-A DOCKER-USER -j DROP",
    ],
)
def test_a_set_of_allowed_clients_closes_a_port_but_can_have_the_listed_source(rules):
    (note,) = notes(rules)
    assert note.endswith("outside clients of 9000/tcp.")


@pytest.mark.parametrize(
    "rules",
    [
        "-A DOCKER-USER -j RETURN",
        "-A DOCKER-USER -p tcp -m conntrack --ctorigdstport 25 -j DROP",
        "-A DOCKER-USER -m iprange --src-range 203.0.113.1-203.0.113.3 -j DROP",
        "-A DOCKER-USER -m set --match-set banned src -j DROP",
        "-A DOCKER-USER -g own\n-A DOCKER-USER -j DROP\n-A own -j LOG",
    ],
)
def test_other_rules_leave_the_port_open(rules):
    assert notes(rules) == ["Any client can reach 9000/tcp. To limit the clients, set swarm_published."]
