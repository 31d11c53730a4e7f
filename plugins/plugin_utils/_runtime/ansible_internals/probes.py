# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Probes the interfaces of all safeguards once for a run, before its first change."""

from pathlib import Path

from ansible import constants

from .inventory import probe_inventory
from .kept_warnings import probe_warnings
from .module_runs import probe_actions, probe_fork, probe_logs
from .variables import probe_variables
from .vault_values import probe_passwords, probe_values

PROBES = (
    probe_inventory,
    probe_variables,
    probe_passwords,
    probe_values,
    probe_warnings,
    probe_actions,
    probe_logs,
    probe_fork,
)


def require_safeguards() -> None:
    """Raise UnsupportedAnsible if a safeguard cannot work with this ansible-core."""
    # tasks share no memory, and each run has its own folder
    passed = Path(constants.DEFAULT_LOCAL_TMP, "meshwork-probed")
    if passed.exists():
        return
    for probe in PROBES:
        probe()
    passed.touch()
