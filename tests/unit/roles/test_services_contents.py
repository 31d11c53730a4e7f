# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order of secrets and services in the role services: a new content and a new image are one rolling update."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

Play = Callable[..., tuple[list[str], str]]
ROLE = Path(__file__).resolve().parents[3] / "roles" / "services"
TASKS = [{"meshwork.swarm._phases": {"phases": [name]}} for name in ("secrets", "services", "old_secrets", "absent_secrets")]
FILES = (ROLE / "defaults" / "main.yml",)
SERVICES = [
    {"name": "api", "image": "shop:2", "secrets": [{"source": "db"}]},
    {"name": "web", "image": "shop:2"},
    {"name": "old", "state": "absent"},
]
SECRETS = [{"name": "db", "content": "new"}]
FIRST = 'secrets secrets=[{"name": "db", "content": "new"}] services_updated_later=["api", "old", "web"]'
PLANNED = '"secrets": ["db"], "configs": [], "newest_secrets": {%s}, "newest_configs": {}'
LAST = 'secrets secrets=[{"name": "db", "state": "present"}]'


@pytest.mark.parametrize(
    ("old_objects", "check", "expected"),
    [(["db"], False, [LAST]), (["db"], True, []), (None, False, [])],
    ids=["new content", "check mode", "unchanged"],
)
def test_services_get_new_secrets_with_their_other_changes(
    play: Play, old_objects: list[str] | None, check: bool, expected: list[str]
) -> None:
    secret: dict[str, Any] = {"name": "db", "object": "db-2", **({"old_objects": old_objects} if old_objects else {})}
    variables = {"live_manager_host": "one", "services_manager": "one", "swarm_services": SERVICES, "swarm_secrets": SECRETS}
    done, output = play(TASKS, {"secrets": [secret]}, files=FILES, role_path=str(ROLE), check=check, **variables)
    assert done[:1] == [FIRST], output
    assert done[1].startswith("services ") and PLANNED % ('"db": "db-2"' if check else "") in done[1]
    assert done[2:] == expected
