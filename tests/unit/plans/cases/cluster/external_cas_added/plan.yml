---
steps:
  - action: update
    description: 'update the swarm: external_cas (https://ca.lab:8888/sign (protocol=cfssl options.depth=(hidden) options.profile=(hidden))
      added)'
    call: POST /swarm/update
    query:
      version: 10
    body:
      Name: default
      Labels: {}
      Orchestration:
        TaskHistoryRetentionLimit: 5
      Raft:
        SnapshotInterval: 10000
        KeepOldSnapshots: 0
        LogEntriesForSlowFollowers: 500
        ElectionTick: 10
        HeartbeatTick: 1
      Dispatcher:
        HeartbeatPeriod: 5000000000
      CAConfig:
        NodeCertExpiry: 7776000000000000
        ExternalCAs:
          - Protocol: cfssl
            URL: https://ca.lab:8888/sign
            Options:
              depth: '2'
              profile: node
            CACert: ''
      TaskDefaults: {}
      EncryptionConfig:
        AutoLockManagers: false
gone: []
after:
  swarm:
    data_path_port: 4789
    default_addr_pool:
      - 10.0.0.0/8
    subnet_size: 24
    task_history_retention_limit: 5
    snapshot_interval: 10000
    log_entries_for_slow_followers: 500
    heartbeat_tick: 1
    election_tick: 10
    dispatcher_heartbeat_period: 5s
    node_cert_expiry: 2160h
    external_cas:
      - url: https://ca.lab:8888/sign
        protocol: cfssl
        options:
          depth: '2'
          profile: node
    signing_ca_cert: |
      -----BEGIN CERTIFICATE-----
      MIIBfjCCASOgAwIBAgIUW64mJ/PVf2SCTNN7jqVyTdBSFMMwCgYIKoZIzj0EAwIw
      EzERMA8GA1UEAwwIc3dhcm0tY2EwIBcNMjYxMTIwMTQ1OTA3WhgPMjEyNjEwMjcx
      NDU5MDdaMBMxETAPBgNVBAMMCHN3YXJtLWNhMFkwEwYHKoZIzj0CAQYIKoZIzj0D
      AQcDQgAEus4T4hH8S8dxMbZHSMn/zZxRtnfdoPlj+8r8tI7r5sgza4WTMZQ4k2zX
      VewAA06ABJc4V6aykkO/hUzuu7U476NTMFEwHQYDVR0OBBYEFB7SHVIqQijvtWWl
      diokHCNbbRcSMB8GA1UdIwQYMBaAFB7SHVIqQijvtWWldiokHCNbbRcSMA8GA1Ud
      EwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIhANoLhiJBgnEpEPkjtgjDszrX
      NHIyefBqRfA70g9q+vBPAiEAnpLYQflAV2yzXKepTxpTRruovEWW8cYtp2Z/uhUn
      J/U=
      -----END CERTIFICATE-----
    autolock_managers: false
