# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The descriptions of the variables that all playbooks share. Their types and options are in VARIABLES of _inventory/variables.py.
options:
  swarm_group:
    description: The group with the hosts of the swarm. By default C(swarm).
  swarm_managers_group:
    description: The group of the managers. By default C(swarm_managers).
  swarm_workers_group:
    description: The group of the workers. By default C(swarm_workers).
  swarm_address:
    description: The address or interface at which the other nodes reach the host. By default C(ansible_host), else the name of the host.
  swarm_listen_addr:
    description: The address and port, or the interface, on which a manager listens. The port must be 2377. By default all addresses.
  swarm_data_path_addr:
    description: The address or interface for container traffic. By default C(swarm_address).
  swarm_availability:
    description: Whether the node gets tasks. Without this variable, a new node is V(active), and runs leave the availability as it is.
  swarm_labels:
    description: >-
      The labels of the node. If you delete a label here, the next run removes it from the node.
      Labels that you have set in another way stay, unless C(nodes_merge_labels) is V(false).
  swarm_settings:
    description: The settings of the swarm.
  swarm_signing_ca_key:
    description: The private key of C(signing_ca_cert), in PEM, without a passphrase. Without the key, that certificate needs an external CA.
  swarm_unlock_key:
    description: The unlock key of a swarm with autolock. If unset, C(site) reads it from another live manager.
  swarm_ingress:
    description: The ingress network, which carries the routing mesh.
  swarm_networks:
    description: The networks of the swarm.
  swarm_local_networks:
    description: Networks that exist separately on each host, such as bridges.
  swarm_host_local_networks:
    description: The local networks of one host, in addition to C(swarm_local_networks).
  swarm_gwbridge:
    description: The settings of C(docker_gwbridge), which connects containers to networks outside of the swarm.
  swarm_secrets:
    description: The secrets.
  swarm_configs:
    description: The configs.
  swarm_registries:
    description: The credentials of private registries.
  swarm_images:
    description: How images reach the nodes. With any value, even C({}), the nodes pull each image before its update begins.
    options:
      digests:
        description: Resolve tags to the digests in their registries, on every run. A tag with a new image updates its services.
      copy:
        description: Images that are in no registry, as names or as patterns such as V(shop-*). C(site) copies them to the nodes.
      copy_from:
        description: The host with these images. By default the controller.
      prune:
        description: Remove old versions of the images that no container uses.
  swarm_services:
    description: The services.
  swarm_stacks:
    description: Stacks from Compose files on the controller.
  swarm_containers:
    description: The standalone containers of the host.
  swarm_volumes:
    description: The volumes of the host, and the folders of its bind mounts.
  swarm_backups:
    description: Scheduled backups of volumes, folders and databases, with restic.
  swarm_job_notifications:
    description: The URLs that jobs with a schedule call when they end.
  swarm_attachments:
    description: Connects the containers of other tools to networks of the swarm.
  swarm_published:
    description: Which clients can reach published ports.
  swarm_firewall_state:
    description: V(absent) removes the firewall rules of the collection. Prefer it to C(firewall_state), because other roles use that name, too.
    version_added: 1.6.0
  swarm_floating_addresses:
    description: IP addresses that move to another host if their host fails. An empty list removes them.
  swarm_checks:
    description: HTTP requests that show whether the applications work.
    options:
      service:
        description: The name of the service, with the prefix of its stack. With a URL, the check must pass after each deploy of this service.
      stack:
        description: With a URL, the check must pass after each deploy of this stack.
      port:
        description: A published port of the service, or a port of its containers.
      path:
        description: The path and the query for a service. By default V(/).
      scheme:
        description: The protocol for a service. By default V(http).
      url:
        description: In place of a port, a URL that the controller requests.
      status:
        description: The status codes that pass. By default 200 to 299.
      contains:
        description: A text that the body must contain.
      headers:
        description: The headers of the request.
      timeout:
        description: Seconds for one request. By default V(5).
      validate_certs:
        description: Verify the certificate. By default only for a URL.
  swarm_compare:
    description: Fail if a published port or a check worked before the run, and no longer works after it. By default V(true).
  swarm_compare_timeout:
    description: How many seconds C(swarm_compare) waits for a port or a check. By default V(120).
  swarm_require_answer:
    description: >-
      Fail if a new or changed service or container does not answer on its TCP ports. By default V(true).
      With V(false), the run only reports these ports.
    version_added: 1.10.0
  swarm_progress:
    description: Show the progress of services. By default V(true).
  swarm_task_logs:
    description: Show the last log lines of tasks that exit, or whose check fails. By default only with C(-v), because logs can contain secrets.
  swarm_ignored_variables:
    description: The names of variables that belong to other roles. The collection does not read them, and does not report them as typos.
    version_added: 1.6.0
  swarm_wait_timeout:
    description: >-
      How many seconds each step can take. It is the default of each C(*_wait_timeout).
      Without it, a deploy waits 300 seconds, and other steps 120 to 300.
  swarm_allow_interruption:
    description: >-
      Accept downtime that a run otherwise refuses. You need it to restart a manager in a swarm with only one or two managers.
      It also allows a drain or a new publishing mode that stops a service, and the replacement of a full overlay network.
      It is the default of each C(*_allow_interruption).
  swarm_exclusive:
    description: Remove a service or a network when you delete its entry. Objects of other tools stay. It is the default of each C(*_exclusive).
  swarm_prune_follows:
    description: Set it to V(true) if C(prune) is the last role of your playbook. The other roles then leave their removals to C(prune).
