# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules `image_references` and `images`, with Engines that have images."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace
from typing import IO, Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.images import read
from ansible_collections.meshwork.swarm.plugins.module_utils._services.registries import read_machines
from ansible_collections.meshwork.swarm.plugins.module_utils._services.registries.image_references import requested_images
from fakes.engine import FakeEngine
from fakes.module import Runner

OLD, NEW = f"sha256:{'a' * 64}", f"sha256:{'b' * 64}"
SHOP = {"name": "shop:1", "copied": True, "id": NEW, "reference": "shop:1-bbbbbbbbbbbb"}
NGINX = {"name": "nginx", "reference": f"nginx:latest@{NEW}"}


@dataclass
class Host(FakeEngine):
    """An Engine with images: their IDs by name. A registry has the images in `registry`, with their digests."""

    images: dict[str, str] = field(default_factory=dict)
    registry: Mapping[str, str] = field(default_factory=dict)
    used: tuple[str, ...] = ()
    archives: list[bytes] = field(default_factory=list)
    info: Mapping[str, Any] = field(default_factory=dict)
    built_for: str = "amd64"

    def _read(self, call: Call) -> Any:
        if call.path == "/info":
            return {**super()._read(call), "Architecture": "x86_64", **self.info}
        if call.path == "/images/json":
            return [{"Id": each, "RepoTags": [name]} for name, each in self.images.items()]
        if call.path == "/containers/json":
            return [{"ImageID": each} for each in self.used]
        if call.path.startswith("/images/"):
            return {"Architecture": self.built_for, "RootFS": {"Layers": ["sha256:base"]}}
        if call.path.startswith("/distribution/"):
            name = call.path.split("/")[2]
            if name not in self.registry:
                raise EngineError(str(call), 404, "manifest unknown")
            return {"Descriptor": {"digest": self.registry[name]}}
        return super()._read(call)

    def _change(self, call: Call, body: Any) -> Any:
        if call.method == "DELETE" and call.path.startswith("/images/"):
            del self.images[call.path.removeprefix("/images/")]
        elif call.path.endswith("/tag"):
            self.images[f"{call.query['repo']}:{call.query['tag']}"] = self.images[call.path.split("/")[2]]
        else:
            return super()._change(call, body)
        return None

    def transfer(self, call: Call, timeout: float, file: IO[bytes] | None = None) -> None:
        """As Engine.transfer. An archive has the image `shop:1`."""
        assert timeout > 0
        if file:
            self.archives.append(file.read())
            self.images["shop:1"] = NEW
        else:
            separator = "@" if ":" in call.query["tag"] else ":"
            self.images[f"{call.query['fromImage']}{separator}{call.query['tag']}"] = NEW


def steps(result: Mapping[str, Any]) -> list[str]:
    assert not result["failed"], result["msg"]
    return [step["description"] for step in result["steps"]]


def test_missing_images_are_pulled_and_loaded_once(run_module: Runner, tmp_path: Path) -> None:
    host = Host(images={"shop:1": OLD})
    (tmp_path / "images.tar").write_bytes(b"layers")
    options = {"images": [SHOP, NGINX], "archive": str(tmp_path / "images.tar")}
    planned = run_module("_images", host, options, check=True)
    assert (planned["missing"], planned["layers"], host.archives) == (["shop:1"], ["sha256:base"], [])
    expected = [f"pull nginx:latest@{NEW}", "load shop:1", "tag shop:1 as shop:1-bbbbbbbbbbbb"]
    assert steps(planned) == expected
    assert steps(run_module("_images", host, options)) == expected
    assert host.archives == [b"layers"]
    assert steps(run_module("_images", host, options)) == []


def test_the_host_on_which_an_image_was_built_only_tags_it(run_module: Runner) -> None:
    assert steps(run_module("_images", Host(images={"shop:1": NEW}), {"images": [SHOP]})) == ["tag shop:1 as shop:1-bbbbbbbbbbbb"]


