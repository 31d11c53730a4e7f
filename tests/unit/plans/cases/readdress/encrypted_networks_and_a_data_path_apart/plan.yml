---
problems:
  - 'node1: with the separate address 10.97.1.11 for container traffic, Docker would not encrypt these networks: back, secret. Use the
    advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted.'
  - 'node2: with the separate address 10.97.1.12 for container traffic, Docker would not encrypt these networks: back, secret. Use the
    advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted.'
  - 'node3: with the separate address 10.97.1.13 for container traffic, Docker would not encrypt these networks: back, secret. Use the
    advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted.'
  - 'node4: with the separate address 10.97.1.14 for container traffic, Docker would not encrypt these networks: back, secret. Use the
    advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted.'
summary:
  - 'node1: with the separate address 10.97.1.11 for container traffic, Docker would not encrypt these networks: back, secret. Use the
    advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted.'
  - 'node2: with the separate address 10.97.1.12 for container traffic, Docker would not encrypt these networks: back, secret. Use the
    advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted.'
  - 'node3: with the separate address 10.97.1.13 for container traffic, Docker would not encrypt these networks: back, secret. Use the
    advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted.'
  - 'node4: with the separate address 10.97.1.14 for container traffic, Docker would not encrypt these networks: back, secret. Use the
    advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted.'
