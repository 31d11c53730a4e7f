# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan for `engine_users` and `engine_hold`. The role applies it with the modules of Ansible, after the installation."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..._base.core.commands import Work
from ..._base.core.plan import Problem, Step
from .holds import LOCK_PLUGIN
from .installation import Installation, System
from .role import GROUP, Role


def _new_users(system: System) -> list[str]:
    return [name for name, is_member in system.users.items() if not is_member]


def _changed_holds(role: Role, system: System) -> list[str]:
    return [name for name, is_held in system.holds.items() if is_held != role.hold]


def user_and_hold_steps(role: Role, installation: Installation, system: System) -> Iterator[Step]:
    """Yield the steps that the tasks of the role apply."""
    missing = [name for name in role.users if name not in system.users and role.users_can_follow]
    for name in [*_new_users(system), *missing]:
        impact = "fails unless an earlier task creates this user" if name in missing else "this user can then become root"
        yield Step("update", f"user {name}", f"add user {name} to the group {GROUP}", Work("ansible.builtin.user"), impact)
    packages = ", ".join(_changed_holds(role, system))
    if role.hold and (installation.replaces or (installation.engine and not system.engine)):
        # only the installation shows which packages these are
        packages = "the packages of Docker"
    if packages:
        call = Work("ansible.builtin.dpkg_selections" if system.manager == "apt" else f"{system.manager} versionlock")
        yield Step("update", "holds", f"hold {packages}" if role.hold else f"release the hold of {packages}", call)


def user_and_hold_problems(role: Role, system: System) -> Iterator[Problem]:
    """Yield what the role cannot do. It creates no user, since a mistyped name would get the power of root."""
    for name in role.users:
        if name not in system.users and not role.users_can_follow:
            yield Problem("engine_users", f"this host has no user {name}", "correct the name, or create the user before this role runs")
    if role.hold and system.engine and not system.holds:
        reason = "this host has no package of Docker that the role knows, so it cannot hold one"
        yield Problem("engine_hold", reason, "set the names of its packages in engine_packages, or remove engine_hold for this host")


def user_and_hold_results(role: Role, system: System) -> dict[str, Any]:
    """Return the private return values with the work that is left."""
    results: dict[str, Any] = {}
    if users := _new_users(system):
        results["_users"] = users
    if packages := _changed_holds(role, system):
        plugins = [LOCK_PLUGIN] if role.hold and system.manager == "dnf" else []
        results["_holds"] = {"manager": system.manager, "packages": packages, "hold": role.hold, "plugins": plugins}
    return results
