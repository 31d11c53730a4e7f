# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Examples of values: their canonical form, and the errors for values that are not valid."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import values
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import container_mtu, underlay_mtu
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec import container, mounts, placement, ports, references

PARSED = [
    (values.duration, "90s", 90 * 10**9),
    (values.duration, "1m30s", 90 * 10**9),
    (values.duration, "1.5s", 1500 * 10**6),
    (values.duration, "90d", 7776000 * 10**9),
    (values.duration, "0", 0),
    (values.duration, " 5S ", 5 * 10**9),
    (values.duration, "2562047h47m16s854ms775us807ns", 2**63 - 1),
    (values.size, "512M", 512 * 2**20),
    (values.size, "1.5g", 1536 * 2**20),
    (values.size, "2GiB", 2 * 2**30),
    (values.size, "1024", 1024),
    (values.size, f"{2**63 - 1}", 2**63 - 1),
    (values.cpus, 0.5, 500_000_000),
    (values.cpus, 2.0, 2_000_000_000),
    (values.cpus, "500m", 500_000_000),
    (values.cpus, ".25", 250_000_000),
    (values.cpus, "2", 2_000_000_000),
    (values.memory, "4M", 4 * 2**20),
    (values.memory, "0", 0),
    (values.limit, "-1", -1),
    (values.score, "-1000", -1000),
    (values.permissions, "0440", 0o440),
    (values.permissions, "1777", 0o1777),
    (values.permissions, 0o440, 0o440),
    (values.counts, {"gpu": "2"}, {"gpu": 2}),
    (values.capabilities, ["net_admin", "CAP_NET_ADMIN", "all"], ("ALL", "CAP_NET_ADMIN")),
    (values.hosts, {"db": ["FD00::5", "10.0.0.5"]}, (("db", "fd00::5"), ("db", "10.0.0.5"))),
    (values.hosts, {"host.docker.internal": "host-gateway"}, (("host.docker.internal", "host-gateway"),)),
    (values.read_hosts, ["10.0.0.5 db db2"], (("db", "10.0.0.5"), ("db2", "10.0.0.5"))),
    (placement.constraints, ["node.role==worker", " node.labels.Zone  !=  a b "], ("node.labels.Zone != a b", "node.role == worker")),
    (references.credential_spec, "config://account", "config://account"),
    (
        ports.parse_ports,
        [{"target_port": 80, "published_port": "8000-8001"}],
        ((80, 8000, "tcp", "ingress", ""), (80, 8001, "tcp", "ingress", "")),
    ),
    (values.text, True, "true"),
    (values.text, 1.5, "1.5"),
    (values.integer, "8080", 8080),
    (values.labels, {"a": 1, "b": None, "c": False}, {"a": "1", "b": "", "c": "false"}),
    (values.environment, {"B": 2, "A": "x=y", "C": None, "D": ""}, ("A=x=y", "B=2", "C", "D=")),
    (values.names, ["b", "a", "b"], ("b", "a")),
    (values.address, "FD00::0001", "fd00::1"),
    (values.subnet, "10.20.1.0/255.255.255.0", "10.20.1.0/24"),
    (values.subnet, "FD00:1::/64", "fd00:1::/64"),
]

