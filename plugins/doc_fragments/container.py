# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the options of a standalone container."""

CONTAINER_OPTIONS = r"""
      command:
        description:
          - Replaces the entrypoint of the image. A single string is split into words, as in a shell.
        type: list
        elements: str
      args:
        description:
          - The arguments of the entrypoint. Use a list. A string with spaces is refused, unless it begins with an option such as
            V(--port 80).
        type: list
        elements: str
      env:
        description:
          - The environment variables. They replace all existing ones. Their values are never shown.
          - Results have the placeholder V((hidden\)) for each value. If you pass this placeholder in any option, the current value stays.
          - A variable without a value removes the variable of the image.
        type: dict
      hostname:
        description:
          - The hostname of the container. For a service, it can be a template such as V({{.Node.Hostname}}).
        type: str
      user:
        description:
          - The user that runs the process.
        type: str
      groups:
        description:
          - Additional groups of the process.
        type: list
        elements: str
      working_dir:
        description:
          - The working directory of the process.
        type: str
      tty:
        description:
          - Allocate a pseudo-terminal.
        type: bool
      stdin:
        description:
          - Keep the standard input open.
        type: bool
      init:
        description:
          - Run an init process in the container. If unset, the C(init) setting in C(daemon.json) of the host decides.
        type: bool
      read_only:
        description:
          - Make the root filesystem of the container read-only.
        type: bool
      stop_signal:
        description:
          - The signal that stops the container.
        type: str
      stop_grace_period:
        description:
          - How long Docker waits for a container to stop before it kills it, such as V(10s).
        type: str
      mounts:
        description:
          - The mounts of the container. They replace all existing ones. An existing mount with the same target keeps the options that are
            not set, unless its type changes.
        type: list
        elements: dict
        suboptions:
          target:
            description:
              - The path in the container.
            type: str
            required: true
          type:
            description:
              - The type of the mount. The default is V(volume). V(cluster) is a CSI volume, and needs Docker 23.0.
            type: str
            choices: [bind, volume, tmpfs, npipe, cluster]
          source:
            description:
              - A directory on the host, or the name of a volume. If unset, each container gets an anonymous volume.
            type: str
          read_only:
            description:
              - Mount it read-only.
            type: bool
          bind_options:
            description:
              - For mounts of type V(bind).
            type: dict
            suboptions:
              propagation:
                description:
                  - The bind propagation.
                type: str
                choices: [private, rprivate, shared, rshared, slave, rslave]
              non_recursive:
                description:
                  - Do not include other mounts below the source.
                type: bool
          volume_options:
            description:
              - For mounts of type V(volume).
            type: dict
            suboptions:
              no_copy:
                description:
                  - Do not copy the files of the image into a new volume.
                type: bool
              labels:
                description:
                  - The labels of a new volume.
                type: dict
              driver:
                description:
                  - The driver of a new volume.
                type: str
              driver_opts:
                description:
                  - The options of the driver.
                type: dict
              subpath:
                description:
                  - The directory in the volume to mount. Needs Docker 26.0.
                type: str
          tmpfs_options:
            description:
              - For mounts of type V(tmpfs).
            type: dict
            suboptions:
              size:
                description:
                  - The size, such as V(64M).
                type: str
              mode:
                description:
                  - The file mode in quotes, such as V('1777').
                type: raw
              options:
                description:
                  - V(exec) or V(noexec), the only supported mount options. Needs Docker 27.0.
                type: list
                elements: str
      healthcheck:
        description:
          - The health check of the container. The module waits until it is healthy. A task gets no traffic before that.
        type: dict
        suboptions:
          disable:
            description:
              - Disable the health check of the image.
            type: bool
          test:
            description:
              - The command, such as C(["CMD", "wget", "-q", "-O", "-", "http://localhost/"]) or C(["CMD-SHELL", "pgrep app"]).
            type: list
            elements: str
          interval:
            description:
              - The time between two checks.
            type: str
          timeout:
            description:
              - The maximum duration of a check.
            type: str
          retries:
            description:
              - How many consecutive failures make the container unhealthy.
            type: int
          start_period:
            description:
              - The time after the start in which failures do not count.
            type: str
          start_interval:
            description:
              - The time between two checks in the start period. Needs Docker 25.0.
            type: str
      hosts:
        description:
          - Entries for C(/etc/hosts) in the container, as host names with an address or a list of addresses. They replace all existing
            ones.
          - The address V(host-gateway) is that of the node on which the container runs.
        type: dict
      dns:
        description:
          - The DNS settings of the container, for names outside of the swarm.
        type: dict
        suboptions:
          nameservers:
            description:
              - The addresses of the name servers, in the order of their use.
            type: list
            elements: str
          search:
            description:
              - The search domains.
            type: list
            elements: str
          options:
            description:
              - The resolver options, such as V(ndots:2).
            type: list
            elements: str
      sysctls:
        description:
          - The kernel parameters in the namespaces of the container. They replace all existing ones.
        type: dict
      cap_add:
        description:
          - Linux capabilities to add, such as V(NET_ADMIN). They replace all existing ones.
        type: list
        elements: str
      cap_drop:
        description:
          - Linux capabilities to drop. They replace all existing ones. V(ALL) drops all.
        type: list
        elements: str
      ulimits:
        description:
          - The resource limits of the processes. They replace all existing ones.
        type: list
        elements: dict
        suboptions:
          name:
            description:
              - The name of the limit, such as V(nofile).
            type: str
            required: true
          soft:
            description:
              - The soft limit, or V(-1) for no limit. The default is the hard limit.
            type: int
          hard:
            description:
              - The hard limit, or V(-1) for no limit. The default is the soft limit.
            type: int
      oom_score_adj:
        description:
          - The OOM score adjustment, from -1000 to 1000. The kernel kills processes with a high score first.
          - A service needs Docker 27.0 for it.
        type: int
      selinux:
        description:
          - The SELinux context of the container.
        type: dict
        suboptions:
          disable:
            description:
              - Disable SELinux for the container.
            type: bool
          user:
            description:
              - The user of the context.
            type: str
          role:
            description:
              - The role of the context.
            type: str
          type:
            description:
              - The type of the context.
            type: str
          level:
            description:
              - The level of the context.
            type: str
      seccomp:
        description:
          - The seccomp profile, which limits the system calls of the container. A service needs Docker 25.0 for it.
        type: dict
        suboptions:
          mode:
            description:
              - V(default) uses the profile of Docker, V(unconfined) none, and V(custom) your own.
            type: str
            choices: [default, unconfined, custom]
          profile:
            description:
              - The profile for mode V(custom).
            type: json
      apparmor:
        description:
          - Whether to use the default AppArmor profile of Docker. A service needs Docker 25.0 for it.
        type: str
        choices: [default, disabled]
      no_new_privileges:
        description:
          - Prevent processes from gaining new privileges, for example through setuid. A service needs Docker 25.0 for it.
        type: bool
      logging:
        description:
          - Where the output of the container goes. If unset, C(daemon.json) decides.
        type: dict
        suboptions:
          driver:
            description:
              - The logging driver.
            type: str
          options:
            description:
              - The options of the driver. They replace all existing ones.
            type: dict
"""
"""The suboptions that a service has, too. The fragments append them with `+=`, since ansible-test reads each assigned value as text."""


