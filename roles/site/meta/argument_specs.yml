# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Make the hosts, the swarm and its services match their variables, with one plan
    version_added: 3.0.0
    description:
      - Reads all hosts, shows one plan, locks the swarm, and runs the phases that have steps. The playbook C(site) is a play with this role.
      - It takes the variables of the inventory and of the other roles, and those of a review, such as C(site_approved_plan).
    options: {}
