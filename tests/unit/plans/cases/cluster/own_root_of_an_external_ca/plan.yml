---
steps:
  - action: rotate
    description: 'update the swarm: external_cas (https://ca.lab/sign (protocol=cfssl ca_cert=''certificate 81:5F:56:86:D2:0F:12:A1:04:7A:79:62:EE:0D:59:42'')
      added); replace the root certificate 5B:31:F8:62:A1:59:69:8B:EA:57:EF:74:E2:69:35:8D with 81:5F:56:86:D2:0F:12:A1:04:7A:79:62:EE:0D:59:42
      (SHA-256)'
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
            URL: https://ca.lab/sign
            Options: {}
            CACert: |
              -----BEGIN CERTIFICATE-----
              MIIBeTCCAR+gAwIBAgIUGiKS8ndhDY6Tkvz+XHgIJeKTSVMwCgYIKoZIzj0EAwIw
              ETEPMA0GA1UEAwwGb3duLWNhMCAXDTI2MTEyMDE0NTkwN1oYDzIxMjYxMDI3MTQ1
              OTA3WjARMQ8wDQYDVQQDDAZvd24tY2EwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNC
              AATvq83XyrN3rujHiIeJWNPzecwDdsUw5GmhPWxrUyMkXKqfspXiTQzveSSvmn4x
              wGOaj5IX/t8VRz7IMjz/xUNko1MwUTAdBgNVHQ4EFgQUUAmq8IDftDFDxEnqF5yX
              bMTKQkwwHwYDVR0jBBgwFoAUUAmq8IDftDFDxEnqF5yXbMTKQkwwDwYDVR0TAQH/
              BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiAKeY2iIe9XrroN680wZCAbkwliqKx3
              5/s5YufcatXxMQIhANX//dxPky7H7Qpw/kHhkq5+mtWEqsgj42U0iNb6Q9/p
              -----END CERTIFICATE-----
        SigningCACert: |
          -----BEGIN CERTIFICATE-----
          MIIBeTCCAR+gAwIBAgIUGiKS8ndhDY6Tkvz+XHgIJeKTSVMwCgYIKoZIzj0EAwIw
          ETEPMA0GA1UEAwwGb3duLWNhMCAXDTI2MTEyMDE0NTkwN1oYDzIxMjYxMDI3MTQ1
          OTA3WjARMQ8wDQYDVQQDDAZvd24tY2EwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNC
          AATvq83XyrN3rujHiIeJWNPzecwDdsUw5GmhPWxrUyMkXKqfspXiTQzveSSvmn4x
          wGOaj5IX/t8VRz7IMjz/xUNko1MwUTAdBgNVHQ4EFgQUUAmq8IDftDFDxEnqF5yX
          bMTKQkwwHwYDVR0jBBgwFoAUUAmq8IDftDFDxEnqF5yXbMTKQkwwDwYDVR0TAQH/
          BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiAKeY2iIe9XrroN680wZCAbkwliqKx3
          5/s5YufcatXxMQIhANX//dxPky7H7Qpw/kHhkq5+mtWEqsgj42U0iNb6Q9/p
          -----END CERTIFICATE-----
      TaskDefaults: {}
      EncryptionConfig:
        AutoLockManagers: false
    impact: every node gets a new certificate, and the join tokens change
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
      - url: https://ca.lab/sign
        protocol: cfssl
        ca_cert: |
          -----BEGIN CERTIFICATE-----
          MIIBeTCCAR+gAwIBAgIUGiKS8ndhDY6Tkvz+XHgIJeKTSVMwCgYIKoZIzj0EAwIw
          ETEPMA0GA1UEAwwGb3duLWNhMCAXDTI2MTEyMDE0NTkwN1oYDzIxMjYxMDI3MTQ1
          OTA3WjARMQ8wDQYDVQQDDAZvd24tY2EwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNC
          AATvq83XyrN3rujHiIeJWNPzecwDdsUw5GmhPWxrUyMkXKqfspXiTQzveSSvmn4x
          wGOaj5IX/t8VRz7IMjz/xUNko1MwUTAdBgNVHQ4EFgQUUAmq8IDftDFDxEnqF5yX
          bMTKQkwwHwYDVR0jBBgwFoAUUAmq8IDftDFDxEnqF5yXbMTKQkwwDwYDVR0TAQH/
          BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiAKeY2iIe9XrroN680wZCAbkwliqKx3
          5/s5YufcatXxMQIhANX//dxPky7H7Qpw/kHhkq5+mtWEqsgj42U0iNb6Q9/p
          -----END CERTIFICATE-----
    signing_ca_cert: |
      -----BEGIN CERTIFICATE-----
      MIIBeTCCAR+gAwIBAgIUGiKS8ndhDY6Tkvz+XHgIJeKTSVMwCgYIKoZIzj0EAwIw
      ETEPMA0GA1UEAwwGb3duLWNhMCAXDTI2MTEyMDE0NTkwN1oYDzIxMjYxMDI3MTQ1
      OTA3WjARMQ8wDQYDVQQDDAZvd24tY2EwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNC
      AATvq83XyrN3rujHiIeJWNPzecwDdsUw5GmhPWxrUyMkXKqfspXiTQzveSSvmn4x
      wGOaj5IX/t8VRz7IMjz/xUNko1MwUTAdBgNVHQ4EFgQUUAmq8IDftDFDxEnqF5yX
      bMTKQkwwHwYDVR0jBBgwFoAUUAmq8IDftDFDxEnqF5yXbMTKQkwwDwYDVR0TAQH/
      BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiAKeY2iIe9XrroN680wZCAbkwliqKx3
      5/s5YufcatXxMQIhANX//dxPky7H7Qpw/kHhkq5+mtWEqsgj42U0iNb6Q9/p
      -----END CERTIFICATE-----
    autolock_managers: false
