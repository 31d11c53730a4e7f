# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - engine role - RHEL, Rocky Linux and AlmaLinux need no variables. ``engine_source`` and ``engine_python`` have the new default ``auto``.
  - engine role - all modules find the libraries in the virtual environment, so the inventory need not set ``ansible_python_interpreter``.
  - engine role - ``engine_registry_cas`` installs the CA certificates of private registries.
  - engine role - the plan names the repository and the packages that the role installs, and the packages that they replace.
bugfixes:
  - host - check mode, and so the playbook ``site``, no longer refuses a host without iptables if Docker is not installed yet.
  - engine role - install the command ``docker`` on Debian 13, ``ca-certificates`` with apt, and ``kernel-modules-extra`` on RHEL 10.
  - engine role - work on hosts without ``python3-apt`` or ``python3-libdnf5``, and let dnf replace ``moby-engine`` with Docker's packages.
  - engine role - detect a Docker SDK that cannot connect with the installed ``requests``, and install one that can in a virtual environment.
