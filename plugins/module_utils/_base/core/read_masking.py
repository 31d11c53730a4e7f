# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds out whether Ansible masks secrets in its output, and registers ours."""

from __future__ import annotations

from collections.abc import Iterable

try:
    from ansible.module_utils.secrets import register_secrets
except ImportError:
    HAS_MASKING = False
else:
    HAS_MASKING = True
    """ansible-core 2.22 and newer mask registered secrets in all output of the run."""


def mask_in_output(secrets: Iterable[str]) -> None:
    """Let Ansible mask these values in all output of the run, if it HAS_MASKING."""
    if HAS_MASKING:
        register_secrets(secrets)
