# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What must not answer: api is only on the network back, and agent only on front. web is on both, and is the positive control."""

from collections.abc import Mapping

from testinfra.host import Host

AGENT = "$(docker ps --quiet --filter label=com.docker.swarm.service.name=agent)"


def test_tasks_without_a_common_network_do_not_reach_each_other(worker: Host, manager: Host) -> None:
    attachments = "{{range .NetworksAttachments}}{{index .Addresses 0}}{{end}}"
    task = "$(docker service ps --quiet --filter desired-state=running api | head -1)"
    address = manager.check_output(f"docker inspect --format '{attachments}' {task}").partition("/")[0]
    requests = f'for each in web api {address}; do (timeout 2 wget -q -O /dev/null "http://$each:8080/" && echo "$each") & done; wait'
    assert worker.check_output(f"docker exec {AGENT} sh -c '{requests}'").split() == ["web"]


def test_the_ports_of_the_swarm_are_open_only_for_peers(worker: Host, addresses: Mapping[str, str]) -> None:
    """A container that connects to its own host has an address of docker_gwbridge, which is no peer."""
    own = addresses[worker.check_output("hostname")]
    connect = f"curl --silent --max-time 2 --output /dev/null --write-out '%{{num_connects}}' http://{own}"
    inside = f"nsenter --net --target $(docker inspect --format '{{{{.State.Pid}}}}' {AGENT})"
    assert worker.run(f"{connect}:7946/").stdout == "1"
    assert worker.run(f"{inside} {connect}:8080/; {inside} {connect}:7946/").stdout == "10"
