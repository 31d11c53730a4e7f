# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of a deploy has no value from the vault, and a rollback still returns to it."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive import KNOWN
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import learn
from fakes.week import App

OLD, NEW = "planted-old-4711", "planted-new-0815"
OPTIONS = {
    "log tag": lambda text: {"logging": {"driver": "json-file", "options": {"tag": text}}},
    "hosts": lambda text: {"extra_hosts": [f"{text}:192.0.2.1"]},
    "dns": lambda text: {"dns_search": [text]},
    "sysctls": lambda text: {"sysctls": {"kernel.domainname": text}},
    "mounts": lambda text: {"volumes": [f"/srv/{text}:/settings:ro"]},
    "image": lambda text: {"image": f"{text}.example.org/web:1"},
    "user": lambda text: {"user": text},
    "label": lambda text: {"deploy": {"labels": {"note": text}}},
}


@pytest.mark.parametrize("successor", [NEW, ""], ids=["replaced", "removed"])
@pytest.mark.parametrize("option", OPTIONS.values(), ids=OPTIONS)
def test_a_record_has_no_value_from_the_vault(run_module, tmp_path, option, successor):
    app = App(run_module, tmp_path)
    del app.services["migrate"], app.services["worker"]
    for password in (OLD, successor):
        app.services["web"] = {"image": "web:1"}
        if password:
            learn([password])
            app.services["web"].update(option(password))
        result = app.deploy()
        KNOWN.clear()
        assert not result["failed"], result["msg"]
        assert "planted" not in app.records()
    result = app.rollback()
    assert not result["failed"], result["msg"]
    assert OLD in str(app.service("web")["Spec"])
    assert "planted" not in app.records()
