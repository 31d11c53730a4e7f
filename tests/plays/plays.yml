# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each play runs on two hosts: the manager node1 and the worker node2. README.md explains the fields.
# test_plays.py checks that each pair of a way, an option, a source and a state has a play.

site-new: {state: new, daily: true}
site-check: {state: new, options: [check], source: vault}
site-converged: {state: converged, options: [start-at-task], source: prompt}
site-exclusive: {state: changed, options: [exclusive, when], source: include_vars, daily: true}
site-limit: {state: down, options: [limit], source: vars_files}
site-new-port-on-lost-node: {state: down, options: [exclusive], variables: [converged, changed, new_ports]}

tag-attachments: {tag: attachments, state: converged, options: [when], source: vault, variables: [converged, attachments]}
tag-cluster: {tag: cluster, state: new, options: [start-at-task], source: vars_files}
tag-containers: {tag: containers, state: changed, options: [start-at-task], source: vault}
tag-engine: {tag: engine, state: changed, options: [limit], source: prompt}
tag-firewall: {tag: firewall, state: down, options: [when], source: prompt, extra: {swarm_published: [{port: 8080, sources: [peers]}]}}
tag-floating: {tag: floating, state: converged, options: [check], source: include_vars, extra: {swarm_floating_addresses: [10.97.0.100]}}
tag-host: {tag: host, state: new, options: [limit], source: include_vars}
tag-images: {tag: images, state: changed, variables: [converged, changed, images]}
tag-ingress: {tag: ingress, state: new, arguments: [--tags, cluster], extra: {swarm_ingress: {subnet: 10.20.0.0/24, mtu: 1400}}}
tag-ingress-in-use: {tag: ingress, state: converged, options: [check], extra: {swarm_ingress: {subnet: 10.20.0.0/24, mtu: 1400}}}
tag-networks: {tag: networks, state: changed, options: [exclusive], source: vault}
tag-nodes: {tag: nodes, state: down, options: [start-at-task], source: include_vars}
tag-preflight: {tag: preflight, state: new, options: [exclusive], source: prompt}
tag-services-converged: {tag: services, state: converged}
tag-services: {tag: services, state: down, options: [exclusive], source: vars_files}
tag-stacks: {tag: stacks, state: changed, options: [limit], source: vault}
tag-volume_backups: {tag: volume_backups, state: converged, options: [limit], variables: [converged, backups]}
tag-volumes: {tag: volumes, state: changed, options: [when], source: vars_files}

stack: {playbook: stack, state: down, options: [when], source: vault, extra: {stack: shop}}
service: {playbook: service, state: changed, options: [exclusive, start-at-task], source: prompt, extra: {service: web}}
service-without-swarm: {playbook: service, state: new, options: [when], source: include_vars, extra: {service: web}}
service-dead-port: {playbook: service, state: converged, variables: [converged, dead_port], extra: {service: web}}
restart: {playbook: restart, state: converged, options: [limit], source: vars_files, extra: {service: web}}
scale: {playbook: scale, state: down, options: [check], extra: {scale_services: {web: 3}}}
rollback: {file: manual/rollback.yml, state: changed, extra: {stack: shop}}

validate: {playbook: validate, state: changed, source: vault}
preflight: {playbook: preflight, state: new}
rotate: {playbook: rotate, state: converged, extra: {rotate_secrets: [worker_token, manager_token]}}
rebalance: {playbook: rebalance, state: converged}
reset: {playbook: reset, state: converged, extra: {reset_confirmation: remove the swarm}}
adopt: {playbook: adopt, state: converged, source: vault, extra: {adopt_path: adopted}}
reboot: {playbook: reboot, state: converged, options: [check], extra: {reboot_allow_interruption: true}}

