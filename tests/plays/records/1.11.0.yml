# yamllint disable-file
# What the plays did with commit f6e2b8d9. `make record-plays` writes this file; never edit it.
# A play or a subject with the value `same` is as in the release before.
---
site-new: same
site-check: same
site-converged: same
site-exclusive: same
site-limit: same
site-new-port-on-lost-node: same
tag-attachments: same
tag-cluster: same
tag-containers: same
tag-engine: same
tag-firewall: same
tag-floating: same
tag-host: same
tag-images: same
tag-ingress: same
tag-ingress-in-use: same
tag-networks: same
tag-nodes: same
tag-preflight: same
tag-services-converged: same
tag-services: same
tag-stacks: same
tag-volume_backups: same
tag-volumes: same
stack: same
service: same
service-without-swarm: same
service-dead-port: same
restart: same
scale: same
rollback: same
validate: same
preflight: same
rotate: same
rebalance: same
reset: same
adopt: same
reboot: same
roles-new: same
roles-converged: same
roles-when: same
roles-exclusive: same
roles-limit: same
role-exclusive: same
role-beside-task-files: same
role-start-inside: same
role-results: same
role-serial: same
entry-points-changed: same
entry-points-converged: same
entry-points-check: same
entry-points-limit: same
entry-points-new: same
entry-points-by-host: same
modules-new: same
modules-converged: same
modules-exclusive: same
modules-check: same
modules-serial: same
manual-readme: same
manual-roles:
  node1 Engine configs meshwork.swarm.release.HEX.1: same
  node1 Engine images: [CREATE, query.fromImage=api, query.tag=1.4, CREATE, query.fromImage=nginx, query.tag=1.27]
  node1 Engine networks ID: same
  node1 Engine networks back: same
  node1 Engine networks ingress: same
  node1 Engine networks shop_default: same
  node1 Engine nodes node1: same
  node1 Engine services shop_api: same
  node1 Engine services web: same
  node1 Engine swarm: same
  node2 Engine images: same
  node2 Engine swarm: same
  run: same
manual-maintenance: same
manual-import: same
molecule-default: same
molecule-teams: same
molecule-encrypted: same
molecule-data-path: same
molecule-ha: same
workload-site: same
backup_volume: same
list_snapshots: same
drill: same
restore_volume: same
undo_restore: same
restore_volume-dump: same
move_volume: same
backup-and-restore: same
status: same
doctor: same
verify: same
faults: same
doctor-faults:
  report doctor.json: &id001
  - 'finding: format_version=1, id=F01, host=node2, subject=4789/udp, outside_docker=false, commands.0.hosts=["node2"], commands.0.line=nft delete rule inet other in handle 2, may_interrupt=false'
  - 'finding: format_version=1, id=F28, host=node1, subject=net.ipv4.ip_forward, repair.commands.0=["sysctl", "-w", "net.ipv4.ip_forward=1"], repair.undo.0=["sysctl", "-w", "net.ipv4.ip_forward=0"], outside_docker=false, commands.0.hosts=["node1"], commands.0.line=sysctl -w net.ipv4.ip_forward=1, may_interrupt=false'
  report doctor.prom: same
  run: same
verify-faults:
  report doctor.json: *id001
  report doctor.prom: same
  report verify.json: same
  run: same
maintenance-in-turn: same
maintenance-at-once: same
