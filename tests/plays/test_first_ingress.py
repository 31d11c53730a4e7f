# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first run with an ingress network whose subnet Docker chooses."""

import pytest

from plays.scenarios import LAST, TREE, Ended, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
both = pytest.mark.parametrize("release", [TREE, LAST])
# The simulated hosts are in 10.0.0.0/8. Hosts with other addresses are outside of Docker's default pool without this setting.
APP = {
    "swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]},
    "swarm_services": [{"name": "web", "image": "web:1", "publish": ["8080:80"]}],
}


def create_a_swarm_with_a_smaller_mtu(stage: Stage) -> Ended:
    with stage.hosts(workers=()):
        return stage.play("site", {**APP, "swarm_ingress": {"mtu": 1400}})


@both
def test_a_new_ingress_network_needs_no_subnet(release: str) -> None:
    ended = play_scenario(release, create_a_swarm_with_a_smaller_mtu)
    assert ended.returncode == 0, ended.output[-1500:]


def create_a_swarm_on_a_cloud_network(stage: Stage) -> Ended:
    with stage.hosts() as hosts:
        for host in hosts.values():
            host.run("ip", "link", "set", "dev", "eth0", "mtu", "1450")
        for file in stage.swarm.folder.glob("*/sys/class/net/eth0/mtu"):
            file.write_text("1450\n")
        return stage.play("site", APP)


@both
def test_hosts_with_a_small_mtu_need_no_variable(release: str) -> None:
    ended = play_scenario(release, create_a_swarm_on_a_cloud_network)
    assert ended.returncode == 0, ended.output[-1500:]
