# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The services that `docker stack deploy` (Docker 26.1.5) creates from the files in tests/integration/stacks, as `docker service inspect` shows them.
# Without IDs, empty values, and the defaults that `docker service inspect` adds.
---
story-command_shell:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-command
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Args:
        - sh
        - -c
        - sleep 100000
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-command
      Privileges: {}
    Networks:
      - Aliases:
          - shell
        Target: story-command_default
    Placement: {}
    Resources: {}
story-command_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-command
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Args:
        - '8081'
      Command:
        - /serve
      Dir: /tmp
      Image: meshwork-lab:1
      Init: true
      Labels:
        com.docker.stack.namespace: story-command
      OpenStdin: true
      Privileges: {}
      StopGracePeriod: 2000000000
      StopSignal: SIGINT
      TTY: true
      User: '0'
    Networks:
      - Aliases:
          - web
        Target: story-command_default
    Placement: {}
    Resources: {}
story-configs_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-configs
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Configs:
        - ConfigName: stack-extra-config
          File:
            GID: '0'
            Mode: 292
            Name: extra
            UID: '0'
        - ConfigName: story-configs_site
          File:
            GID: '0'
            Mode: 292
            Name: /etc/site.conf
            UID: '0'
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-configs
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-configs_default
    Placement: {}
    Resources: {}
story-external-network_guest:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-external-network
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-external-network
      Privileges: {}
    Networks:
      - Aliases:
          - guest
        Target: front
      - Aliases:
          - guest
        Target: story-external-network_default
    Placement: {}
    Resources: {}
story-external-volume_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-external-volume
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-external-volume
      Mounts:
        - Source: shared-logs
          Target: /logs
          Type: volume
          VolumeOptions: {}
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-external-volume_default
    Placement: {}
    Resources: {}
story-global-mode_agent:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-global-mode
    team: blue
  Mode:
    Global: {}
  TaskTemplate:
    ContainerSpec:
      Hostname: agent-{{.Node.Hostname}}
      Image: meshwork-lab:1
      Labels:
        app: agent
        com.docker.stack.namespace: story-global-mode
      Privileges: {}
    Networks:
      - Aliases:
          - agent
        Target: story-global-mode_default
    Placement: {}
    Resources: {}
story-health_quiet:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-health
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Healthcheck:
        Test:
          - NONE
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-health
      Privileges: {}
    Networks:
      - Aliases:
          - quiet
        Target: story-health_default
    Placement: {}
    Resources: {}
story-health_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-health
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Healthcheck:
        Interval: 2000000000
        Retries: 3
        StartPeriod: 1000000000
        Test:
          - CMD
          - 'true'
        Timeout: 5000000000
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-health
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-health_default
    Placement: {}
    Resources: {}
story-ignored_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-ignored
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-ignored
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-ignored_default
    Placement: {}
    Resources: {}
story-job_task:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-job
  Mode:
    ReplicatedJob:
      MaxConcurrent: 1
      TotalCompletions: 1
  TaskTemplate:
    ContainerSpec:
      Args:
        - 'true'
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-job
      Privileges: {}
    Networks:
      - Aliases:
          - task
        Target: story-job_default
    Placement: {}
    Resources: {}
story-logging_api:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-logging
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-logging
      Privileges: {}
    LogDriver:
      Name: json-file
      Options:
        max-file: '2'
        max-size: 1m
    Networks:
      - Aliases:
          - api
        Target: story-logging_default
    Placement: {}
    Resources: {}
    RestartPolicy:
      Condition: on-failure
      MaxAttempts: 5
story-logging_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-logging
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-logging
      Privileges: {}
    LogDriver:
      Name: json-file
      Options:
        max-file: '2'
        max-size: 1m
    Networks:
      - Aliases:
          - web
        Target: story-logging_default
    Placement: {}
    Resources: {}
    RestartPolicy:
      Condition: any
story-minimal_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-minimal
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-minimal
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-minimal_default
    Placement: {}
    Resources: {}
story-names_web:
  EndpointSpec:
    Mode: dnsrr
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-names
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      DNSConfig:
        Nameservers:
          - 10.9.9.9
          - 10.9.9.8
        Search:
          - b.example.org
          - a.example.org
      Hosts:
        - 10.1.1.1 zeta
        - 10.1.1.2 alpha
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-names
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-names_default
    Placement: {}
    Resources: {}
story-networks_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-networks
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-networks
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-networks_back
      - Aliases:
          - www
          - shop
          - api
          - web
        Target: story-networks_front
    Placement: {}
    Resources: {}
story-placement_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-placement
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-placement
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-placement_default
    Placement:
      Constraints:
        - node.platform.os == linux
        - node.role == manager
      MaxReplicas: 2
      Preferences:
        - Spread:
            SpreadDescriptor: node.labels.zone
    Resources: {}
