# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The playbooks stack and service take these variables, too.
options:
  site_plan_path:
    description: A file on the controller for the plan as JSON.
    type: str
  site_plan_markdown_path:
    description:
      - A file on the controller for the plan as Markdown. With C(--diff), it also has each changed object before and after.
      - A very long plan is cut to fit into a comment, and says so.
    type: str
  site_fail_on_changes:
    description: Fail if the plan has changes. The run then changes nothing, also without C(--check). New registry credentials alone do not count.
    type: bool
    default: false
  site_approved_plan:
    description: The JSON file of the reviewed plan. The run continues only if its own plan is the same.
    type: str
