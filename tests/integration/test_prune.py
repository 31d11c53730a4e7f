# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timer of the role host prunes images."""

from stories.machines import Machines
from stories.playing import Ansible

UNIT = "meshwork-swarm-prune"
# The second import takes the tag from the first one
BUILD = """
mkdir -p /tmp/story-prune
for text in first second; do echo $text > /tmp/story-prune/file; tar -C /tmp/story-prune -cf - . | docker import - story-built:1; done
"""


def test_the_timer_removes_only_old_images_that_nothing_needs(cluster: Machines, ansible: Ansible) -> None:
    node = cluster.workers[0]
    dangling, built = cluster.shell(node, BUILD).split()
    cluster.shell(node, "docker volume create story-kept")

    def images() -> set[str]:
        return {dangling, built} & {*cluster.shell(node, "docker image ls --all --quiet --no-trunc").split()}

    try:
        ansible.playbook("site.yml", "--tags", "host", "-e", "host_prune_days=7").succeeded()
        assert set(cluster.everywhere_stripped(f"systemctl is-active {UNIT}.timer").values()) == {"active"}
        cluster.shell(node, f"systemctl start {UNIT}.service")
        assert images() == {dangling, built}
        cluster.shell(node, f"sleep 1; sh /usr/local/lib/{UNIT}.sh 0")
        assert images() == {built}
        assert "story-kept" in cluster.shell(node, "docker volume ls --quiet").split()
    finally:
        cluster.shell(node, "docker image rm story-built:1; docker volume rm story-kept; rm -r /tmp/story-prune")
        ansible.playbook("site.yml", "--tags", "host").succeeded()
    left = f"systemctl list-timers --all | grep {UNIT}; find /etc/systemd /var/lib/systemd /usr/local/lib -name '*{UNIT}*'"
    assert not any(cluster.everywhere(left).values())
