# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The calls with which the docker CLI changes services, for a simulated Engine."""

from collections.abc import Mapping

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call

from .engine import FakeEngine, Json


def service_inspect(engine: FakeEngine, name: str) -> Json:
    return next(service for service in engine.get("/services") if service["Spec"]["Name"] == name)


def service_update(engine: FakeEngine, name: str, **container: object) -> None:
    service = service_inspect(engine, name)
    service["Spec"]["TaskTemplate"]["ContainerSpec"].update(container)
    service["Spec"]["TaskTemplate"]["ContainerSpec"].get("Mounts", []).sort(key=lambda mount: mount.get("Source", ""))
    _send(engine, service)


def service_rollback(engine: FakeEngine, name: str) -> None:
    _send(engine, service_inspect(engine, name), rollback="previous")


def service_rm(engine: FakeEngine, name: str) -> None:
    engine.do(Call("DELETE", f"/services/{service_inspect(engine, name)['ID']}"))


def stack_deploy(engine: FakeEngine, images: Mapping[str, str]) -> None:
    """Give services these images. Each keeps only the labels of its file."""
    for name, image in images.items():
        service = service_inspect(engine, name)
        spec = service["Spec"]
        spec["TaskTemplate"]["ContainerSpec"]["Image"] = image
        labels = {key: text for key, text in spec["Labels"].items() if not key.startswith("io.meshwork.")}
        spec["Labels"] = {**labels, "com.docker.stack.image": image}
        _send(engine, service)


def _send(engine: FakeEngine, service: Json, **query: str) -> None:
    path = f"/services/{service['ID']}/update"
    engine.do(Call("POST", path, {"version": service["Version"]["Index"], **query}, service["Spec"]))
    # time passes with each read
    for _read in range(engine.delays.task_start):
        engine.get("/info")
