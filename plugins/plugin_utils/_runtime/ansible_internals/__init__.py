# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The boundary to the private interfaces of ansible-core. Each function says why no public one does the job.

A function imports its private names itself, so the collection loads without them. If one has changed, a convenience
turns itself off, and a safeguard raises UnsupportedAnsible. `require_safeguards` finds that out before the first change.

The members that ActionBase gives to each action plugin, such as `_task` and `_execute_module`, are
its documented interface despite their underscore, so other files use them, too.
"""

from .changes import UnsupportedAnsible
from .inventory import (
    hosts_in_limit,
    inventory_alone,
    inventory_behind,
    inventory_of,
    inventory_variables,
    loader_of,
    parsed_sources,
    running_inventory,
)
from .kept_warnings import revise_warnings, task_warnings, warning_text
from .module_runs import discard_output, modules_run_by, without_connection_output, without_log
from .packed_modules import keep_packed_modules
from .probes import require_safeguards
from .results import failures, loaded_files
from .short_output import handles_failure, short_error, without_origin
from .templates import Unresolved, read_locked_files_as_empty, with_replacements
from .variables import (
    COLLECTION,
    Call,
    call_of,
    extra_variables,
    has_quotes,
    host_variables,
    role_of,
    variables_below_extra,
    with_gathered_facts,
    words_of,
)
from .vault_values import (
    ciphertext_of,
    decrypted,
    encrypted,
    encrypting_password,
    encrypting_password_opens,
    has_ciphertext,
    has_vault_password,
    is_encrypting_password,
    loaded_variables,
    origin,
)

__all__ = [
    "COLLECTION",
    "Call",
    "Unresolved",
    "UnsupportedAnsible",
    "call_of",
    "ciphertext_of",
    "decrypted",
    "discard_output",
    "encrypted",
    "encrypting_password",
    "encrypting_password_opens",
    "extra_variables",
    "failures",
    "handles_failure",
    "has_ciphertext",
    "has_quotes",
    "has_vault_password",
    "host_variables",
    "hosts_in_limit",
    "inventory_alone",
    "inventory_behind",
    "inventory_of",
    "inventory_variables",
    "is_encrypting_password",
    "keep_packed_modules",
    "loaded_files",
    "loaded_variables",
    "loader_of",
    "modules_run_by",
    "origin",
    "parsed_sources",
    "read_locked_files_as_empty",
    "require_safeguards",
    "revise_warnings",
    "role_of",
    "running_inventory",
    "short_error",
    "task_warnings",
    "variables_below_extra",
    "warning_text",
    "with_gathered_facts",
    "with_replacements",
    "without_connection_output",
    "without_log",
    "without_origin",
    "words_of",
]