INVALID = [
    (values.duration, "10", "a duration with its unit, such as 10s, 1m30s or 500ms"),
    (values.duration, "10x", "a duration with its unit, such as 10s, 1m30s or 500ms"),
    (values.duration, "-5s", "a duration with its unit, such as 10s, 1m30s or 500ms"),
    (values.size, "much", "a size such as 512M or 2G"),
    (values.size, "-1", "a size such as 512M or 2G"),
    (values.cpus, "half", "a number of processors such as 0.5 or 500m"),
    (values.cpus, -1.0, "a number of processors such as 0.5 or 500m"),
    (values.cpus, float("nan"), "a number of processors such as 0.5 or 500m"),
    (values.cpus, "0.0001", "a number of processors of at least 0.001, or 0 for no limit"),
    (values.memory, "1M", "at least 4M, or 0 for no limit"),
    (values.limit, "-2", "a whole number of 0 or more"),
    (values.score, 1001, "a whole number from -1000 to 1000"),
    (values.permissions, "rw-", "a file mode in quotes, such as '0440'"),
    (values.permissions, 44000, "a file mode in quotes, such as '0440'"),
    (values.counts, {"gpu": 0}, "a whole number of 1 or more"),
    (values.capabilities, ["net-admin"], "a capability such as NET_ADMIN"),
    (values.hosts, {"db": "nowhere"}, "an IP address"),
    (references.credential_spec, "spec.json", "config://NAME, file://NAME or registry://NAME"),
    (placement.constraints, ["node.role=worker"], "a constraint such as node.labels.zone == a, with == or !="),
    (container.TEST.parse, ["wget", "x"], "a list that begins with CMD or CMD-SHELL. To remove the test of the image, set `disable: true`"),
    (container.INTERVAL.parse, "5us", "a duration of at least 1ms, or 0 for the default of the Engine"),
    (container.PROFILE.parse, "{", "a seccomp profile as JSON"),
    (container.ULIMITS.parse, [{"name": "nofile", "soft": 5, "hard": 4}], "a soft limit of at most 4, the hard limit"),
    (container.ULIMITS.parse, [{"name": "nofile"}], "a soft limit, a hard limit or both"),
    (mounts.MOUNTS.parse, [{"target": "data"}], "an absolute path"),
    (mounts.MOUNTS.parse, [{"target": "/d", "type": "bind"}], "an absolute path on the node"),
    (mounts.MOUNTS.parse, [{"target": "/d", "type": "tmpfs", "source": "x"}], "no source for a mount of type tmpfs"),
    (mounts.MOUNTS.parse, [{"target": "/d"}, {"target": "/d"}], "each target only once"),
    (ports.parse_ports, [{"target_port": "9-8"}], "a port from 1 to 65535, or a range such as 8000-8005"),
    (values.ratio, 1.5, "a number from 0 to 1"),
    (values.integer, 1.5, "a whole number"),
    (values.integer, -1, "a whole number of 0 or more"),
    (values.integer, True, "a whole number"),
    (values.boolean, "yes", "true or false"),
    (values.words, "one", "a list of strings"),
    (values.labels, ["a"], "names with values"),
    (values.labels, {"a": []}, "a string, a number or a boolean"),
    (values.address, "10.0.0.256", "an IP address"),
    (values.subnet, "10.20.1.7/24", "a subnet without host bits, such as 10.20.1.0/24"),
    (values.subnet, "10.20.1.0/33", "a subnet such as 10.20.1.0/24"),
    (values.choice("vip", "dnsrr").parse, "VIP", "one of vip, dnsrr"),
]

SHOWN = [(0, "0s"), (90 * 10**9, "1m30s"), (1500 * 10**6, "1s500ms"), (7776000 * 10**9, "2160h")]

# underlay, container plain, container encrypted (moby overlay/encryption.go maxMTU)
MTUS = [(1280, 1230, 1204), (1400, 1350, 1324), (1450, 1400, 1372), (1460, 1410, 1384), (1500, 1450, 1424), (9000, 8950, 8924)]


@pytest.mark.parametrize(("parse", "value", "parsed"), PARSED)
def test_a_value_is_parsed_to_its_canonical_form(parse: Any, value: Any, parsed: Any) -> None:
    assert parse(value) == parsed


@pytest.mark.parametrize(("parse", "value", "expected"), INVALID)
def test_an_invalid_value_is_an_error_with_valid_values(parse: Any, value: Any, expected: str) -> None:
    with pytest.raises(ValueError) as raised:
        parse(value)
    assert str(raised.value) == expected


@pytest.mark.parametrize(("nanoseconds", "shown"), SHOWN)
def test_durations_are_shown_in_a_short_form(nanoseconds: int, shown: str) -> None:
    assert values.show_duration(nanoseconds) == shown


@pytest.mark.parametrize(("underlay", "plain", "encrypted"), MTUS)
def test_the_mtu_of_containers_depends_on_the_underlay(underlay: int, plain: int, encrypted: int) -> None:
    assert (container_mtu(underlay, False), container_mtu(underlay, True)) == (plain, encrypted)
    assert container_mtu(underlay_mtu(plain, False), False) == plain
    assert container_mtu(underlay_mtu(encrypted, True), True) == encrypted


@pytest.mark.parametrize(
    ("written", "nanoseconds"), [(".5s", 5 * 10**8), ("1.s", 10**9), ("+1s", 10**9), ("1\u00b5s", 1000), ("1\u03bcs", 1000)]
)
def test_durations_that_go_accepts(written: str, nanoseconds: int) -> None:
    assert values.duration(written) == nanoseconds


def test_sizes_that_the_docker_cli_accepts() -> None:
    assert (values.size(".5g"), values.size("1p")) == (2**29, 2**50)


@pytest.mark.parametrize("digits", [30, 1_000_000])
def test_amounts_that_the_engine_cannot_keep_are_refused(digits: int) -> None:
    for parse, unit in ((values.duration, "s"), (values.duration, ""), (values.size, "k"), (values.cpus, "")):
        with pytest.raises(ValueError, match=r"^a "):
            parse("9" * digits + unit)
