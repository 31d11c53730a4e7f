# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the input of filters that compare the hosts of an inventory."""


class ModuleDocFragment:
    """The input of these filters."""

    DOCUMENTATION = r"""
options:
  _input:
    description:
      - The variables of each host, after the role P(meshwork.swarm.live_manager#role) has read the hosts.
    type: list
    elements: dict
    required: true
"""
