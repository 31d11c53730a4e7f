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
SECOND_DATABASE = r"""
DROP DATABASE IF EXISTS billing;
DROP ROLE IF EXISTS clerk;
CREATE ROLE clerk LOGIN PASSWORD 'password-of-the-clerk';
CREATE DATABASE billing;
\connect billing
CREATE TABLE invoices AS SELECT generate_series(1, 1000) AS number;
GRANT SELECT ON invoices TO clerk;
"""
AS_CLERK = r"""
\connect 'host=db dbname=billing user=clerk password=password-of-the-clerk'
SELECT current_user, count(*), sum(number) FROM invoices;
"""


def renew(machines: Machines, *nodes: str) -> None:
    machines.fault("destroy", *nodes)
    machines.fault("start", *nodes)


@pytest.fixture(scope="module")
def bare(machines: Machines) -> None:
    """New machines, unless they already run this inventory: it changes daemon.json and docker_gwbridge."""
    if not any(machines.everywhere("ls /var/lib/traefik", check=False).values()):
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


def test_a_reboot_of_all_nodes_has_only_the_gap_of_the_database(swarm: Production, figures: list[str]) -> None:
    database = swarm.database()
    before = {stored(swarm) for _replica in range(3)}
    with swarm.requesting("GET", 120) as reads, swarm.requesting("PUT", 60) as writes:
        began = time.time()
        done = swarm.play("reboot").succeeded()
    lost, refused = [each for each in reads if each.status != 200], [each for each in writes if each.status != 201]
    gap = refused[-1].at - refused[0].at if refused else 0
    figures.append(
        f"reboot of 3 nodes in {done.seconds:.0f} s: {len(lost)} of {len(reads)} requests without the database failed "
        f"(slowest: {max(each.seconds for each in reads):.1f} s), and {len(refused)} of {len(writes)} with it, within {gap:.0f} s"
    )
    boots = {node: float(text.split()[1]) for node, text in swarm.machines.everywhere("grep btime /proc/stat").items()}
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


def test_a_killed_move_loses_no_row(swarm: Production, figures: list[str]) -> None:
    source = swarm.database()
    target = next(node for node in reversed(swarm.machines.nodes) if node != source)
    stored(swarm)
    before = swarm.rows(source)
    words = ("move_volume", "-e", "move_volume_service=db", "-e", f"move_volume_node={target}")
    with swarm.requesting("PUT", 60) as writes:
        copying = "find /var/lib/meshwork-swarm/transfer/db -type f"
        killed = swarm.play(*words, kill_when=lambda: bool(swarm.machines.shell(target, copying, check=False)))
        assert killed.returncode == -9 and not swarm.machines.containers("db", target), killed.output
        again = swarm.play(*words).succeeded()
        last = stored(swarm)
    confirmed = before | {each.row for each in writes if each.status == 201}
    assert swarm.database() == target and confirmed | {last} <= swarm.rows(target)
    figures.append(f"move_volume after kill -9: {again.seconds:.0f} s, all {len(confirmed)} confirmed rows are there")
    assert swarm.play("site", "--check").succeeded().plan["changes"] == []


def test_one_site_brings_back_everything_after_the_loss_of_all_nodes(swarm: Production, figures: list[str]) -> None:
    machines = swarm.machines
    acknowledged = {stored(swarm) for _row in range(3)}
    for name in ("a", "b"):
        eventually(lambda file=name: swarm.upload(file, f"content of {file}"), bool, 120, "the application stores a file")
    swarm.sql(swarm.database(), SECOND_DATABASE)
    rows = swarm.rows(swarm.database())
    files = swarm.files()
    assert acknowledged <= rows
    swarm.back_up()

    renew(machines, *machines.nodes)
    assert not any(machines.everywhere("docker volume ls --quiet").values())
    swarm.prepare(*machines.nodes)
    (site,) = emergencies.commands("Everything is lost")
    rebuilt = swarm.play(*site).succeeded()

    assert swarm.rows(swarm.database()) == rows
    assert swarm.sql(swarm.database(), AS_CLERK) == ["clerk|1000|500500"]
    assert swarm.files() == files
    assert swarm.services() == SERVICES
    for service in ("db", "files"):
        tasks = machines.shell(machines.manager, f"docker service ps --quiet {service}").split()
        assert len(tasks) == 1, f"no earlier task of {service} has run without the data"
    eventually(lambda: swarm.download("a"), "content of a".__eq__, 120, "the floating address serves an upload")
    assert rows | {stored(swarm)} == swarm.rows(swarm.database())
    figures.append(f"after the loss of all nodes, one site brings back the rows, roles and files in {rebuilt.seconds:.0f} s")


def test_reset_removes_the_address(swarm: Production) -> None:
    try:
        swarm.play("reset", "-e", "{reset_confirmation: remove the swarm}").succeeded()
        assert swarm.holders() == []
    finally:
        renew(swarm.machines, *swarm.machines.nodes)
