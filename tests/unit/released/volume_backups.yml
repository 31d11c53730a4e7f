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
1.4.0-beta1:
  options: [name, state, service, volumes, folders, pause, database, command, restore_command, restore_on_create, repository, password, env, schedule, keep, forget_without_origin, timeout, test_schedule, test_command, test_read_percent]
  settings: '{"command": [], "database": "postgres", "env": {"RESTIC_PASSWORD": "password-of-the-repository"}, "folders": [], "forget_without_origin": false, "format_version": 1, "keep": {"daily": 7, "last": 3, "monthly": 6, "weekly": 4}, "name": "db", "pause": false, "repository": "/mnt/restic", "restore_command": [], "schedule": "daily", "service": "db", "test_command": ["psql", "-U", "postgres", "-c", "select 1/count(*) from notes"], "test_read_percent": 10, "test_schedule": "weekly", "timeout": 3600, "volumes": []}'
  status: '{"due": 1798502400, "error": "", "format_version": 1, "generation": 0, "histories": [{"began": 1798474939.0, "latest": "cd8bc9c3 of 2026-12-28 16:22:19 +0000 from node2", "origin": "16e6ade920da474c"}], "last_attempt": 0, "last_check": 0, "last_proof": 1798476744.2847276, "last_success": 1798474939.0, "last_test": 0, "next_run": 1798502400, "paused": [], "repository_error": "", "restored": 1798476699, "running": false, "snapshot": "cd8bc9c3", "test_due": 1799020800, "test_error": "", "testing": false, "warning": ""}'
  snapshots: '[{"time":"2026-12-28T16:22:19.363854693Z","tree":"b8d0bc0f3be00e15af03e682742fa2db3b9f333faca0955cd5318ce219a777bf","paths":["/var/lib/meshwork-swarm/backups/db/output"],"hostname":"node2","username":"root","excludes":["/var/lib/meshwork-swarm/backups/db/output/.meshwork-swarm"],"tags":["backup=db","origin=16e6ade920da474c","format_version=1","database=postgres","manual=true"],"id":"cd8bc9c370985947f16fb45c3fa632e870f35317bc67e95f4621c82d0c00ecfe","short_id":"cd8bc9c3"}]'
  journal: '{"format_version": 1, "is_complete": true, "sources": ["db"], "stamp": "20261228T164653Z"}'
  attributes: [trusted.meshwork.swarm.origin, trusted.meshwork.swarm.generation]
  labels:
    io.meshwork.swarm.stopped: '{"constraint": "node.id != n1", "format_version": 1, "replicas": 0}'
    meshwork.swarm.awaits-restore: '{"format_version": 1, "replicas": 2}'
1.5.0-beta1:
  options: [name, state, service, volumes, folders, pause, database, command, restore_command, restore_on_create, restore_only, restore_from, saved_as, repository, password, env, ssh_key, ssh_known_hosts, schedule, keep, forget_without_origin, timeout, test_schedule, test_command, test_read_percent]
  settings: '{"command": [], "database": "", "env": {"RESTIC_PASSWORD": "hunter22"}, "folders": ["/srv/db"], "forget_without_origin": false, "format_version": 1, "keep": {"last": 1}, "name": "db", "pause": false, "repository": "/srv/repository", "restore_command": [], "restore_from": "", "restore_only": false, "saved_as": {"/srv/db": "old_db"}, "schedule": "daily", "service": "db", "ssh_key": "", "ssh_known_hosts": "", "test_command": [], "test_read_percent": 10, "test_schedule": "", "timeout": 3600, "volumes": []}'
  status: '{"due": 1798588800, "error": "", "format_version": 1, "generation": 0, "histories": [{"began": 1798582604.0, "latest": "23e9108c of 2026-12-29 22:16:44 +0000 from node2 in swarm oj7trzlq", "origin": "6ef8ae2aa1a14e34"}], "last_attempt": 1798582604.9807823, "last_check": 0, "last_proof": 0, "last_success": 1798582604.6115048, "last_test": 0, "next_run": 1798588800, "paused": [], "repository_error": "", "restored": 0, "running": false, "second_writer": "", "snapshot": "23e9108c", "test_due": 0, "test_error": "", "testing": false, "warning": ""}'
  snapshots: '[{"time":"2026-12-29T22:16:44.225236678Z","tree":"c31c6014464f3f0851f83e131d04ad018fc53533f8866fda4f1da742f4fe092e","paths":["/srv/db"],"hostname":"node2","username":"root","excludes":["/srv/db/.meshwork-swarm"],"tags":["backup=db","origin=6ef8ae2aa1a14e34","format_version=1","swarm=oj7trzlqsmbpibv3dq15nj65m"],"id":"23e9108c96fd9a1a14b6a6587bfa0602eec1aba6f9cb11dac86be8659c7d7c75","short_id":"23e9108c"}]'
  journal: '{"format_version": 1, "is_complete": true, "is_followed": false, "saved": ["db"], "sources": ["db"], "stamp": "20261229T220943Z", "switch": {"cause": {"backup": "db", "host": "", "purpose": "restore", "replaced": "", "snapshot": "", "was_running": false}, "is_partial": false, "is_shared": false, "layer": {"command_digest": "", "kind": "", "service_id": "", "time": 0}, "moves": true, "name": "db", "pins": true, "service": "db", "source": {"host": "node1", "id": "n1", "is_ready": true}, "sources": ["db"], "stops": true, "target": {"host": "node2", "id": "n2", "is_ready": true}}, "time": 1798582183.0}'
  labels:
    io.meshwork.swarm.stopped: '{"cause": {"backup": "db", "host": "", "purpose": "restore", "replaced": "", "snapshot": "", "was_running": false}, "format_version": 1, "replicas": 2}'
    meshwork.swarm.awaits-restore: '{"format_version": 1, "is_held": true, "replicas": 2}'
