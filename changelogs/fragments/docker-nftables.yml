---
minor_changes:
  - >-
    engine, daemon_config - a swarm on Engine 29.10 can change to ``firewall-backend: nftables`` and back. The role turns forwarding on before Docker
    starts, and replaces the policy that Docker leaves behind. The plan stops if a policy of yours, the chain ``DOCKER-USER``, or the program ``nft``
    of a host would not work with it. Before, the change closed all published ports, and Docker did not start after a boot.
  - >-
    engine, services, doctor, trace - Docker's backend nftables rejects each port of the routing mesh that equals its target port, as in ``80:80``.
    The plan stops for it, unless ``engine_allow_incompatible`` is set, and the diagnosis names it.
  - >-
    firewall - the guard restores the table with which Docker's backend nftables drops arriving cleartext.
  - >-
    doctor, trace - they follow packets through all rules of a host, also if Docker uses nftables.
bugfixes:
  - >-
    maintenance - a node on which no published port answers after a restart stays drained, and the message says how to return to its earlier settings.
    It took tasks again.
