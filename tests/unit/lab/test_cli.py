# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command line of the lab, without a running lab."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.tests.lab.meshlab import access, cli, node, state
from ansible_collections.meshwork.swarm.tests.lab.meshlab.requirements import RUN_PROGRAMS, missing_packages


def test_options_have_no_default_in_the_parser() -> None:
    args = cli.parser().parse_args(["up"])
    assert (args.name, args.nodes, args.suites, args.bare, args.nics, args.mtu) == ("main", None, None, None, None, None)


def test_exec_keeps_the_arguments_of_the_command() -> None:
    args = cli.parser().parse_args(["--name", "t", "exec", "node1", "--", "ip", "-d", "link", "--json"])
    assert (args.name, args.node, args.argv) == ("t", "node1", ["ip", "-d", "link", "--json"])


def test_loss_has_several_nodes_and_then_the_percentage() -> None:
    args = cli.parser().parse_args(["fault", "loss", "node1", "node2", "12.5"])
    assert (args.nodes, args.percent) == (["node1", "node2"], 12.5)


@pytest.mark.parametrize(
    "argv", [[], ["up", "--suite", "sid"], ["up", "--nics", "9"], ["fault", "drop", "node1"], ["fault", "drop", "node1", "--proto", "gre"]]
)
def test_wrong_usage(argv: list[str]) -> None:
    with pytest.raises(SystemExit) as refusal:
        cli.parser().parse_args(argv)
    assert refusal.value.code == 2


def test_errors_are_printed_to_stderr(monkeypatch: pytest.MonkeyPatch, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    monkeypatch.setattr(state, "STATE_ROOT", tmp_path)
    monkeypatch.setattr("os.geteuid", lambda: 0)
    assert cli.main(["exec", "node1", "--", "true"]) == 1
    assert capsys.readouterr() == ("", "lab: Lab 'main' is not running. Start it with `lab --name main up`.\n")
    assert cli.main(["status"]) == 3


def test_commands_need_root(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    monkeypatch.setattr("os.geteuid", lambda: 1000)
    assert cli.main(["up"]) == 1
    assert "Run it as root" in capsys.readouterr().err


def test_missing_programs_are_reported_as_packages() -> None:
    installed = dict.fromkeys(RUN_PROGRAMS, "/usr/bin/true")
    assert missing_packages(RUN_PROGRAMS, installed.get) == []
    without_ssh = {program: path for program, path in installed.items() if not program.startswith("ssh")}
    assert missing_packages(RUN_PROGRAMS, without_ssh.get) == ["openssh-client"]


def a_lab() -> state.Lab:
    nodes = {"node1": state.Node(), "node2": state.Node()}
    return state.Lab("main", state.Options(nics=2, mtu=1400), "/cache/kernel-debian-6.12", {"trixie": "/cache/13/disk.img"}, nodes)


def test_only_a_single_word_is_a_shell_command() -> None:
    lab = a_lab()
    assert access.command(lab, "node1", ["echo", "a b", "$HOME"])[-2:] == ["node1", "echo 'a b' '$HOME'"]
    assert access.command(lab, "node1", ["echo $HOME | wc"])[-2:] == ["node1", "echo $HOME | wc"]
    assert access.command(lab, "node1", [])[-1] == "node1"


def test_ssh_uses_the_namespace_of_the_lab_and_a_shared_connection() -> None:
    text = access.config_text(a_lab(), Path("/cache/ssh/id"), "/usr/bin/python3")
    assert "Host node1 node2 10.97.0.11 10.97.0.12\n" in text
    assert "ProxyCommand nsenter --net=/run/netns/meshlab-main /usr/bin/python3 -IS " in text
    assert f"ControlPath {state.folder('main')}/ssh/%r@%h\n" in text
    assert access.ansible_args(a_lab()).endswith(f"ControlPath={state.folder('main')}/ssh/%r@%h")


def test_kernel_arguments_have_the_network_cards_and_addresses() -> None:
    words = node.kernel_words(a_lab(), "node2")
    assert "vec1:transport=tap,ifname=node2-1,depth=128,gro=1,mac=02:97:00:01:00:02,mtu=1400" in node.device_words(a_lab(), "node2")
    assert "meshlab.nic1=10.97.1.12/24,fd97:0:0:1::c/64" in words
    assert "meshlab.hosts=node1:10.97.0.11,node2:10.97.0.12" in words
    assert "meshlab.mtu=1400" in words


def test_nodes_use_several_releases_in_turn() -> None:
    args = cli.parser().parse_args(["up", "--suite", "trixie,bookworm,unstable"])
    options = state.Options(suites=args.suites)
    assert [options.suite_of(f"node{number}") for number in (1, 2, 3, 4)] == ["trixie", "bookworm", "unstable", "trixie"]