story-port-range_web:
  EndpointSpec:
    Mode: vip
    Ports:
      - Protocol: tcp
        PublishMode: ingress
        TargetPort: 8080
      - Protocol: tcp
        PublishMode: ingress
        PublishedPort: 18100
        TargetPort: 8100
      - Protocol: tcp
        PublishMode: ingress
        PublishedPort: 18101
        TargetPort: 8101
      - Protocol: tcp
        PublishMode: ingress
        PublishedPort: 18102
        TargetPort: 8102
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-port-range
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-port-range
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-port-range_default
    Placement: {}
    Resources: {}
story-ports_web:
  EndpointSpec:
    Mode: vip
    Ports:
      - Protocol: udp
        PublishMode: ingress
        PublishedPort: 18053
        TargetPort: 53
      - Protocol: tcp
        PublishMode: ingress
        PublishedPort: 18080
        TargetPort: 8080
      - Protocol: tcp
        PublishMode: ingress
        PublishedPort: 18443
        TargetPort: 8443
      - Protocol: tcp
        PublishMode: host
        PublishedPort: 19100
        TargetPort: 9100
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-ports
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-ports
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-ports_default
    Placement: {}
    Resources: {}
story-resources_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-resources
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-resources
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-resources_default
    Placement: {}
    Resources:
      Limits:
        MemoryBytes: 67108864
        NanoCPUs: 500000000
        Pids: 50
      Reservations:
        MemoryBytes: 8388608
        NanoCPUs: 10000000
story-secrets_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-secrets
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-secrets
      Privileges: {}
      Secrets:
        - File:
            GID: '103'
            Mode: 288
            Name: /etc/key
            UID: '103'
          SecretName: story-secrets_key
        - File:
            GID: '0'
            Mode: 292
            Name: token
            UID: '0'
          SecretName: story-secrets_token
    Networks:
      - Aliases:
          - web
        Target: story-secrets_default
    Placement: {}
    Resources: {}
story-subnet-and-encryption_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-subnet-and-encryption
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-subnet-and-encryption
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-subnet-and-encryption_safe
    Placement: {}
    Resources: {}
story-system_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-system
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      CapabilityAdd:
        - CAP_NET_ADMIN
        - CAP_SYS_TIME
      CapabilityDrop:
        - CAP_MKNOD
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-system
      Privileges: {}
      Sysctls:
        net.ipv4.ip_unprivileged_port_start: '0'
      Ulimits:
        - Hard: 0
          Name: core
          Soft: 0
        - Hard: 2048
          Name: nofile
          Soft: 1024
    Networks:
      - Aliases:
          - web
        Target: story-system_default
    Placement: {}
    Resources: {}
story-two-services_db:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-two-services
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Env:
        - DRAIN=0
        - EMPTY=
        - ZONE=b
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-two-services
      Privileges: {}
    Networks:
      - Aliases:
          - db
        Target: story-two-services_default
    Placement: {}
    Resources: {}
story-two-services_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-two-services
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Env:
        - DB=db
        - MESSAGE=hello
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-two-services
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-two-services_default
    Placement: {}
    Resources: {}
story-updates_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-updates
  Mode:
    Replicated:
      Replicas: 1
  RollbackConfig:
    FailureAction: pause
    Monitor: 5000000000
    Order: stop-first
    Parallelism: 0
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-updates
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-updates_default
    Placement: {}
    Resources: {}
    RestartPolicy:
      Condition: on-failure
      Delay: 2000000000
      MaxAttempts: 3
      Window: 60000000000
  UpdateConfig:
    Delay: 1000000000
    FailureAction: rollback
    Monitor: 2000000000
    Order: start-first
    Parallelism: 2
story-volumes_web:
  EndpointSpec:
    Mode: vip
  Labels:
    com.docker.stack.image: meshwork-lab:1
    com.docker.stack.namespace: story-volumes
  Mode:
    Replicated: {}
  TaskTemplate:
    ContainerSpec:
      Image: meshwork-lab:1
      Labels:
        com.docker.stack.namespace: story-volumes
      Mounts:
        - Source: story-volumes_scratch
          Target: /scratch
          Type: volume
          VolumeOptions:
            Labels:
              com.docker.stack.namespace: story-volumes
        - ReadOnly: true
          Source: /etc/hostname
          Target: /etc/node
          Type: bind
        - Target: /run/cache
          TmpfsOptions:
            SizeBytes: 1048576
          Type: tmpfs
        - Source: story-volumes_data
          Target: /data
          Type: volume
          VolumeOptions:
            DriverConfig:
              Name: local
              Options:
                device: tmpfs
                o: size=1m
                type: tmpfs
            Labels:
              com.docker.stack.namespace: story-volumes
              keep: 'no'
            NoCopy: true
        - Target: /anonymous
          Type: volume
      Privileges: {}
    Networks:
      - Aliases:
          - web
        Target: story-volumes_default
    Placement: {}
    Resources: {}
