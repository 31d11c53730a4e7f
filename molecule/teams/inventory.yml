# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The nodes of the lab have only this image.
swarm:
  vars:
    cache_image: meshwork-lab:1
    blog_image: meshwork-lab:1
    blog_port: 8080
