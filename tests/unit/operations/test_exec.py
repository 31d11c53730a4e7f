# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook exec. A script stands in for the docker CLI, and runs the command on this machine."""

import os
import shlex
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._services.commands.apply import OUTPUT_LIMIT, find_or_run, pack
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.exec import choose, command_words, printable, shell_line

REPORTS = {
    "lost": {"error": "No route to host"},
    "node1": {"become": False, "tasks": [{"service": "shop_db", "container": "aaa", "is_ready": False}]},
    "node2": {"become": True, "tasks": [{"service": "shop_db", "container": "bbb", "is_ready": True}]},
}


@pytest.fixture
def execute(tmp_path, monkeypatch):
    (tmp_path / "docker").write_text('#!/bin/sh\nshift 4\nexec "$@"\n')
    (tmp_path / "docker").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")

    def run(*words, timeout=60, check=False):
        params = {"docker_host": "unix:///none", "container": "aaa", "user": "", "timeout": timeout, "packed_command": pack(words)}
        return find_or_run(SimpleNamespace(params=params, check_mode=check))

    return run


def test_arguments_stay_text(execute):
    words = command_words(r"""printf '[%s]' "a; b" $HOME * '' 010 \; {{1,2}} #x""")
    assert execute(*words)["output"] == "[a; b][$HOME][*][][010][;][{{1,2}}][#x]"


def test_a_failure_has_its_errors_and_its_exit_code(execute):
    assert execute("sh", "-c", "echo no >&2; exit 3") == {"exit_code": 3, "timed_out": False, "output": "no\n", "omitted": 0}


def test_a_command_with_more_output_than_the_limit_runs_to_its_end(execute):
    result = execute("head", "-c", "1000000", "/dev/zero")
    assert (result["exit_code"], len(result["output"]), result["omitted"]) == (0, OUTPUT_LIMIT, 1000000 - OUTPUT_LIMIT)


def test_the_wait_has_a_deadline(execute):
    assert execute("sleep", "60", timeout=0.1)["timed_out"]


def test_check_mode_runs_nothing(execute, tmp_path):
    execute("touch", str(tmp_path / "ran"), check=True)
    assert not (tmp_path / "ran").exists()


@pytest.mark.parametrize(
    ("command", "message"),
    [
        ("rm a && ls b", "so && would be text"),
        ("rm a; ls", "so ;"),
        ("echo 'a", "not closed"),
        (["chmod", 420], "in quotes"),
        ("", "is empty"),
    ],
)
def test_a_command_that_would_do_something_else_is_refused(command, message):
    with pytest.raises(SwarmError, match=message):
        command_words(command)


def test_a_healthy_task_comes_first_and_a_lost_host_costs_one_line():
    choice = choose("shop_db", "", REPORTS)
    assert (choice["task"]["container"], choice["warnings"]) == ("bbb", ["lost was not searched: No route to host"])
    assert choose("shop_db", "node1", REPORTS)["task"]["container"] == "aaa"


@pytest.mark.parametrize(
    ("service", "node", "message"),
    [
        ("db", "", "no task of db runs on these hosts. Use one of shop_db"),
        ("", "", "is required"),
        ("shop_db", "node3", "node3 is no host"),
    ],
)
def test_a_wrong_name_lists_the_right_ones(service, node, message):
    with pytest.raises(SwarmError, match=message):
        choose(service, node, REPORTS)


def test_the_line_for_a_shell_has_the_options_of_the_connection():
    ssh = {"host": "192.0.2.12", "port": 2222, "remote_user": "admin", "ssh_common_args": "-J jump"}
    words = shlex.split(shell_line(choose("shop_db", "", REPORTS)["task"], "a b", ssh))
    assert words == ["ssh", "-t", "-p", "2222", "-l", "admin", "-J", "jump", "192.0.2.12", "sudo docker exec -it '--user=a b' bbb sh"]


def test_output_cannot_control_the_terminal():
    assert printable("a\x1b[2J\tü\r\n") == "a\\x1b[2J\tü\n"
