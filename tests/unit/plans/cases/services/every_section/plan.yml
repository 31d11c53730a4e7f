---
steps:
  - action: create
    description: 'create service web: nginx:1.27, 2 replicas, mounts data:/data /srv/www:/srv:ro tmpfs:/tmp, secrets password other,
      configs site, constraints node.role == manager'
    call: POST /services/create
    body:
      Name: web
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
          Groups:
            - www
          TTY: true
          OpenStdin: true
          Mounts:
            - Type: volume
              Target: /data
              Source: data
              VolumeOptions:
                NoCopy: true
                Labels:
                  a: b
                DriverConfig:
                  Name: local
                  Options:
                    o: x
            - Type: bind
              Target: /srv
              Source: /srv/www
              ReadOnly: true
              BindOptions:
                Propagation: rslave
            - Type: tmpfs
              Target: /tmp
              TmpfsOptions:
                SizeBytes: 67108864
                Mode: 1023
          Secrets:
            - File:
                UID: '0'
                GID: '0'
                Mode: 256
                Name: password
              SecretName: password
              SecretID: s1
            - File:
                UID: '33'
                GID: '0'
                Mode: 292
                Name: token
              SecretName: other
              SecretID: s2
          Configs:
            - Runtime: {}
              ConfigName: account
              ConfigID: c2
            - File:
                UID: '0'
                GID: '0'
                Mode: 292
                Name: /site
              ConfigName: site
              ConfigID: c1
          Privileges:
            CredentialSpec:
              Config: c2
            SELinuxContext:
              Level: s0:c1
          Healthcheck:
            Test:
              - NONE
          Hosts:
            - 10.0.0.5 db
            - fd00::5 db
            - 10.0.0.6 cache
          DNSConfig:
            Nameservers:
              - 10.0.0.2
            Search:
              - lab
            Options:
              - ndots:2
          Sysctls:
            net.core.somaxconn: '1024'
          CapabilityAdd:
            - CAP_NET_ADMIN
          CapabilityDrop:
            - ALL
          Ulimits:
            - Name: nofile
              Soft: 1024
              Hard: 4096
            - Name: core
              Soft: 0
              Hard: 0
            - Name: memlock
              Soft: -1
              Hard: -1
        Placement:
          Constraints:
            - node.role == manager
          Preferences:
            - Spread:
                SpreadDescriptor: node.labels.zone
          Platforms:
            - OS: linux
              Architecture: amd64
          MaxReplicas: 2
        Resources:
          Limits:
            NanoCPUs: 500000000
            MemoryBytes: 1073741824
            Pids: 100
          Reservations:
            NanoCPUs: 250000000
            GenericResources:
              - DiscreteResourceSpec:
                  Kind: gpu
                  Value: 1
      Mode:
        Replicated:
          Replicas: 2
gone: []
after:
  web:
    mode: replicated
    replicas: 2
    image: nginx:1.27@sha256:1
    groups:
      - www
    tty: true
    stdin: true
    read_only: false
    stop_grace_period: 10s
    mounts:
      - target: /data
        type: volume
        source: data
        volume_options:
          no_copy: true
          labels:
            a: b
          driver: local
          driver_opts:
            o: x
      - target: /srv
        type: bind
        source: /srv/www
        read_only: true
        bind_options:
          propagation: rslave
      - target: /tmp
        type: tmpfs
        tmpfs_options:
          size: 64M
          mode: '1777'
    secrets:
      - source: password
        target: password
        uid: '0'
        gid: '0'
        mode: '0400'
      - source: other
        target: token
        uid: '33'
        gid: '0'
        mode: '0444'
    configs:
      - source: site
        target: /site
        uid: '0'
        gid: '0'
        mode: '0444'
    credential_spec: config://account
    healthcheck:
      disable: true
    hosts:
      db:
        - 10.0.0.5
        - fd00::5
      cache: 10.0.0.6
    dns:
      nameservers:
        - 10.0.0.2
      search:
        - lab
      options:
        - ndots:2
    sysctls:
      net.core.somaxconn: '1024'
    cap_add:
      - CAP_NET_ADMIN
    cap_drop:
      - ALL
    ulimits:
      - name: nofile
        soft: 1024
        hard: 4096
      - name: core
        soft: 0
        hard: 0
      - name: memlock
        soft: -1
        hard: -1
    selinux:
      level: s0:c1
    endpoint_mode: vip
    update_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: stop-first
    rollback_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: stop-first
    restart_policy:
      condition: any
      delay: 5s
    placement:
      constraints:
        - node.role == manager
      preferences:
        - spread: node.labels.zone
      platforms:
        - os: linux
          architecture: amd64
      replicas_max_per_node: 2
    limits:
      cpus: '0.5'
      memory: 1G
      pids: 100
    reservations:
      cpus: '0.25'
      generic_resources:
        gpu: 1
