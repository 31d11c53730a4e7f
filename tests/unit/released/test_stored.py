# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Today's code reads what each release has stored, accepts unknown keys, and refuses a newer format.

stored/ has one file for each distinct set of formats, with the name of the first release that wrote it.
tests/unit/firewall/test_earlier_releases.py reads its firewall rules.
"""

import hashlib
import io
import json
import tarfile
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import RemoveFile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.deploy_queue import read_queue
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.formats import read_json, read_words
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.lock_holder import Holder
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply import read_archive, write_archive
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.model import ArchivedNode, Manifest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.apply import MARKER, DaemonWork
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.apply_start import previous_file, remove_previous
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_saved_availability import FILE, read_saved_availability
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.floating_addresses import read as floating
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import apply_host
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.baseline import HostBaseline, ServiceBaseline
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.hold import released_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.move import original_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.plan import SUCCESSOR_LABEL, saved_successor
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.service import (
    SETTINGS_LABEL,
    ServiceMove,
    moved_spec,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import Check, check_labels, collect_checks
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.homes import node_label
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.digest import same_content
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import is_pinned
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.suspended_ports import SUSPENDED_PORTS_LABEL, restore_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import parse_variable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.moves import RECORD, Record, read_record

FOLDER = Path(__file__).parent / "stored"
SAMPLES = {path.stem: yaml.safe_load(path.read_text()) for path in sorted(FOLDER.glob("*.yml"))}
NEWEST = "1.6.0-beta2"
EACH = pytest.mark.parametrize("stored", SAMPLES.values(), ids=SAMPLES)
MANIFEST = Manifest(
    "c1", "n1", "node1", "10.0.0.11", "26.1.5", False, "2026-11-20T15:28:42Z", (ArchivedNode("n1", "node1", "manager", "10.0.0.11"),)
)
ENDPOINT = {"Mode": "vip", "Ports": [{"Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "ingress"}]}
Stored = dict[str, Any]


class Files(Host):
    """A host that has only these files."""

    def __init__(self, files: dict[str, str]) -> None:
        super().__init__()
        self.files = dict(files)

    def exists(self, path: str) -> bool:
        return path in self.files

    def read(self, path: str) -> str | None:
        return self.files.get(path)

    def remove(self, action: RemoveFile) -> None:
        self.files.pop(action.path, None)


def manifest_of(text: str, folder: Path) -> Manifest:
    path = str(folder / "swarm.tar.gz")
    entry = tarfile.TarInfo("manifest.json")
    entry.size = len(text)
    with tarfile.open(path, "w:gz") as archive:
        archive.addfile(entry, io.BytesIO(text.encode()))
    return read_archive(path, hashlib.sha256(Path(path).read_bytes()).hexdigest(), hashlib.sha256(Path(path).read_bytes()).hexdigest())


def with_ports(labels: dict[str, str]) -> dict[str, Any]:
    return restore_ports({"Name": "web", "Labels": {"a": "b", **labels}, "EndpointSpec": {"Mode": "vip"}})


def with_settings(labels: dict[str, str]) -> dict[str, Any]:
    document = {"Spec": {"Name": "web", "Labels": labels, "UpdateConfig": {"Order": "start-first"}}}
    return moved_spec(document, ServiceMove("web", "s1", restores_settings=True), {}, ())


def successor(labels: dict[str, str]) -> dict[str, Any]:
    return saved_successor(Item("0-parallel-to-back", document={"Labels": labels}))


def record(text: str) -> Record | None:
    return read_record({"hostname": "node2", "labels": {RECORD: text}})


def marker(files: dict[str, str]) -> Any:
    return DaemonWork._read_marker(SimpleNamespace(_host=Files(files)))


@EACH
def test_the_manifest_of_a_backup(stored: Stored, tmp_path: Path) -> None:
    assert manifest_of(stored["manifest"], tmp_path) == MANIFEST


@EACH
def test_the_labels_of_interrupted_work(stored: Stored) -> None:
    assert with_ports(stored["suspended_ports"]) == {"Name": "web", "Labels": {"a": "b"}, "EndpointSpec": ENDPOINT}
    assert with_settings(stored["update_config"]) == {
        "Name": "web",
        "Labels": {},
        "UpdateConfig": {"Parallelism": 2, "Order": "stop-first"},
    }
    assert with_settings(stored["no_update_config"]) == {"Name": "web", "Labels": {}}
    body = successor(stored["parallel_network"])
    assert (body["Name"], body["Driver"], body["Attachable"]) == ("back", "overlay", True) and "format_version" not in body
    assert record(stored["readdress"]) == Record("node2", "manager", "pause", "", "10.1.0.12")


@EACH
def test_the_digest_of_a_secret(stored: Stored) -> None:
    assert same_content(b"content", stored["digest"]) and not same_content(b"other", stored["digest"])


@EACH
def test_the_files_on_a_host(stored: Stored) -> None:
    host = Files(stored["files"])
    assert read_saved_availability(host).of("n1") == "pause"
    assert (marker(host.files).reload, marker(host.files).restart) == (("debug",), ("log-driver",))
    assert host.read(previous_file(host)) == '{"log-driver": "local"}\n'
    remove_previous(host)
    assert not [path for path in host.files if "daemon.json." in path], "the file can contain passwords"


@pytest.mark.parametrize("labels", [each["lock"] for each in SAMPLES.values() if "lock" in each])
def test_a_lock_of_any_version_names_its_holder(labels: dict[str, str]) -> None:
    assert Holder.read(labels).user == Holder.read({**labels, "format_version": "9", "new": "key"}).user == "alice@laptop"


@pytest.mark.parametrize("stored", [each for each in SAMPLES.values() if "move" in each])
def test_an_interrupted_move_and_reboot(stored: Stored) -> None:
    spec = original_spec({"Name": "web", "Labels": stored["move"], "TaskTemplate": {"Placement": {"Constraints": ["node.id!=n1"]}}})
    assert (spec["Labels"], spec["TaskTemplate"], spec["UpdateConfig"]["Parallelism"]) == ({}, {"Placement": {}}, 1)
    assert read_words("reboot", stored["reboot"], "") == ["0b0e4a52-6f6c-4d0b-9d0e-0c6f3c1f7a11"]


@pytest.mark.parametrize("stored", [each for each in SAMPLES.values() if "changed_services" in each])
def test_a_service_in_each_stage_of_a_move_and_in_a_hold(stored: Stored) -> None:
    for stage, spec in stored["changed_services"].items():
        original = released_spec(original_spec(spec))
        assert (original["Labels"], original["TaskTemplate"]["Placement"]) == ({}, {}), stage
        assert original["UpdateConfig"] == {"Order": "start-first", "Parallelism": 1}, stage
        assert original["Mode"] == {"Replicated": {"Replicas": 1 if stage == "forced" else 2}}, stage


@pytest.mark.parametrize("stored", [each for each in SAMPLES.values() if "note" in each])
def test_the_note_of_a_node_and_the_labels_of_a_pinned_service(stored: Stored, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "running").write_text(stored["note"])
    monkeypatch.setattr(apply_host, "BASELINE_FILE", str(tmp_path / "running"))
    for node, waits in (("n1", True), ("n2", False)):
        step = apply_host.HostStep(SimpleNamespace(params={"node_id": node, "expected": {}}, check_mode=True))
        assert step.mesh() == {"problems": (), "lacks_gwbridge": False, "lacks_mesh": False, "waits": waits}
    assert is_pinned({"Labels": {stored["pinned"]["service_label"]: "true"}})
    assert node_label("db") == stored["pinned"]["node_label"]


@pytest.mark.parametrize("settings", [each["floating"] for each in SAMPLES.values() if "floating" in each])
def test_the_settings_of_floating_addresses(settings: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(floating.host_network, "addresses", lambda: ["10.0.0.100"])
    (found,) = floating.read_floating(Files({"/etc/meshwork-swarm-floating/settings.json": settings})).values()
    assert (found["hosts"], found["held"]) == (["m1", "w1"], True)


def test_a_new_backup_has_its_version(tmp_path: Path) -> None:
    (tmp_path / "state").mkdir()
    write_archive(str(tmp_path / "archive"), str(tmp_path / "state"), MANIFEST)
    with tarfile.open(tmp_path / "archive") as archive:
        assert json.load(archive.extractfile("manifest.json")) == json.loads(SAMPLES[NEWEST]["manifest"])


def test_unknown_keys_are_accepted(tmp_path: Path) -> None:
    document = json.loads(SAMPLES[NEWEST]["manifest"])
    document["nodes"][0]["zone"] = document["operator"] = "new"
    assert manifest_of(json.dumps(document), tmp_path) == MANIFEST
    assert with_ports({SUSPENDED_PORTS_LABEL: json.dumps({**ENDPOINT, "new": 1})})["EndpointSpec"]["Ports"] == ENDPOINT["Ports"]
    assert read_saved_availability(Files({FILE: "pause n1 new format_version=1 reason=new"})).of("n1") == "pause"
    assert record("node2 manager pause - - new format_version=1 zone=a") == Record("node2", "manager", "pause")
    assert marker({MARKER: '{"engine": "1", "reload": [], "restart": ["mtu"], "new": 1}'}).restart == ("mtu",)


@pytest.mark.parametrize("text", ["[]", "null", "3", '{"nodes": []}', '{"nodes": 3}'])
def test_a_damaged_manifest_is_reported(text: str, tmp_path: Path) -> None:
    with pytest.raises(SwarmError, match=r"swarm\.tar\.gz: its manifest is not valid"):
        manifest_of(text, tmp_path)


NEWER = '{"format_version": 2}'


@pytest.mark.parametrize(
    ("where", "read"),
    [
        ("swarm.tar.gz", lambda folder: manifest_of(NEWER, folder)),
        (f"service web, label {SUSPENDED_PORTS_LABEL}", lambda _: with_ports({SUSPENDED_PORTS_LABEL: NEWER})),
        (f"service web, label {SETTINGS_LABEL}", lambda _: with_settings({SETTINGS_LABEL: NEWER})),
        (f"network 0-parallel-to-back, label {SUCCESSOR_LABEL}", lambda _: successor({SUCCESSOR_LABEL: NEWER})),
        (f"node node2, label {RECORD}", lambda _: record("node2 manager pause - - format_version=2")),
        (FILE, lambda _: read_saved_availability(Files({FILE: "pause n1 format_version=2"}))),
        (MARKER, lambda _: marker({MARKER: NEWER})),
    ],
)
def test_a_newer_format_is_refused(where: str, read: Callable[[Path], Any], tmp_path: Path) -> None:
    with pytest.raises(SwarmError) as refused:
        read(tmp_path)
    assert str(refused.value).endswith(
        f"{where}: its format_version is 2, and this release of meshwork.swarm reads versions up to 1. "
        "Upgrade the collection to the release that wrote it."
    )


@pytest.mark.parametrize("text", [sample["note"] for sample in SAMPLES.values() if "note" in sample])
def test_a_note_opens_whole(text: str) -> None:
    note = HostBaseline.read(read_json("note", text, ""))
    assert note.services == {"s1": ServiceBaseline(tasks=1, held=1, waiting={"n1": 1}, data={"n1": "node1"})}
    assert (note.ports, note.containers[0]["name"], note.peers) == ([8080], "etcd", '"peers": true' in text)


@pytest.mark.parametrize("labels", [sample["deploy_queue"] for sample in SAMPLES.values() if "deploy_queue" in sample])
def test_the_queue_of_deploys(labels: dict[str, str]) -> None:
    (ticket,) = read_queue(labels) or ()
    assert (ticket.run, ticket.claims, ticket.renewed) == ("laptop/1", ["stack shop"], 12.5)
    assert Holder.read(labels).user == "alice@laptop"


@pytest.mark.parametrize("stored", [sample for sample in SAMPLES.values() if "swarm_checks" in sample])
def test_the_keys_of_checks_in_the_inventory_and_in_a_label(stored: Stored) -> None:
    entries = parse_variable("swarm_checks", stored["swarm_checks"], lambda value: value).value
    labels = check_labels([{"Spec": {"Name": "web", "Labels": stored["check_label"]}}])
    of_service, of_url, of_label = collect_checks(entries, labels).by_name.values()
    assert of_service == of_label == Check("web", "", 8443, "/health", "https", (200, 401), "ok", 2, True, {"Host": "shop"})
    assert (of_url.host, of_url.port) == ("shop.example.org", 443)
