# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Install, configure and restart the Docker Engine
    description:
      - Installs Docker and the Python libraries of this collection, configures C(daemon.json), and starts Docker.
      - In a swarm, nodes are drained and restarted one at a time, and the managers keep their majority.
      - The next run completes an interrupted restart.
    options:
      engine_source:
        description:
          - Where Docker comes from.
          - V(docker) uses Docker's own repository.
          - V(distribution) installs C(docker.io) on Debian and Ubuntu, and C(moby-engine) on Fedora.
            It keeps an installed Engine unless you set O(engine_version).
          - V(present) installs nothing, and fails if Docker is missing.
          - V(auto) keeps an installed Engine and its source. A new host gets V(docker) on RHEL and its relatives, and V(distribution) elsewhere.
            It also gets V(docker) if its swarm uses that source, or needs it for encrypted networks.
        type: str
        choices: [auto, distribution, docker, present]
        default: auto
      engine_packages:
        description: The packages to install, as C(NAME) or C(NAME=VERSION). By default the packages of O(engine_source).
        type: list
        elements: str
        default: []
      engine_version:
        description:
          - The version of Docker, such as V(28.5) or V(28.5.1), or the version of its package. If empty, the installed version stays.
          - It does not apply to containerd and the plugins of the docker CLI.
        type: str
        default: ""
      engine_repository_url:
        description: Docker's repository for the distribution, or a mirror of it. By default the repository at C(download.docker.com).
        type: str
        default: ""
      engine_repository_key:
        description: The URL of the signing key, or C(file:///PATH) on the host. By default C(gpg) below O(engine_repository_url).
        type: str
        default: ""
      engine_repository_key_checksum:
        description: The checksum of the signing key, such as C(sha256:...).
        type: str
        default: ""
      engine_repository_release:
        description: The release of the distribution in the repository. By default the release of the host.
        type: str
        default: ""
      engine_repository_channel:
        description: The channel of the repository.
        type: str
        default: stable
      engine_python:
        description:
          - Where the Docker SDK and pyroute2 come from.
          - V(packages) installs packages of the distribution.
          - V(venv) creates a virtual environment with pip, and uses its Python for the rest of the run.
          - V(present) installs nothing, and fails if the libraries are missing.
          - V(auto) keeps libraries that work. If they are missing, it uses V(packages). If the distribution has no packages for this Python, it uses V(venv).
        type: str
        choices: [auto, packages, venv, present]
        default: auto
      engine_python_packages:
        description:
          - The packages that contain the Docker SDK and pyroute2. With O(engine_python=venv), the packages that create the virtual environment.
          - By default C(python3-docker) and C(python3-pyroute2).
        type: list
        elements: str
        default: []
      engine_python_requirements:
        description: What pip installs in the virtual environment.
        type: list
        elements: str
        default: ["docker>=5.0,<8", "pyroute2>=0.6,<0.10"]
      engine_venv:
        description: The directory of the virtual environment.
        type: str
        default: /opt/meshwork-swarm
      engine_system_python:
        description: With O(engine_python=venv), the Python that creates the virtual environment.
        type: str
        default: /usr/bin/python3
      engine_pip_arguments:
        description: More arguments for pip, such as C(--index-url) for a mirror.
        type: str
        default: ""
      engine_daemon:
        description:
          - Settings for C(/etc/docker/daemon.json). Objects are merged, and lists and other values are replaced. V(null) removes a key.
          - If you delete a key from the inventory, the next run removes it from the file. A key stays if another program, a play or C(-e) set it.
        type: dict
        default: {}
      engine_registry_cas:
        description:
          - The CA certificates of private registries, in PEM format. Each key is C(HOST) or C(HOST:PORT).
          - V(null) removes the certificate of a registry. Certificates that you do not list stay.
        type: dict
        default: {}
      engine_users:
        description: Existing users that the role adds to the group C(docker). Other members stay.
        type: list
        elements: str
        default: []
      engine_hold:
        description:
          - V(true) holds the packages of Docker, so that only this collection changes their version. V(false) releases them.
          - Without this variable, the role changes no hold.
        type: bool
      engine_wait_for:
        description:
          - What Docker and its containers wait for at boot. A change does not restart Docker.
          - With V(mounts), a container waits for the network share or other late mount that has the source of its bind mount.
            This covers the bind mounts in the inventory. Docker itself waits only for the mount of its data folder.
          - With V(interfaces), Docker waits for each tunnel or other virtual interface that has an address of the node.
            It stops waiting 180 s after the boot.
        type: list
        elements: str
        choices: [mounts, interfaces]
        default: [mounts, interfaces]
      engine_swarm:
        description: Refuse settings that do not work in a swarm, such as C(live-restore).
        type: bool
        default: true
      engine_restart:
        description:
          - How the role restarts Docker when a change needs it. In a swarm, it restarts one node at a time.
          - V(drained) moves the tasks of a node to other nodes first. V(direct) restarts without a drain.
            V(never) only reports which changes need a restart.
        type: str
        choices: [drained, direct, never]
        default: drained
      engine_allow_interruption:
        description: Continue even if the swarm loses its majority meanwhile, as it does with one or two managers.
        type: bool
        default: false
      engine_allow_incompatible:
        description: >-
          Allow a Docker version or firewall backend that breaks encrypted networks, a published port, or image pulls from a local registry.
          Otherwise the run refuses such an upgrade, join or change of the backend.
        type: bool
        default: false
      engine_allow_equal_ports:
        description: With Docker's firewall backend nftables, allow a published port that equals its target port, such as C(80:80).
        type: bool
        default: false
      engine_rebalance:
        description: After a rolling restart, spread the tasks evenly again with the role C(rebalance).
        type: bool
        default: true
      engine_wait_timeout:
        description: How long each step of a restart can take, in seconds.
        type: int
        default: 300