class ModuleDocFragment:
    """The option `containers`, and the options of all modules that connect containers to networks."""

    DOCUMENTATION = r"""
options:
  containers:
    description:
      - The containers of this host. They start in the order of the list.
      - Without O(containers[].exact), options that are not set stay unchanged, also if the container is recreated. Lists and dictionaries
        replace the existing ones.
        An option with suboptions, such as C(limits), changes only those that it has.
      - Durations need a unit, such as V(10s). Sizes are bytes, or have a unit, such as V(512M).
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description:
          - The name of the container.
        type: str
        required: true
      state:
        description:
          - V(present) is a running container, and V(stopped) one that exists but does not run.
          - V(absent) removes the container. Its volumes stay.
        type: str
        choices: [present, stopped, absent]
        default: present
      exact:
        description:
          - Whether the entry, which needs an image, defines the whole container. Options that are not set then get their defaults.
          - In the task of a module, the default is V(false). In the inventory and in the role, an entry with O(containers[].image) is
            exact. It needs V(true) only to remove settings from a container that it does not own.
        type: bool
        version_added: 2.0.0
      _defined_by:
        description: Private. The entry is exact, and has this owner.
        type: str
        version_added: 2.0.0
      recreate:
        description:
          - Allow the module to recreate the container if it differs, although this collection has not created it.
        type: bool
        default: false
      image:
        description:
          - The image. Required for a new container. The module pulls it if the host does not have it. It compares only the name, so use a
            new tag or digest for a new version.
        type: str
      labels:
        description:
          - The labels of the container. They replace all existing ones, except for those of the image.
        type: dict
      team:
        description:
          - The team of the container, for networks with C(allowed_teams). It is stored as the label C(io.meshwork.swarm.team).
        type: str
      restart:
        description:
          - When Docker starts the container again. A new container gets V(unless-stopped), so that it starts at boot.
        type: str
        choices: ["no", always, unless-stopped, on-failure]
      networks:
        description:
          - The networks of the container. They replace all existing ones. A new container without this option is on V(bridge).
        type: list
        elements: dict
        suboptions:
          name:
            description:
              - A local network, an attachable network of the swarm, or one of V(bridge), V(host) and V(none).
            type: str
            required: true
          aliases:
            description:
              - More DNS names of the container on this network.
            type: list
            elements: str
          ipv4_address:
            description:
              - The fixed address on this network. With an empty value, Docker chooses it.
            type: str
          ipv6_address:
            description:
              - The fixed IPv6 address on this network.
            type: str
          driver_opts:
            description:
              - Driver options for this endpoint.
            type: dict
      publish:
        description:
          - The published ports. They replace all existing ones.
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
              - The port on the host, or a range. If unset, Docker chooses one at each start.
            type: str
          protocol:
            description:
              - The protocol.
            type: str
            choices: [tcp, udp, sctp]
            default: tcp
          host_ip:
            description:
              - The only address of the host on which the port answers, such as V(127.0.0.1).
            type: str
      devices:
        description:
          - The devices of the host that the container gets. They replace all existing ones.
        type: list
        elements: dict
        suboptions:
          source:
            description:
              - The path on the host.
            type: str
            required: true
          target:
            description:
              - The path in the container. The default is the same path.
            type: str
          permissions:
            description:
              - Whether the container can read (V(r)), write (V(w)) and create (V(m)) the device. The default is V(rwm).
            type: str
      privileged:
        description:
          - Give the container all capabilities and all devices. It can then do all that root can do on the host.
        type: bool
      limits:
        description:
          - The resources that the container can use. V(0) removes a limit.
        type: dict
        suboptions:
          cpus:
            description:
              - The number of processors, such as V(0.5).
            type: str
          memory:
            description:
              - The memory, such as V(512M).
            type: str
          pids:
            description:
              - The number of processes.
            type: int
          swap:
            description:
              - The swap in addition to O(containers[].limits.memory), or V(-1) for no limit.
            type: str
      reservations:
        description:
          - The resources that the container keeps when the host is short of them.
        type: dict
        suboptions:
          memory:
            description:
              - The memory, such as V(256M).
            type: str
"""
    DOCUMENTATION += CONTAINER_OPTIONS

    NETWORKS = r"""
options:
  cluster_info:
    description:
      - The result of M(meshwork.swarm.cluster_info) on a live manager, with O(meshwork.swarm.cluster_info#module:gather=networks) and
        V(attachments). It is not needed on a manager.
      - The Engine of a worker lists a network of the swarm only if a container uses it there. With this option, the module can refuse
        missing networks, networks that are not attachable and addresses in use. It also repairs attachments that the swarm has not
        registered.
    type: dict
  planned_networks:
    description:
      - The names of attachable networks that an earlier task creates. In check mode, the module plans as if they existed.
    type: list
    elements: str
    default: []
"""
