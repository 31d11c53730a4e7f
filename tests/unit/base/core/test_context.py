# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each family of modules has its own fields, and those of all families travel in one record."""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.context import FirewallContext, ServicesContext, packed

PRIVATE = {"_run": {"id": "r1"}, "_only_limits": True, "_noted": []}
OPTIONS = {"state": "present", "warned": True, "_timeout_name": None, **PRIVATE}


def test_a_family_has_its_own_fields_and_the_shared_ones():
    assert FirewallContext.of(OPTIONS) == FirewallContext(run={"id": "r1"}, only_limits=True)
    assert ServicesContext.of(OPTIONS) == ServicesContext(run={"id": "r1"}, noted=[])
    assert not hasattr(ServicesContext.of(OPTIONS), "only_limits")


def test_the_fields_of_all_families_travel_in_one_record():
    assert packed(OPTIONS) == {"state": "present", "warned": True, "_context": PRIVATE}
