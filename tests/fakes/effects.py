# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans whose record the controller has stored."""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import returned_effects
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.records import without_effects


def plan_with(module, before, after):
    """Return the plan of a module for these changed objects, as a later task sees it."""
    return without_effects(returned_effects(module, before, after))
