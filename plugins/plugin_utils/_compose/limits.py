# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The limits for the files of a stack. docs/deploy/stacks.md lists them.

Aliases, variables, `include`, `extends` and port ranges all repeat something, so a short file can stand for billions of values. Whatever
repeats something counts it. Time and memory are then linear in what is counted.
"""

MIB = 2**20
MAX_FILE = 10 * MIB
MAX_TEXT = 50 * MIB
MAX_VALUES = 500_000
MAX_NAME = 1024
MAX_NESTING = 100
"""Levels of lists and mappings. The other levels are lower, since all of them together must fit into Python's recursion limit."""
MAX_LEVELS = 50
"""Levels of `include`, of `extends`, and of variables in the default of a variable."""
MAX_DOCUMENTS = 1000
MAX_MESSAGES = 100
EXPANDED = "with aliases, variables, env files, port ranges, `include` and `extends` expanded. Remove repetitions, or split the stack."
