# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files with kernel parameters, and which of them takes effect. The examples are from sysctl.d(5)."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.sysctl import (
    Setting,
    at_least,
    canonical,
    dotted,
    effective,
    file_text,
    in_boot_order,
    read_settings,
    same,
)
from hypothesis import given
from hypothesis import strategies as st

NAMES = st.lists(st.from_regex(r"[a-z_0-9][a-z_0-9-]{0,7}", fullmatch=True), min_size=2, max_size=5)


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("net.ipv4.ip_forward", "net/ipv4/ip_forward"),
        ("net/ipv4/ip_forward", "net/ipv4/ip_forward"),
        ("net.ipv4.conf.enp3s0/200.forwarding", "net/ipv4/conf/enp3s0.200/forwarding"),
        ("net/ipv4/conf/enp3s0.200/forwarding", "net/ipv4/conf/enp3s0.200/forwarding"),
        ("net.ipv4.conf.*.rp_filter", "net/ipv4/conf/*/rp_filter"),
    ],
)
def test_names_with_dots_and_with_slashes_have_the_same_key(name: str, key: str) -> None:
    assert canonical(name) == key
    assert canonical(dotted(key)) == key


@pytest.mark.parametrize("name", ["", "kernel", "net ipv4.x", "../etc/passwd", "net/../../etc/passwd", "a..b", "a.b;c=d", "/net/ipv4"])
def test_invalid_names(name: str) -> None:
    with pytest.raises(ValueError, match=r"a kernel parameter such as net\.ipv4\.ip_forward"):
        canonical(name)


@given(NAMES)
def test_shown_key_can_be_parsed_again(parts: list[str]) -> None:
    assert canonical(dotted("/".join(parts))) == "/".join(parts)


TEXT = """# a comment
; another
net.ipv4.ip_forward=1
 net/core/rmem_max =  4096   87380
-net.nonesuch.key = 2
-net.ipv4.conf.lo.rp_filter
net.ipv4.conf.*.rp_filter = 2
without a value
"""


def test_file_is_read_as_by_systemd() -> None:
    assert read_settings("/x", TEXT) == (
        Setting("/x", "net/ipv4/ip_forward", "1"),
        Setting("/x", "net/core/rmem_max", "4096 87380"),
        Setting("/x", "net/nonesuch/key", "2"),
        Setting("/x", "net/ipv4/conf/lo/rp_filter", None),
        Setting("/x", "net/ipv4/conf/*/rp_filter", "2"),
    )


def test_files_are_sorted_by_name_and_etc_replaces_usr() -> None:
    paths = ["/usr/lib/sysctl.d/50-a.conf", "/etc/sysctl.d/99-z.conf", "/run/sysctl.d/60-b.conf", "/etc/sysctl.d/50-a.conf"]
    assert in_boot_order(paths) == ("/etc/sysctl.d/50-a.conf", "/run/sysctl.d/60-b.conf", "/etc/sysctl.d/99-z.conf")


KEY = "net/ipv4/conf/eth0/rp_filter"


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("net.ipv4.ip_forward = 1", None),
        ("net.ipv4.conf.eth0.rp_filter = 1\nnet.ipv4.conf.eth0.rp_filter = 2", "2"),
        ("net.ipv4.conf.*.rp_filter = 1", "1"),
        ("net.ipv4.conf.eth0.rp_filter = 1\nnet.ipv4.conf.*.rp_filter = 2", "1"),
        ("net.ipv4.conf.*.rp_filter = 2\n-net.ipv4.conf.eth*.rp_filter", None),
        ("-net.ipv4.conf.eth0.rp_filter\nnet.ipv4.conf.*.rp_filter = 2", None),
        ("net.ipv4.* = 2", None),
    ],
)
def test_effective_line(text: str, value: str | None) -> None:
    found = effective(KEY, read_settings("/x", text))
    assert (found.value if found else None) == value


def test_comparison_with_values_of_the_kernel() -> None:
    assert same("4096 87380", "4096\t87380")
    assert not same("1", "2")
    assert at_least("1024", "2048") and at_least("1024", "1024")
    assert not at_least("1024", "512") and not at_least("1024", "much")


@given(st.dictionaries(NAMES.map("/".join), st.tuples(st.integers().map(str), st.sampled_from(["why", "because"])), max_size=5))
def test_written_file_can_be_read_again(values: dict[str, tuple[str, str]]) -> None:
    found = read_settings("/x", file_text("# note\n", values))
    assert {each.key: each.value for each in found} == {key: value for key, (value, _why) in values.items()}