def test_an_archive_that_is_missing_is_reported(run_module: Runner) -> None:
    result = run_module("_images", Host(), {"images": [SHOP], "archive": "/missing.tar"})
    assert result["msg"] == (
        "archive: /missing.tar cannot be read (No such file or directory). Set it to an archive of `docker image save` with shop:1."
    )


def test_a_node_gets_only_the_images_that_it_can_run(run_module: Runner) -> None:
    host = Host()
    run_module("cluster", host, {})
    images = [{"name": "web:1", "nodes": [host.node_id]}, {"name": "db:1", "nodes": ["another"]}]
    assert steps(run_module("_images", host, {"images": images})) == ["pull web:1"]


def test_old_versions_are_removed_if_no_container_and_no_service_uses_them(run_module: Runner) -> None:
    other, running, previous = (f"sha256:{digit * 64}" for digit in "123")
    images = {
        "shop:1": NEW,
        SHOP["reference"]: NEW,
        "shop:1-aaaaaaaaaaaa": OLD,
        "shop:next": f"sha256:{'4' * 64}",
        "shop:0-111111111111": running,
        "shop:previous": previous,
        "db:1": other,
    }
    host = Host(images=images, used=(running,))
    options = {"images": [SHOP], "used": ["shop:previous"]}
    assert steps(run_module("_images", host, options)) == []
    assert steps(run_module("_images", host, {**options, "prune": True})) == ["remove the old image shop:1-aaaaaaaaaaaa"]


def test_a_build_that_was_never_pushed_stays_in_containerd(run_module: Runner) -> None:
    """There, each tagged image has a digest."""
    build = f"sha256:{'c' * 64}"
    images = {"web:3": NEW, "web:2": OLD, f"web@{OLD}": OLD, "web:next": build, f"web@{build}": build}
    info = {"DriverStatus": [["driver-type", "io.containerd.snapshotter.v1"]]}
    options = {"images": [{"name": "web:3"}], "prune": True}
    assert steps(run_module("_images", Host(images=images, info=info), options, check=True)) == [], "the registry does not answer"
    host = Host(images=images, info=info, registry={f"web@{OLD}": OLD})
    assert steps(run_module("_images", host, options, check=True)) == ["remove the old image web:2"]


def test_a_build_with_a_commit_in_its_tag_stays(run_module: Runner) -> None:
    images = {"shop:1": NEW, SHOP["reference"]: NEW, "shop:main-3fa2b1c0d9e8": OLD}
    assert steps(run_module("_images", Host(images=images), {"images": [SHOP], "prune": True})) == []


def test_old_copies_are_removed_from_a_host_with_the_other_image_store(run_module: Runner) -> None:
    other = f"sha256:{'c' * 64}"
    host = Host(images={"shop:1": other, SHOP["reference"]: other, "shop:1-3fa2b1c0d9e8": OLD})
    assert steps(run_module("_images", host, {"images": [SHOP], "prune": True})) == ["remove the old image shop:1-3fa2b1c0d9e8"]


