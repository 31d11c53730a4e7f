---
bugfixes:
  - >-
    firewall - with Mitogen, libssh or paramiko, the open connection confirmed a change that blocked new SSH connections. The host now restores its
    rules.
  - >-
    engine - the role replaced the address in a user's ``docker-ce.repo``, such as Docker's repository for Rocky Linux, AlmaLinux or Oracle Linux.
  - >-
    host - in Docker-in-Docker, the role stopped if ``br_netfilter`` was not loaded. It now requests the module from the kernel, as Docker does.
  - >-
    host - on the 32-bit Raspberry Pi OS, the fix for missing IPsec named a package that does not exist.
  - >-
    site - on macOS, the DNS lookup for the first deploy with a URL check could end with "A worker was found in a dead state".
  - >-
    reboot, upgrade, engine - a restart could start an Engine from an unattended upgrade that split encrypted networks. The plan now stops, unless
    ``engine_allow_incompatible`` is true.
minor_changes:
  - >-
    site, doctor - they name an installed Engine that differs from the running one, and whether its next start splits encrypted networks.
  - >-
    site, upgrade, reboot, doctor - they name hosts on which AppArmor can hang PostgreSQL and other programs, as on Ubuntu 26.04 with Docker before
    29.10.1.
