# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of kernel features, on this machine: they need root, and run in their own network namespace."""

import os
import subprocess
from collections.abc import Iterable

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings import read
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.apply import HostWork
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.model import FEATURES, IPVS, Feature, FeatureError
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.read_features import check_features, combine


def features(*tests: tuple[str, ...]) -> Iterable[Feature]:
    return (Feature("example", "an example", "CONFIG_EXAMPLE", "nothing works", tests),)


def links() -> str:
    return subprocess.run(["ip", "-o", "link"], capture_output=True, text=True, check=True, timeout=10).stdout


def error_of(host: Host, *tests: tuple[str, ...]) -> FeatureError | None:
    try:
        return check_features(host, features(*tests))["example"]
    except SwarmError as error:
        pytest.skip(str(error))


pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="only root can create network namespaces")


def test_tests_do_not_change_the_host() -> None:
    before = links()
    # The loopback interface of a new namespace is down, so it can be renamed. The one of the host is up.
    assert error_of(Host(), ("ip link set lo down", "ip link set lo name gone0", "ip link show gone0")) is None
    assert links() == before


def test_errors_have_the_output_of_the_command() -> None:
    assert error_of(Host(), ("ip link show nonesuch0",)) == FeatureError('`ip link show nonesuch0`: Device "nonesuch0" does not exist.')
    assert error_of(Host(), ("meshwork-none x",)) == FeatureError("meshwork-none is not installed", "meshwork-none")


def test_one_successful_list_of_commands_is_enough() -> None:
    assert error_of(Host(), ("false",), ("true",)) is None
    assert error_of(Host(), ("true", "false")) == FeatureError("`false`: status 1")


def test_no_command_runs_without_features() -> None:
    host = Host()
    assert check_features(host, ()) == {}
    assert host.runs == 0


def test_features_that_the_host_supports_need_one_program() -> None:
    host = Host()
    tests = {"a": "ip link set lo name a0", "b": "ip link set a0 name b0"}
    supported = [Feature(name, "an example", "CONFIG_EXAMPLE", "", ((test,),)) for name, test in tests.items()]
    try:
        assert check_features(host, supported) == {"a": None, "b": None}
    except SwarmError as error:
        pytest.skip(str(error))
    assert host.runs == 1


def test_the_tests_of_docker_are_combined_into_two_programs() -> None:
    commands = [words for feature in FEATURES for words in feature.tests[0] if words != IPVS]
    links, rules = combine(commands)
    assert (links.argv, links.stdin.splitlines()[0]) == (("ip", "-batch", "-"), "link add type veth")
    assert rules.argv[0] == "iptables-restore"
    tables = dict(part.split("\n", 1) for part in rules.stdin.split("*")[1:])
    assert {table: text.count("-A ") for table, text in tables.items()} == {"mangle": 1, "nat": 3, "filter": 3}
    assert '-m bpf --bytecode "1,6 0 0 1" -j ACCEPT' in tables["filter"]
    assert all(text.endswith("COMMIT\n") for text in tables.values())
    assert combine([*commands, "nft list tables"]) == ()


def test_only_unsupported_features_are_tested_again_after_the_changes(monkeypatch: pytest.MonkeyPatch) -> None:
    tested: list[list[str]] = []

    def check(_host: Host, features: Iterable[Feature]) -> dict[str, FeatureError | None]:
        found = {each.name: FeatureError("Protocol not available") if each.name == "ipvs" else None for each in features}
        tested.append(list(found))
        return found

    monkeypatch.setattr(read, "check_features", check)
    work = HostWork({"state": "present", "encrypted": False}, Host())
    assert work.read().features == work.read().features
    assert len(tested[0]) > 5
    assert tested[1] == ["ipvs"]