def test_the_disk_of_containerd_counts(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(read, "CONTAINERD_ROOT", str(tmp_path))
    monkeypatch.setattr(read.shutil, "disk_usage", lambda folder: SimpleNamespace(free=5 if folder == str(tmp_path) else 900))
    assert read.read_free_space({"DockerRootDir": "/"}) == 900
    assert read.read_free_space({"DockerRootDir": "/", "DriverStatus": [["driver-type", "io.containerd.snapshotter.v1"]]}) == 5


def test_a_copy_for_another_architecture_gets_no_reference(run_module: Runner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_machines, "BINARY_FORMATS", tmp_path)
    (tmp_path / "images.tar").write_bytes(b"layers")
    host, options = Host(built_for="arm64"), {"images": [SHOP], "archive": str(tmp_path / "images.tar")}
    for check in (False, True):
        assert run_module("_images", host, options, check=check)["msg"] == (
            "image shop:1: it is built for arm64, and this host is amd64, so its tasks cannot start here. "
            "Build it with `--platform linux/amd64`, or give its services the constraint `node.platform.arch != x86_64`."
        )
    assert SHOP["reference"] not in host.images
    tag = ["tag shop:1 as shop:1-bbbbbbbbbbbb"]
    assert steps(run_module("_images", host, {"images": [{**SHOP, "constrained": True}]}, check=True)) == tag, "the host has not joined yet"
    assert steps(run_module("_images", Host(images={"shop:1": NEW}, built_for="386"), options)) == tag
    (tmp_path / "qemu-aarch64").touch()
    assert steps(run_module("_images", host, options)) == tag


def test_a_registry_that_is_down_changes_nothing(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    """An image that was pulled by its digest has no tag on the host."""
    warnings: list[str] = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, warning: warnings.append(warning))
    host = Host(images={f"nginx@{NEW}": NEW})
    run_module("cluster", host, {})
    run_module("services", host, {"services": [{"name": "web", "image": NGINX["reference"]}]})
    (image,) = run_module("_image_references", host, {"images": [{"name": "nginx"}], "digests": True})["images"]
    assert warnings[0].startswith("image nginx: its digest is unknown, so services keep the digest that they have. ")
    assert steps(run_module("_images", host, {"images": [image]})) == []
    options = {"services": [{"name": "web", "image": "nginx"}], "image_references": {"nginx": image["reference"]}}
    assert steps(run_module("services", host, options)) == []


def references(result: Mapping[str, Any]) -> list[str]:
    assert not result["failed"], result["msg"]
    return [each["reference"] for each in result["images"]]


def test_tags_get_the_digest_of_the_registry_or_the_id_of_the_source(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    warnings: list[str] = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, warning: warnings.append(warning))
    host = Host(registry={"nginx:latest": NEW})
    images = [{"name": "nginx"}, {"name": "db:1"}, {key: SHOP[key] for key in ("name", "copied", "id")}]
    assert references(run_module("_image_references", host, {"images": images})) == ["nginx", "db:1", "shop:1-bbbbbbbbbbbb"]
    resolved = run_module("_image_references", host, {"images": images, "digests": True})
    assert references(resolved) == [f"nginx:latest@{NEW}", "db:1", "shop:1-bbbbbbbbbbbb"]
    assert len(steps(run_module("_images", host, {"images": resolved["images"]}, check=True))) == 4
    assert [warning.partition(".")[0] for warning in warnings] == [
        "image db:1: its digest is unknown, so the nodes can run different versions"
    ]


def test_services_keep_a_copied_image_that_is_no_longer_on_the_source(run_module: Runner) -> None:
    host = Host()
    run_module("cluster", host, {})
    image = {"name": "shop:1", "copied": True}
    missing = run_module("_image_references", host, {"images": [image]})
    assert missing["msg"] == "image shop:1: it does not exist on the host from which it is copied. Build it there, or correct its name."
    service = {"services": [{"name": "shop", "image": "shop:1"}], "image_references": {"shop:1": SHOP["reference"]}}
    assert run_module("services", host, service)["changed"]
    assert references(run_module("_image_references", host, {"images": [image]})) == [SHOP["reference"]]


@pytest.mark.parametrize(
    ("pattern", "copied"), [("shop-*", True), ("shop-web:1", True), ("shop-web", True), ("shop", False), ("*", True)], ids=str
)
def test_patterns_select_the_images_to_copy(pattern: str, copied: bool) -> None:
    services = [{"image": "shop-web:1", "placement": {"constraints": ["node.role==worker"]}}, {"image": "shop-web:1"}, {"name": "old"}]
    assert requested_images(services, [pattern], [f"shop-web:1 {NEW}"]) == [
        {
            "name": "shop-web:1",
            "copied": copied,
            "id": NEW if copied else "",
            "constraints": [["node.role==worker"], []],
            "platforms": [[], []],
        }
    ]
