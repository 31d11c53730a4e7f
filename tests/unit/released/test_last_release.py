# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of the last release of a service, as 1.6.0 stores it. Never change the sample."""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_objects import read_releases
from fakes.week import App

LABEL = "io.meshwork.swarm.last-release"
RECORD = (
    '{"deploy": "ab12", "earlier": {"image": "app:6"}, "format_version": 1, "number": 5, "private": {"env": "1ffe"}, "result": "d8'
    '32", "used": ["APP_IMAGE"], "values": {"APP_IMAGE": "app:7"}, "values_before": {"APP_IMAGE": "app:6"}}'
)


def test_a_stored_record_gives_the_kept_values_and_the_earlier_release(run_module, tmp_path):
    app = App(run_module, tmp_path)

    def update(image, env, labels):
        web = app.service("web")
        web["Spec"]["TaskTemplate"]["ContainerSpec"].update(Image=image, Env=[env])
        web["Spec"]["Labels"].update(labels)
        app.engine.do(Call("POST", f"/services/{web['ID']}/update", {"version": web["Version"]["Index"]}, web["Spec"]))

    app.deploy()
    app.engine.managed().configs.clear()
    update("app:6", "A=1", {})
    update("app:7", "A=2", {LABEL: RECORD})
    assert read_releases(app.engine, details=False)["kept"] == {"app": {"APP_IMAGE": "app:7"}}
    app.rollback()
    assert app.container("web")["Image"] == "app:6"
    assert app.container("web")["Env"] == ["A=1"]
    assert read_releases(app.engine, details=False)["kept"] == {"app": {"APP_IMAGE": "app:6"}}
