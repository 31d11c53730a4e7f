# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of options that several modules share."""


class ModuleDocFragment:
    """The options and attributes of all modules that use the Docker Engine API."""

    DOCUMENTATION = r"""
options:
  docker_host:
    description:
      - The socket of the Docker Engine on the host.
    type: str
    default: unix:///var/run/docker.sock
  timeout:
    description:
      - The timeout of each call of the Engine API, in seconds.
    type: int
    default: 60
requirements:
  - Docker Engine 20.10 (API 1.41) or newer. With Engines that are newer than API 1.51, the module uses API 1.51, the newest version that
    is tested
  - Docker SDK for Python (docker) 5.0 or newer on the host
  - Python 3.9 or newer on the host
"""

    CHANGING = r"""
options:
  wait_timeout:
    description:
      - How long to wait for each change to take effect, in seconds.
    type: int
    default: 120
attributes:
  check_mode:
    support: full
    description: Returns the same steps as a real run, and changes nothing.
  diff_mode:
    support: full
    description: Shows the steps, and the values of each changed object before and after.
  idempotent:
    support: full
    description: A second run changes nothing.
"""

    READING = r"""
attributes:
  check_mode:
    support: full
    description: The module only reads, also without check mode.
  diff_mode:
    support: none
    description: The module changes nothing.
  idempotent:
    support: full
    description: The module changes nothing.
"""

    REGISTRIES = r"""
options:
  registries:
    description: Credentials for the registries of the images.
    type: list
    elements: dict
    default: []
    suboptions:
      server:
        description:
          - The host of the registry, with its port if the image names have one, such as V(registry.example.org:5000), or V(docker.io).
        type: str
        required: true
      username:
        description: The user name.
        type: str
      password:
        description: The password or access token of the user.
        type: str
      identity_token:
        description: A token in place of user name and password.
        type: str
      resend:
        description:
          - Also send the credentials to services whose current credentials are unknown, because the docker CLI or version 1.0 of this
            collection created them. This updates each of them once, and replaces no running task. Otherwise they get the credentials with
            their next update.
        type: bool
        default: false
"""

    ADDRESSES = r"""
options:
  advertise_addr:
    description:
      - The address through which other nodes reach this host. An IP address, an IP address with a port, or the name of an interface.
      - An interface must have exactly one IPv4 address. If it has none, it must have exactly one IPv6 address that is not link-local.
      - Docker cannot change this address on a member of a swarm. If it differs, the module fails, and the message has the fix.
    type: str
  listen_addr:
    description:
      - The address on which a manager listens for other nodes. An IP address with a port, or the name of an interface. The default of
        Docker is V(0.0.0.0:2377).
      - Docker cannot change this address on a member of a swarm. The module compares it on managers.
    type: str
  data_path_addr:
    description:
      - The IP address or the name of an interface for the traffic of containers (VXLAN), if it must be separate from the management
        traffic.
      - Docker cannot change this address on a member of a swarm. The module compares it if it runs as root, because only root can read
        C(docker-state.json).
      - Engines before 25.0 support only IPv4 for this traffic. If O(advertise_addr) is an IPv6 address, set an IPv4 address here.
    type: str
  availability:
    description:
      - The availability of the node when it joins. To change it later, use M(meshwork.swarm.nodes).
    type: str
    choices: [active, pause, drain]
  restart_docker:
    description:
      - Restart Docker on a host that is in no swarm, but still has networks or tasks of an earlier one. With V(false), the module reports
        them instead.
    type: bool
    default: true
    version_added: 1.2.0
"""

    HOST_ADDRESSES = r"""
options:
  used_subnets:
    description:
      - Subnets that hosts of the swarm use, such as their routes, addresses and nameservers. The module refuses new overlay networks that
        overlap them, and warns about existing ones.
      - If they overlap the default address pools, the module chooses a free subnet for each new overlay network that has no subnet in its
        entry.
      - The roles P(meshwork.swarm.networks#role) and P(meshwork.swarm.ingress#role) read this list from the hosts, and set it for you.
    type: list
    elements: dict
    default: []
    suboptions:
      subnet:
        description: A subnet in CIDR notation.
        type: str
        required: true
      used_by:
        description: What uses the subnet, for messages. For example V(route on eth0 of node1).
        type: str
        required: true
  underlay:
    description:
      - The interfaces for the traffic of containers between the hosts. A new overlay network without an MTU gets one that fits these
        interfaces. The module refuses an MTU that is too large.
      - The roles P(meshwork.swarm.networks#role) and P(meshwork.swarm.ingress#role) read this list from the hosts, and set it for you.
    type: list
    elements: dict
    default: []
    suboptions:
      host:
        description: The name of the host.
        type: str
        required: true
      interface:
        description: The interface through which the host reaches the other ones.
        type: str
        required: true
      mtu:
        description: The MTU of the interface, or the smaller one of a route to another host.
        type: int
        required: true
      ipv6:
        description: Whether the data-path address is an IPv6 address. Packets between the hosts are 20 bytes larger then.
        type: bool
        default: false
        version_added: 1.1.0
"""