roles-new: {tasks: roles, state: new, options: [check], source: prompt}
roles-converged: {tasks: roles, state: converged, options: [serial], source: vault}
roles-when: {tasks: roles, state: changed, options: [when, start-at-task], variables: [converged, changed], arguments: [--skip-tags, all_at_once]}
roles-exclusive: {tasks: roles, state: changed, options: [exclusive], source: include_vars}
roles-limit: {tasks: roles, state: down, options: [limit, exclusive], source: vars_files}
role-exclusive: {tasks: services, state: changed, options: [exclusive], source: prompt, daily: true}
role-beside-task-files: {tasks: services, state: changed, unrelated: [deploy.yml]}
role-start-inside: {file: own/host.yml, state: changed, arguments: [--start-at-task, Configure kernel modules and sysctls]}
role-results: {file: own/host.yml, state: converged}
role-serial: {tasks: services, state: down, options: [serial]}
role-rescued:
  file: own/rescued_release.yml
  state: converged
  extra: {swarm_secrets: [{name: key, content: second-password}], swarm_configs: [{name: page, src: /etc/page.html}]}
  prints: ' +"msg": "The (?:release has failed|swarm has changed)\."'

entry-points-changed: {tasks: entry_points, state: changed, options: [start-at-task]}
entry-points-converged: {tasks: entry_points, state: converged, options: [exclusive, when], source: vault}
entry-points-check: {tasks: entry_points, state: changed, options: [check], source: vars_files}
entry-points-limit: {tasks: entry_points, state: down, options: [limit], source: prompt}
entry-points-new: {tasks: entry_points, state: new, options: [serial], source: include_vars}
entry-points-by-host: {tasks: entry_points_by_host, state: converged, variables: [converged, by_host]}

modules-new: {tasks: modules, state: new, options: [start-at-task], source: vault}
modules-converged: {tasks: modules, state: converged, options: [when]}
modules-exclusive: {tasks: modules, state: changed, options: [exclusive, serial], source: vars_files}
modules-check: {tasks: modules, state: down, options: [check, limit], source: include_vars}
modules-serial: {tasks: modules, state: converged, options: [serial, limit], source: prompt}

manual-readme: {file: manual/readme.yml, state: converged}
manual-roles: {file: manual/roles.yml, state: new, variables: [images]}
manual-maintenance: {file: manual/maintenance.yml, state: converged}
manual-import: {file: manual/import.yml, state: changed, arguments: [--tags, swarm]}

molecule-default: {file: molecule/default.yml, state: new, variables: [default]}
molecule-teams: {file: molecule/teams.yml, state: new, variables: [teams]}
molecule-encrypted: {file: molecule/encrypted.yml, state: new, variables: [encrypted]}
molecule-data-path: {file: molecule/data-path.yml, state: new, variables: [data-path]}
molecule-ha: {file: molecule/ha.yml, state: down, managers: [node1, node2], extra: {removal_node: node3, removal_force: true}}

workload-site: {state: workload}
backup_volume: {playbook: backup_volume, state: workload}
list_snapshots: {playbook: list_snapshots, state: workload, after: backup_volume, prints: '(?:Backup \w+:|  [0-9a-f]{8}  .+)'}
drill: {playbook: drill, state: workload, after: backup_volume, extra: {restore_volume_backup: files}}
restore_volume: {file: own/restore_volume.yml, state: workload, after: backup_volume, extra: {restore_volume_backup: files}}
undo_restore: {playbook: undo_restore, state: workload, after: restore_volume, extra: {restore_volume_backup: files}}
restore_volume-dump: {file: own/restore_volume.yml, state: workload, after: backup_volume, extra: {restore_volume_backup: dump, restore_volume_node: node1}}
move_volume: {playbook: move_volume, state: workload, extra: {move_volume_service: db, move_volume_node: node1}}
backup-and-restore: {file: own/lost_manager.yml, state: workload, extra: {backup_allow_interruption: true}}

status: {playbook: status, state: workload, after: backup_volume, prints: '(?:node\d|db|web|dump|files)  +[^: ].+'}
doctor: {playbook: doctor, state: workload, after: backup_volume, variables: &reports [workload, reports]}
verify: {playbook: verify, state: workload, variables: *reports}
faults: {file: own/faults.yml, state: workload}
doctor-faults: {playbook: doctor, state: workload, after: faults, variables: *reports}
verify-faults: {playbook: verify, state: workload, after: faults, variables: *reports}

maintenance-in-turn: {file: own/maintenance_in_turn.yml, state: workload, variables: [workload, maintenance]}
maintenance-at-once: {tasks: maintenance_at_once, state: workload, variables: [workload, maintenance]}
