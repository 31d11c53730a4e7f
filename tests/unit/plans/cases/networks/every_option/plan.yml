---
steps:
  - action: create
    description: create overlay network full 10.72.2.0/24 10.72.1.0/24 (gateway 10.72.1.9, range 10.72.1.0/25) fd00:72::/64, encrypted,
      attachable, internal, MTU 1404
    call: POST /networks/create
    body:
      Name: full
      CheckDuplicate: true
      Driver: overlay
      Labels:
        tier: '1'
        io.meshwork.swarm.owned: 'true'
      Scope: swarm
      IPAM:
        Config:
          - Subnet: 10.72.2.0/24
          - Subnet: 10.72.1.0/24
            Gateway: 10.72.1.9
            IPRange: 10.72.1.0/25
          - Subnet: fd00:72::/64
        Driver: default
        Options:
          shape: round
      EnableIPv6: true
      Attachable: true
      Internal: true
      Options:
        encrypted: ''
        com.docker.network.driver.mtu: '1480'
        com.docker.network.driver.overlay.vxlanid_list: 5002,5001,5003
        com.example.a: '1'
warnings:
  - 'networks[0] (full): Docker 27 and newer cannot allocate an overlay network with the IPv6 subnet fd00:72::/64 (moby/moby#52469).
    Remove this subnet and `enable_ipv6` before a manager runs one of these versions.'
gone: []
after:
  full:
    driver: overlay
    scope: swarm
    subnets:
      - subnet: 10.72.2.0/24
      - subnet: 10.72.1.0/24
        gateway: 10.72.1.9
        ip_range: 10.72.1.0/25
      - subnet: fd00:72::/64
    ipam_opts:
      shape: round
    enable_ipv6: true
    attachable: true
    internal: true
    encrypted: true
    mtu: 1404
    vnis:
      - 5002
      - 5001
      - 5003
    driver_opts:
      com.example.a: '1'
    labels:
      tier: '1'
