# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names under which the checks of connections are registered."""

from __future__ import annotations

from .checks_flows import check_flows, flow_hints

check_user_rules = check_flows
user_rule_hints = flow_hints
