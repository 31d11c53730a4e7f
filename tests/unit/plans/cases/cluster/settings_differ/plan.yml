---
steps:
  - action: update
    description: 'update the swarm: labels (team added, tier added), task_history_retention_limit from 5 to 2, dispatcher_heartbeat_period
      from ''5s'' to ''1m30s'', autolock_managers from false to true'
    call: POST /swarm/update
    query:
      version: 10
    body:
      Name: default
      Labels:
        team: infra
        tier: '1'
      Orchestration:
        TaskHistoryRetentionLimit: 2
      Raft:
        SnapshotInterval: 10000
        KeepOldSnapshots: 0
        LogEntriesForSlowFollowers: 500
        ElectionTick: 10
        HeartbeatTick: 1
      Dispatcher:
        HeartbeatPeriod: 90000000000
      CAConfig:
        NodeCertExpiry: 7776000000000000
      TaskDefaults: {}
      EncryptionConfig:
        AutoLockManagers: true
warnings:
  - 'swarm: Docker creates a new unlock key. Right after this run, read it with `docker swarm unlock-key -q` on a manager, and save
    it outside of the swarm as swarm_unlock_key. Without it, the swarm cannot start after all managers were down.'
gone: []
after:
  swarm:
    data_path_port: 4789
    default_addr_pool:
      - 10.0.0.0/8
    subnet_size: 24
    labels:
      team: infra
      tier: '1'
    task_history_retention_limit: 2
    snapshot_interval: 10000
    log_entries_for_slow_followers: 500
    heartbeat_tick: 1
    election_tick: 10
    dispatcher_heartbeat_period: 1m30s
    node_cert_expiry: 2160h
    autolock_managers: true
