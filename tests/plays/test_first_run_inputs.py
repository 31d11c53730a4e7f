# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A first run whose inventory takes its values from a password manager or from the vault."""

import base64

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret

from plays.scenarios import LAST, TREE, Ended, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
TOKEN = "token-of-the-monitoring"


def plan_with_a_slow_lookup(stage: Stage) -> Ended:
    secrets = [{"name": "password", "content": "{{ lookup('ansible.builtin.pipe', 'sleep 12; echo of-the-shop') }}"}]
    with stage.hosts():
        return stage.play("site", {"swarm_secrets": secrets, "preflight_seconds": 6}, "--check")


@pytest.mark.parametrize("release", [TREE, LAST])
def test_no_host_misses_the_test_packets_because_its_variables_are_slow(release: str) -> None:
    ended = play_scenario(release, plan_with_a_slow_lookup)
    assert ended.returncode == 0, ended.output[-2500:]


def fail_after_a_setting_from_the_vault(stage: Stage) -> Ended:
    with stage.hosts(workers=()) as hosts:
        (stage.project / "password").write_text("password")
        (stage.project / "group_vars").mkdir()
        (stage.project / "group_vars/all.yml").write_bytes(VaultLib().encrypt(f"vault_token: {TOKEN}", VaultSecret(b"password")))
        program = hosts["node1"].root / "usr/sbin/systemd-run"
        program.unlink()
        program.write_text("#!/bin/sh\nexit 1\n")
        program.chmod(0o755)
        variables = {"engine_daemon": {"labels": ["token={{ vault_token | b64encode }}"]}, "firewall_confirm_within": 60}
        return stage.play("site", variables, "--vault-password-file", "password")


@pytest.mark.parametrize("release", [TREE, LAST])
def test_the_failure_of_a_phase_shows_no_secret_of_an_earlier_one(release: str) -> None:
    ended = play_scenario(release, fail_after_a_setting_from_the_vault)
    assert "`systemd-run " in ended.output, ended.output[-2500:]
    assert base64.b64encode(TOKEN.encode()).decode() not in ended.output


def plan_one_host_at_a_time(stage: Stage) -> Ended:
    with stage.hosts():
        own = {"hosts": "swarm", "gather_facts": False, "throttle": 1, "roles": ["meshwork.swarm.site"]}
        return stage.play([own], {"preflight_seconds": 20}, "--check")


def test_the_hosts_exchange_their_test_packets_in_a_play_with_throttle() -> None:
    ended = play_scenario(TREE, plan_one_host_at_a_time)
    assert ended.returncode == 0, ended.output[-2500:]
