# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ansible prints each of its warnings once, but does not know those in the table of a plan."""

from __future__ import annotations

from collections.abc import Iterable

from ansible.utils.display import Display

from .known_secrets import censored_message
from .output import WARNINGS, WITHOUT_HOSTS, recall


def is_printed(warning: str) -> bool:
    """Return whether this playbook has shown a warning, alone or in its plan."""
    return censored_message(warning) in (*recall(WARNINGS), *recall(WITHOUT_HOSTS))


def warn_once(warnings: Iterable[str]) -> None:
    """Add the warnings that are new to the current task, without their secrets."""
    for warning in warnings:
        if not is_printed(warning):
            Display().warning(censored_message(warning))
