# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the options of a service."""

from ansible_collections.meshwork.swarm.plugins.doc_fragments.container import CONTAINER_OPTIONS


class ModuleDocFragment:
    """The option `services`, with one suboption for each row of the option table, and the others."""

    DOCUMENTATION = r"""
options:
  services:
    description:
      - The services to manage.
      - Lists and dictionaries replace the existing ones, so an empty list removes all entries. Without O(services[].exact), an option with
        suboptions, such as C(limits), changes only those that it has.
      - Durations need a unit, such as V(10s), V(1m30s) or V(500ms). Sizes are bytes, or have a unit, such as V(512M), V(1.5g) or V(1GiB).
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description:
          - The name of the service.
        type: str
        required: true
      state:
        description:
          - Whether the service should exist.
        type: str
        choices: [present, absent]
        default: present
      exact:
        description:
          - Whether the entry defines the whole service. Options that are not set then get their defaults on an existing service, too. Only
            the number of replicas and the pin stay.
          - In the task of a module, the default is V(false). In the inventory and in the roles, an entry with O(services[].image) and
            without O(services[].stack) is exact. It needs V(true) only to remove settings from a service that it does not own.
        type: bool
      recreate:
        description:
          - Allow the module to remove the service and to create it again if an option has changed that cannot be changed on an existing
            service. This is only O(services[].mode). The new service keeps all options that are not set.
          - The tasks of the old service stop before the new ones start. If the run is interrupted between the two, the next run creates the
            service only with the options in the entry.
        type: bool
        default: false
      force:
        description:
          - Replace all tasks of the service even without a change, as C(docker service update --force) does. A job runs again. This is a
            change in each run. With O(services[].image), a service that is no database also gets the newest build of its tag.
          - If the service does not exist yet, the module creates it, and its tasks start only once.
        type: bool
        default: false
      on_failure:
        description:
          - What to do if the tasks of an updated service do not run within O(wait_timeout), or if Docker stops the update. The module fails
            in each case, with the errors of the tasks.
          - V(fail) changes nothing more. Docker follows O(services[].update_config.failure_action), and continues an update that is only
            slow.
          - V(rollback) restores the previous version of the service, and waits for the rollback, again up to O(wait_timeout). It also
            rolls back an update that Docker has paused before this run. New services are not rolled back.
          - V(pause) sets O(services[].update_config.failure_action=pause). Docker then pauses the update if a task fails. It cannot pause
            an update that is only slow.
          - V(rollback_all) also rolls back the other services that the module has updated. If it has updated at least
            one service and removed none, it also removes the services that it has created. The plan refuses a release that both
            creates a service with writable data and changes another one. Jobs are not undone.
            With C(async), it is the same as V(rollback).
          - Jobs support only V(fail) and V(rollback_all), because they have no updates.
        type: str
        choices: [fail, pause, rollback, rollback_all]
        default: fail
      failure_timeout:
        description:
          - How many seconds the module waits without progress. If no task of any listed service has started to run for this long, the next
            failure of a task fails the module.
          - Without it, the module waits until O(wait_timeout), since a program can keep exiting until another service is ready.
          - It is also the time in which the ports and checks of a running service must answer, 40 seconds if it is not set.
          - With V(0), the module waits until O(wait_timeout) in both cases.
        type: int
        version_added: 1.3.0
      check_image:
        description:
          - Before it starts new tasks or changes credentials, the module asks the registry for the image, and stores the digest of its tag
            in the service. It changes nothing if the registry refuses new credentials, or an image that the nodes must pull. If the
            registry does not answer, the module warns, and fails only if the service must get the newest build.
          - V(false) turns this off, for example for an image that you have loaded on the workers. The service then has exactly the
            image of the entry, and loses a stored digest.
        type: bool
        version_added: 1.4.0
      _defined_by:
        description: Private. The entry is exact, and has this owner.
        type: str
        version_added: 2.0.0
      _unasked:
        description: Private. Why a stack without C(prune) no longer has the service.
        type: str
        version_added: 2.0.0
      _deploy:
        description: Private. The deploy of the stack, for the record of the release.
        type: dict
        version_added: 1.6.0
      _earlier_release:
        description: Private. Return the service to the release before the last deploy, for the playbook C(rollback).
        type: bool
        version_added: 1.6.0
      stack:
        description:
          - The name of the stack to which the service belongs, if C(docker stack deploy) created it.
          - Without this option, you can change most options of such a service. The next C(docker stack deploy) overwrites those that are
            in the compose file, and the module warns about it. To change the image or the mode of the service, or to remove it, set this
            option.
          - The module fails if the service belongs to another stack, or to none.
        type: str
      image:
        description:
          - The image. If it has no digest, the digest is not compared. C(nginx), C(nginx:latest) and C(docker.io/library/nginx) are the
            same. Required for a new service.
        type: str
      mode:
        description:
          - V(replicated) runs the number of tasks in O(services[].replicas), V(global) one task on each node. V(replicated-job) and
            V(global-job) run tasks until they have completed, and again after each change of the service.
          - The mode of an existing service can only change with O(services[].recreate). The default of Docker is V(replicated).
        type: str
        choices: [replicated, global, replicated-job, global-job]
      replicas:
        description:
          - The number of tasks of a replicated service. A new service has one.
        type: int
      total_completions:
        description:
          - How many tasks of a replicated job must complete. The default is O(services[].max_concurrent).
        type: int
      max_concurrent:
        description:
          - How many tasks of a replicated job run at the same time. The default is 1.
        type: int
      labels:
        description:
          - The labels of the service. They replace all existing ones, except for those of its stack (C(com.docker.stack.)).
        type: dict
      team:
        description:
          - The team of the service, for networks with C(allowed_teams). It is stored as the label C(io.meshwork.swarm.team).
          - A change restarts no task. An empty string removes it.
        type: str
        version_added: 1.2.0
      pinned:
        description:
          - Keep the service on the node that has its data, also if this node fails. The module adds a constraint on the hostname.
          - The module chooses the node on which the tasks run. Without tasks, it prefers the node to which a service of this name was
            pinned, and then the node of the services with the same volume or folder. Otherwise, it takes the node with the fewest pinned
            services.
          - Without this option, a service with one replica and writable local data is pinned for as long as it has this data.
            More replicas then need this option. For a database, V(false) needs the label C(meshwork.swarm.abandon) to end this pin.
          - A change restarts no task. V(true) stays until this option is V(false), also with O(services[].exact).
        type: bool
        version_added: 1.3.0
      container_labels:
        description:
          - The labels of the containers. They replace all existing ones, except for those of the stack.
        type: dict
      isolation:
        description:
          - The isolation of containers on Windows.
        type: str
        choices: [default, process, hyperv]
      secrets:
        description:
          - The secrets that the containers get as files. They replace all existing ones.
        type: list
        elements: dict
        suboptions:
          source:
            description:
              - The name of the secret.
            type: str
            required: true
          target:
            description:
              - The name of the file below C(/run/secrets), or an absolute path. The default is the name of the secret.
            type: str
          uid:
            description:
              - The owner of the file. The default is V(0).
            type: str
          gid:
            description:
              - The group of the file. The default is V(0).
            type: str
          mode:
            description:
              - The file mode in quotes, such as V('0440'). The default is V('0444').
            type: raw
      configs:
        description:
          - The configs that the containers get as files. They replace all existing ones.
        type: list
        elements: dict
        suboptions:
          source:
            description:
              - The name of the config.
            type: str
            required: true
          target:
            description:
              - The path of the file. The default is C(/) with the name of the config.
            type: str
          uid:
            description:
              - The owner of the file. The default is V(0).
            type: str
          gid:
            description:
              - The group of the file. The default is V(0).
            type: str
          mode:
            description:
              - The file mode in quotes, such as V('0440'). The default is V('0444').
            type: raw
      credential_spec:
        description:
          - The credential spec of a managed service account on Windows, as V(config://NAME), V(file://NAME) or V(registry://NAME). An empty
            string removes it.
        type: str
      networks:
        description:
          - The networks of the service. They replace all existing ones. A network that stays keeps the options that are not set.
        type: list
        elements: dict
        suboptions:
          name:
            description:
              - The name of the network.
            type: str
            required: true
          aliases:
            description:
              - Additional DNS names of the service on this network.
            type: list
            elements: str
          driver_opts:
            description:
              - Driver options for this endpoint.
            type: dict
      endpoint_mode:
        description:
          - V(vip) gives the service one virtual IP address. With V(dnsrr), DNS returns the addresses of the tasks. V(dnsrr) does not work
            with ports in ingress mode.
        type: str
        choices: [vip, dnsrr]
      publish:
        description:
          - The published ports. They replace all existing ones.
          - Two services can only publish the same port if both use host mode. In host mode, only one task on each node can use a port.
        type: list
        elements: dict
        suboptions:
          target_port:
            description:
              - The port in the container, or a range such as V(8000-8005).
            type: str
            required: true
          published_port:
            description:
              - The port on the nodes, or a range with as many ports as O(services[].publish[].target_port). A range with a single target
                port publishes this port several times.
              - If unset, the swarm chooses a port and keeps it. The return value RV(ports) shows it.
            type: str
          protocol:
            description:
              - The protocol.
            type: str
            choices: [tcp, udp, sctp]
            default: tcp
          mode:
            description:
              - V(ingress) publishes the port on every node (routing mesh), V(host) only on nodes that run a task.
            type: str
            choices: [ingress, host]
            default: ingress
          name:
            description:
              - A name for the port. Docker stores it, but does not use it.
            type: str
      update_config:
        description:
          - How Docker replaces the tasks in an update. Not for jobs.
        type: dict
        suboptions: &update_options
          parallelism:
            description:
              - How many tasks Docker replaces at the same time. V(0) means all.
            type: int
          delay:
            description:
              - The time between two groups of tasks, such as V(10s).
            type: str
          failure_action:
            description:
              - What Docker does if too many tasks fail.
            type: str
            choices: [pause, continue, rollback]
          monitor:
            description:
              - How long Docker monitors each new task for failures, such as V(10s). V(0s) means the default, five seconds.
            type: str
          max_failure_ratio:
            description:
              - The fraction of tasks that may fail, from 0 to 1.
            type: float
          order:
            description:
              - Whether Docker first stops the old task or first starts the new one. With a port in host mode, V(start-first) needs a node
                on which this port is free.
            type: str
            choices: [stop-first, start-first]
      rollback_config:
        description:
          - How Docker replaces the tasks in a rollback. Not for jobs.
        type: dict
        suboptions: *update_options
      restart_policy:
        description:
          - Whether Docker restarts a task that has ended.
        type: dict
        suboptions:
          condition:
            description:
              - When Docker restarts the task.
            type: str
            choices: [none, on-failure, any]
          delay:
            description:
              - The time before a restart.
            type: str
          max_attempts:
            description:
              - The maximum number of restarts. V(0) means no limit.
            type: int
          window:
            description:
              - The time in which Docker counts the restarts.
            type: str
      placement:
        description:
          - On which nodes the tasks can run.
        type: dict
        suboptions:
          constraints:
            description:
              - Constraints that a node must meet, such as V(node.labels.zone == a). If no node meets them, the module shows a warning.
            type: list
            elements: str
          preferences:
            description:
              - Labels over whose values Docker spreads the tasks evenly. The first one has priority.
            type: list
            elements: dict
            suboptions:
              spread:
                description:
                  - The label, such as V(node.labels.zone).
                type: str
                required: true
          platforms:
            description:
              - The platforms that the image supports.
            type: list
            elements: dict
            suboptions:
              os:
                description:
                  - The operating system, such as V(linux).
                type: str
                required: true
              architecture:
                description:
                  - The architecture, such as V(amd64).
                type: str
                required: true
          replicas_max_per_node:
            description:
              - The maximum number of tasks on one node. V(0) means no limit. With C(start-first), updates need room for one more task.
            type: int
      limits:
        description:
          - The resource limits of each task.
        type: dict
        suboptions:
          cpus:
            description:
              - The number of CPUs, such as V(0.5) or V(500m). V(0) means no limit.
            type: str
          memory:
            description:
              - The memory, such as V(512M). V(0) means no limit.
            type: str
          pids:
            description:
              - The number of processes. V(0) or V(-1) means no limit.
            type: int
          swap:
            description:
              - The swap space in addition to O(services[].limits.memory), which must be set, such as V(1G). V(0) means no swap, and V(-1)
                no limit. Needs Docker 29.0.
            type: str
          memory_swappiness:
            description:
              - How readily the kernel swaps the memory of a task, from V(0) to V(100). V(-1) means the default of the node.
                Needs Docker 29.0.
            type: int
      reservations:
        description:
          - The resources that a node must have available for each task.
        type: dict
        suboptions:
          cpus:
            description:
              - The number of CPUs, such as V(0.5) or V(500m).
            type: str
          memory:
            description:
              - The memory, such as V(512M).
            type: str
          generic_resources:
            description:
              - User-defined resources of the nodes and the number for each task, such as V(gpu) with 1. They replace all existing ones.
            type: dict
"""
    DOCUMENTATION += CONTAINER_OPTIONS
