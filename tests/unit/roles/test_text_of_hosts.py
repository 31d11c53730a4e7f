# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller never treats text from a host as a template."""

import re
from collections.abc import Callable
from pathlib import Path

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership, show_membership

Play = Callable[..., tuple[list[str], str]]
CHECKOUT = Path(__file__).resolve().parents[3]
CHECK_HOSTS = [
    {"ansible.builtin.include_role": {"name": "meshwork.swarm.live_manager"}},
    {"meshwork.swarm._decide": {"what": "judge_member_states"}},
]


HOST = {"clock": 1.0, "clock_offset": 0.0, "address_here": True, "address_interface": "", "manager_addr": "", "manager_addr_here": None}
INVENTORY = {"cluster_managers_group": "swarm", "ansible_host": "10.0.0.1"}


def test_a_command_in_the_error_of_a_host_is_not_run(play: Play, tmp_path: Path) -> None:
    """The error of the Engine passes through a filter into the error message of the run."""
    command = "{{ lookup('pipe', 'touch " + str(tmp_path / "run") + "') }}"
    member = show_membership(Membership(state="error", error=command))
    _done, output = play(CHECK_HOSTS, {"membership": member, "host": {**HOST, "certificate": None}}, **INVENTORY)
    assert "the Engine cannot start swarm mode: {{ lookup('pipe'" in output
    assert not (tmp_path / "run").exists()


def test_all_files_require_the_same_ansible_core() -> None:
    patterns = {
        "meta/runtime.yml": r"requires_ansible: \">=([\d.]+)\.0\"",
        "README.md": r"ansible-core ([\d.]+) or newer",
        "requirements/controller.in": r"ansible-core >=([\d.]+)",
        **{str(path): r"min_ansible_version: \"([\d.]+)\"" for path in (CHECKOUT / "roles").glob("*/meta/main.yml")},
    }
    found = {path: re.findall(pattern, (CHECKOUT / path).read_text()) for path, pattern in patterns.items()}
    assert {version for versions in found.values() for version in versions} == {"2.22"} and all(found.values()), found
