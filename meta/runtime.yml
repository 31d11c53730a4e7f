---
requires_ansible: ">=2.22.0"
# the modules that speak to an Engine and share its options
action_groups:
  swarm:
    - _answers
    - _config_users
    - _data_manager
    - _drain_impact
    - _engine_documents
    - _exec
    - _ingress_bypass
    - _job_timers
    - _lock
    - _maintenance_host
    - _maintenance_swarm
    - _node_addresses
    - _phases
    - _rebalance
    - _status
    - _traffic
    - _wait
    - attachments
    - backup
    - cluster
    - cluster_info
    - configs
    - containers
    - _evidence
    - gwbridge
    - _image_references
    - _images
    - ingress_network
    - membership
    - networks
    - nodes
    - _probe
    - restore
    - secrets
    - services
    - stacks
    - volumes
plugin_routing:
  # The action plugin run is for modules that change something, read for those that get a `_phase`.
  # firewall, images and services have action plugins of their own.
  modules:
    attachments:
      action_plugin: meshwork.swarm.run
    backup:
      action_plugin: meshwork.swarm.run
    cluster:
      action_plugin: meshwork.swarm.run
    cluster_info:
      action_plugin: meshwork.swarm.read
    _evidence:
      action_plugin: meshwork.swarm.read
    _image_references:
      action_plugin: meshwork.swarm.read
    _preflight_host:
      action_plugin: meshwork.swarm.read
    _probe:
      action_plugin: meshwork.swarm.read
    configs:
      action_plugin: meshwork.swarm.run
    daemon_config:
      action_plugin: meshwork.swarm.run
    gwbridge:
      action_plugin: meshwork.swarm.run
    host:
      action_plugin: meshwork.swarm.run
    ingress_network:
      action_plugin: meshwork.swarm.run
    membership:
      action_plugin: meshwork.swarm.run
    networks:
      action_plugin: meshwork.swarm.run
    nodes:
      action_plugin: meshwork.swarm.run
    _open_ports:
      action_plugin: meshwork.swarm.run
    _repair:
      action_plugin: meshwork.swarm.run
    restore:
      action_plugin: meshwork.swarm.run
    secrets:
      action_plugin: meshwork.swarm.run
    containers:
      action_plugin: meshwork.swarm.run
    volumes:
      action_plugin: meshwork.swarm.run
    _traffic:
      action_plugin: meshwork.swarm.read
    _unrepaired:
      action_plugin: meshwork.swarm.read
    _udp_flows:
      action_plugin: meshwork.swarm.read
    _drain_impact:
      action_plugin: meshwork.swarm.read
    _maintenance_swarm:
      action_plugin: meshwork.swarm.read
    _node_addresses:
      action_plugin: meshwork.swarm.run
    _data_manager:
      action_plugin: meshwork.swarm.run
    _config_users:
      action_plugin: meshwork.swarm.run
    _job_timers:
      action_plugin: meshwork.swarm.run
    _volume_backups:
      action_plugin: meshwork.swarm.run
    _rebalance:
      action_plugin: meshwork.swarm.run
    _floating:
      action_plugin: meshwork.swarm.run
    _edge_reload:
      action_plugin: meshwork.swarm._edge_host
    _edge_servers:
      action_plugin: meshwork.swarm.run
    _update_guard:
      action_plugin: meshwork.swarm.run
    _upgrade:
      action_plugin: meshwork.swarm.run
    _ingress_bypass:
      action_plugin: meshwork.swarm.run
