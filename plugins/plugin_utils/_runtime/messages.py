# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shortens the message of a module for a task of our roles, whose user did not write the options of the module."""

import re
from collections.abc import Callable, Mapping

_LIST = re.compile(r"(?<![\w.])((?:attachments|peers|published|sysctls)(?=\[)|ingress_network(?=:|\.\w))")
VARIABLES = {
    "attachments": "attachments_list",
    "peers": "firewall_peers",
    "published": "firewall_published",
    "sysctls": "host_sysctls",
    "ingress_network": "ingress_network",
}
"""The variable of a role for each option whose entries have no name, and for the module that has one object."""


def with_variables(message: str, source: Callable[[str], str]) -> str:
    """Return a message with the variable that `source` says the user has set, in place of the option of the module."""

    def variable_of(found: re.Match[str]) -> str:
        return source(VARIABLES[found[1]]) or found[1]

    return _LIST.sub(variable_of, message)


def without_causes(message: str, summaries: Mapping[str, str]) -> str:
    """Return a message without the causes that the reports above it have. `summaries` has the short form of each state of a service."""
    for state, summary in summaries.items():
        message = message.replace(state, summary)
    return message
