# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes like the servers of a provider."""

from pathlib import Path

from ansible_collections.meshwork.swarm.tests.lab.meshlab import cloud, node, recipe, state


def a_lab(**options) -> state.Lab:
    nodes = {"node1": state.Node(), "node2": state.Node()}
    return state.Lab("one", state.Options(cloud=True, **options), "", {"trixie": "/cache/cloud/disk.img"}, nodes)


def test_the_hostname_is_not_the_name_of_the_node() -> None:
    words = node.kernel_words(a_lab(), "node2")
    assert "systemd.hostname=ip-10-97-0-12" in words
    assert "meshlab.hosts=ip-10-97-0-11:10.97.0.11,ip-10-97-0-12:10.97.0.12" in words


def test_qemu_boots_the_kernel_of_the_image_on_the_taps_of_the_node() -> None:
    argv = cloud.command_line(a_lab(nics=2), "node2", Path("disk.cow"), [])
    assert argv[argv.index("-kernel") + 1] == "/cache/cloud/vmlinuz"
    assert [word.split(",")[2] for word in argv if word.startswith("tap,")] == ["ifname=node2-0", "ifname=node2-1"]


def test_the_image_has_its_own_kernel_and_can_install_apparmor() -> None:
    parts = recipe.read_cloud_recipe("trixie", "key")
    assert "linux-image-cloud-amd64" in parts.packages
    assert "apparmor" not in parts.packages
    assert "apparmor" in parts.in_apt_source
