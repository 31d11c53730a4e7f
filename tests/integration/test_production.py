# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""inventories/production, with real programs. LAB_PROGRAMS is the folder with the program traefik.

Each test can run alone, on the swarm that an earlier run has left. The last one removes it.
"""

import shutil
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories import emergencies, outside, registry
from stories.machines import Machines, eventually, run
from stories.production import ADDRESS, NAME, SERVICES, Production, new_row

pytestmark = pytest.mark.skipif(not registry.PROGRAMS, reason="set LAB_PROGRAMS to a folder with the program traefik")
STRANGER = "10.97.0.200"


def renew(machines: Machines, *nodes: str) -> None:
    machines.fault("destroy", *nodes)
    machines.fault("start", *nodes)


@pytest.fixture(scope="module")
def bare(machines: Machines) -> None:
    """Unused machines, unless they already run this inventory: it changes daemon.json and docker_gwbridge."""
    if not any(machines.everywhere("ls /var/lib/traefik", check=False).values()):
        traces = "ls /etc/docker/daemon.json /var/lib/meshwork-swarm; docker network ls --quiet --filter name=docker_gwbridge"
        if any(machines.everywhere(traces, check=False).values()):
            renew(machines, *machines.nodes)
        # site would restore the snapshots of an earlier run
        shutil.rmtree(machines.folder / "production/restic", ignore_errors=True)


@pytest.fixture(scope="module")
def swarm(machines: Machines, bare: None, figures: list[str]) -> Iterator[Production]:
    registry.serve(machines, "traefik", "notes", "postgres", "prometheus", "alertmanager", "node-exporter")
    with outside.serving(machines.netns, machines.folder / "production") as servers:
        production = Production(machines, servers)
        if production.services() != SERVICES or not production.holders():
            production.prepare(*machines.nodes)
            figures.append(f"site creates inventories/production in {production.play('site').succeeded().seconds:.0f} s")
        for address in (ADDRESS, *machines.addresses.values()):
            eventually(lambda at=address: production.answers(at), bool, 300, f"{address} has a valid certificate")
        # the backup of an empty volume fails
        eventually(lambda: production.upload("first", "the first upload"), bool, 120, "the application stores a file")
        yield production


def stored(swarm: Production) -> int:
    row = new_row()
    # a replica notices only with its next request that its connection to the database has ended
    eventually(lambda: swarm.store(row), bool, 120, "the application stores a row")
    return row


def test_https_answers_at_the_floating_address(swarm: Production) -> None:
    row = stored(swarm)
    assert row in swarm.rows(swarm.database())
    (holder,) = swarm.holders()
    (traefik,) = swarm.machines.containers("traefik", holder)
    logged = swarm.machines.shell(holder, f"docker logs {traefik} | grep 'PUT /{row} '")
    assert logged.split()[0] == outside.ADDRESS, "Traefik sees the address of the client"
    plain = swarm.outside.curl("--resolve", f"{NAME}:80:{ADDRESS}", "--include", f"http://{NAME}/a")
    assert f"Location: https://{NAME}/a" in plain.stdout
    assert swarm.outside.curl(*swarm.verifying()[2:], f"https://{NAME}/").returncode == 60, "curl needs the root of pebble"
    assert swarm.play("site", "--check").succeeded().plan["changes"] == []


def test_prometheus_reads_all_nodes_and_strangers_read_none(swarm: Production) -> None:
    for node in swarm.machines.nodes:
        eventually(lambda at=node: swarm.query(at, "up == 1"), lambda up: len(up) == 9, 300, f"{node} reads 3 targets of each node")
    needed = ("swarm_manager_leader == 1", 'node_filesystem_avail_bytes{fstype="ext4",mountpoint="/"}', "traefik_tls_certs_not_after")
    for expression in (*needed, "traefik_service_requests_total"):
        eventually(lambda of=expression: swarm.query(swarm.machines.manager, of), bool, 150, f"Prometheus has {expression}")
    run(swarm.outside.inside("ip", "address", "replace", f"{STRANGER}/32", "dev", "br0"))
    try:
        assert swarm.outside.curl("--interface", STRANGER, *swarm.verifying(), f"https://{NAME}/").returncode == 0
        for address in (ADDRESS, *swarm.machines.addresses.values()):
            assert swarm.outside.curl(f"http://{address}:9093/-/ready").returncode == 0
            for port in (8080, 9090, 9093, 9100, 9323):
                refused = swarm.outside.curl("--interface", STRANGER, "--connect-timeout", "2", f"http://{address}:{port}/metrics")
                assert refused.returncode in (7, 28), f"{address}:{port}"
    finally:
        run(swarm.outside.inside("ip", "address", "delete", f"{STRANGER}/32", "dev", "br0"))


def test_promtool_accepts_the_metrics_of_the_doctor_and_the_rules(swarm: Production, tmp_path: Path) -> None:
    machines, promtool, metrics = swarm.machines, outside.program("promtool"), tmp_path / "swarm.prom"
    swarm.back_up()
    swarm.play("doctor", "-e", f"doctor_metrics_path={metrics}").succeeded()
    run([promtool, "check", "metrics"], stdin=metrics.read_text())
    (container,) = machines.containers("prometheus", machines.manager)
    for name in ("prometheus.yml", "alerts.yml"):
        (tmp_path / name).write_text(machines.shell(machines.manager, f"docker exec {container} cat /etc/prometheus/{name}"))
    assert "rules found" in run([promtool, "check", "config", str(tmp_path / "prometheus.yml")]).stdout
    swarm.copy(metrics, "/var/lib/node_exporter/")
    expected = {
        "meshwork_swarm_managers_reachable == 3": 3,
        "meshwork_swarm_doctor_findings == 0": 3,
        'time() - meshwork_swarm_backup_last_success_timestamp_seconds{backup="db"} < 1800': 3,
        "meshwork_swarm_node_certificate_expiry_timestamp_seconds > time()": 9,
        "meshwork_swarm_root_certificate_expiry_timestamp_seconds > time()": 3,
        'meshwork_swarm_network_free_addresses{network="back"} > 200': 3,
    }
    for expression, series in expected.items():
        eventually(lambda of=expression: len(swarm.query(machines.manager, of)), series.__eq__, 150, expression)


def test_a_reboot_has_only_the_gap_of_the_database(swarm: Production, figures: list[str]) -> None:
    database, (holder,) = swarm.database(), swarm.holders()
    # two of the three nodes also have a replica of the application
    rebooted = list(dict.fromkeys((database, holder, *swarm.machines.nodes)))[:2]
    before = {stored(swarm) for _replica in range(3)}
    with swarm.requesting("GET", 120) as reads, swarm.requesting("PUT", 60) as writes:
        began = time.time()
        done = swarm.play("reboot", "--limit", ",".join(rebooted)).succeeded()
    lost, refused = [each for each in reads if each.status != 200], [each for each in writes if each.status != 201]
    gap = refused[-1].at - refused[0].at if refused else 0
    figures.append(
        f"reboot of 2 nodes in {done.seconds:.0f} s: {len(lost)} of {len(reads)} requests without the database failed "
        f"(slowest: {max(each.seconds for each in reads):.1f} s), and {len(refused)} of {len(writes)} with it, within {gap:.0f} s"
    )
    boots = {node: float(text.split()[1]) for node, text in swarm.machines.everywhere("grep btime /proc/stat", rebooted).items()}
    assert min(boots.values()) > began
    assert lost == [] and len(reads) > 100
    assert done.shows("service db") and not done.shows("service app")
    assert {each.status for each in refused} == {503}, "the application itself has answered"
    assert [node for node, boot in boots.items() if refused[0].at < boot < refused[-1].at] == [database]
    assert before | {each.row for each in writes if each.status == 201} <= swarm.rows(database)


def test_a_destroyed_node_raises_an_alert_and_its_rows_return_from_the_backup(swarm: Production, figures: list[str]) -> None:
    machines, lost = swarm.machines, swarm.database()
    other = next(node for node in machines.nodes if node != lost)
    row, identity = stored(swarm), machines.inspect("node", lost)["ID"]
    swarm.back_up()
    saved, late = swarm.rows(lost), stored(swarm)
    assert row in saved and late not in saved
    machines.fault("destroy", lost)
    died = time.time()
    eventually(swarm.answers, bool, 120, "the floating address answers")

    restore, remove, add = emergencies.commands("A lost node", worker1=lost, worker2=other, NODE_ID=identity)
    restored = swarm.play(*restore).succeeded()
    assert swarm.rows(other) == saved

    def down() -> set[str]:
        firing = (each["labels"] for each in swarm.outside.alerts() if each["status"] == "firing")
        return {labels["instance"] for labels in firing if labels["alertname"] == "NodeDown"}

    eventually(down, lambda found: f"{machines.addresses[lost]}:9100" in found, died + 600 - time.time(), "Alertmanager sends NodeDown")
    swarm.play(*remove).succeeded()
    machines.fault("start", lost)
    swarm.prepare(lost)
    added = swarm.play(*add).succeeded()
    figures.append(f"after the loss of {lost}: {len(saved)} rows restored in {restored.seconds:.0f} s, new node in {added.seconds:.0f} s")
    assert machines.inspect("node", lost)["ID"] != identity and swarm.services() == SERVICES
    eventually(lambda: swarm.answers(machines.addresses[lost]), bool, 300, "the new node has its certificate")
    assert saved | {stored(swarm)} == swarm.rows(swarm.database())


def test_reset_removes_the_address(swarm: Production) -> None:
    try:
        swarm.play("reset", "-e", "{reset_confirmation: remove the swarm}").succeeded()
        assert swarm.holders() == []
    finally:
        renew(swarm.machines, *swarm.machines.nodes)
