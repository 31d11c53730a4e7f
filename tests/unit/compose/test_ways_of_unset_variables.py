# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An unset variable is refused, whichever way it reaches a service."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.convert import convert_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.load import load_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.model import Content

WEB = "services:\n  web:\n    image: app\n"
PASS = "    environment:\n      PASS: ${PASS}\n"
CASES = {
    "plain": {"a.yml": WEB + PASS},
    "anchor": {"a.yml": "x-e: &e\n  environment:\n    PASS: ${PASS}\n" + WEB + "    <<: *e\n"},
    "extends a file": {"a.yml": WEB + "    extends: {file: c.yaml, service: base}\n", "c.yaml": "services:\n  base:\n" + PASS},
    "extends, override": {
        "a.yml": WEB + PASS + "  worker:\n    extends: web\n",
        "b.yml": "services:\n  web:\n    environment:\n      PASS: x\n",
    },
    "include": {"a.yml": "include: [c.yaml]\n", "c.yaml": WEB + PASS},
    "dotenv": {"a.yml": WEB + PASS, ".env": "PASS=ab$cd\n"},
    "dotenv passed": {"a.yml": WEB + "    environment: [PASS]\n", ".env": "PASS=ab$cd\n"},
    "dotenv twice": {"a.yml": WEB + PASS, ".env": "A=ab$cd\nPASS=${A}x\n"},
    "env_file": {"a.yml": WEB + "    env_file: [{path: e}]\n", "e": "PASS=ab$cd\n"},
    "secret": {"a.yml": WEB + "    secrets: [s]\nsecrets:\n  s: {environment: PASS}\n", ".env": "PASS=ab$cd\n"},
    "config": {"a.yml": WEB + "    configs: [s]\nconfigs:\n  s: {content: 'a ${PASS}'}\n"},
    "default": {"a.yml": WEB + "    environment:\n      PASS: ${A:-${PASS}}\n"},
    "volume name": {"a.yml": WEB + "    volumes: ['d:/d']\nvolumes:\n  d: {name: '${ENV}_d'}\n"},
    "bind": {"a.yml": WEB + "    volumes:\n      - {type: bind, source: '${ROOT}data', target: /d}\n"},
    "short env_file": {"a.yml": WEB + "    env_file: e\n", "e": "PASS\n", ".env": "PASS=ab$cd\n"},
}


@pytest.mark.parametrize("files", CASES.values(), ids=CASES)
def test_an_unset_variable_is_refused(files):
    def read(path):
        if path.removeprefix("/srv/") not in files:
            raise FileNotFoundError(2, "No such file or directory")
        return files[path.removeprefix("/srv/")]

    project = load_project([f"/srv/{name}" for name in files if name.endswith(".yml")], read, {}, (), "shop")
    stack = convert_project(project, lambda options: Content(b"x"), ())
    assert stack.problems, [(service["name"], service.get("env"), service.get("mounts")) for service in stack.services]
