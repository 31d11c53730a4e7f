# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml also has the variables whose defaults follow from the inventory.
firewall_state: present
firewall_backend: auto
firewall_persistent: true
firewall_keep_rules: true
firewall_confirm_within: 60
firewall_restart_docker: true
