# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# What each release stores for swarm_backups, as its code and restic wrote it, with shorter paths. Add releases; never edit one.
# yamllint disable rule:line-length
---
1.3.0:
  settings: '{"command": [], "env": {"RESTIC_PASSWORD": "sample"}, "folders": ["/srv/db"], "format_version": 1, "keep": {"last": 1}, "name": "db", "pause": true, "repository": "/mnt/restic", "restore_command": [], "schedule": "daily", "service": "db", "timeout": 3600, "volumes": []}'
  status: '{"due": 1798416000, "error": "", "format_version": 1, "last_attempt": 1798332198.3445456, "last_success": 1798332197.240042, "paused": [], "running": false, "snapshot": "e8e474ba"}'
  snapshots: '[{"time":"2026-12-27T00:43:15.99143925Z","tree":"dc5e78403438fb3660c833d90b23ff6f2dff9f2e6f86a6788acc69568d00b23a","paths":["/srv/db"],"hostname":"node2","username":"root","tags":["backup=db","origin=a3423622c09b463b","format_version=1"],"id":"e8e474ba185813bb5cc3cf8f21ed5dd7766a509d87a3dae6882022789a41a0ab","short_id":"e8e474ba"}]'
  attribute: trusted.meshwork.swarm.origin
  stopped:
    io.meshwork.swarm.stopped: '{"format_version": 1, "replicas": 2}'
