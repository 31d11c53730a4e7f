---
minor_changes:
  - engine - Docker waits at boot for the shares that bind sources are on, and for the tunnel that has the address of the node. It does not start
    without these shares. ``engine_wait_for`` turns this off. Docker does not restart for this change.
  - engine, upgrade - a version such as ``28.5`` or ``28.5.1`` works with apt and dnf and with each source, also in ``engine_packages``.
  - engine, upgrade - the plan names each package that is removed, and warns if containerd 2 lowers the limit of open files.
  - engine, upgrade - the roles know the package ``docker`` of Amazon Linux.
  - nodes inventory plugin - an ``ssh://`` address can have the path of a socket.
bugfixes:
  - upgrade - an upgrade of nftables or firewalld removed the firewall rules of Docker. The role restarts Docker after it.
  - upgrade - containerd moved to its next major version although the Engine was pinned or held.
  - upgrade - hosts with dnf did not reboot after an upgrade of glibc, systemd, dbus or microcode.
  - upgrade - a held Engine failed the run with ``upgrade_scope=engine``, and a versionlock of dnf gave no warning.
  - engine, upgrade - the run failed if another program had the lock of the lists or of the downloads of apt.
  - engine - ``engine_version`` on a host with docker-ce planned docker.io, which removes docker-ce.
  - engine - a version with an epoch could not be installed with dnf, and the plugins in ``engine_packages`` got the version of the Engine.
  - engine - Docker's repository was not added if ``engine_packages`` named its packages.
  - engine - the plan reports if the repositories of RHEL 10 lack the modules for the running kernel.
  - engine - needrestart on Ubuntu could restart services on a node that was in service.
  - daemon_config - a member with an Engine after 29.7 could get ``firewall-backend=nftables``, with which it is not known to start.
  - nodes inventory plugin - the host of an ``ssh://`` address lost its case, and the user name was not decoded.
