# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Manage the services of the swarm, with their secrets and configs
    description:
      - Does nothing if O(services_list), O(services_secrets) and O(services_configs) are empty and O(services_exclusive) is false.
    options:
      services_list:
        aliases: [swarm_services]
        description: The services, with the options of C(services) in M(meshwork.swarm.services). The default is C(swarm_services).
        type: list
        elements: dict
        default: []
      services_exclusive:
        description:
          - Remove services that the collection created and that have no entry.
          - The default is C(swarm_exclusive).
          - If the list is empty or misspelled, the role fails and removes nothing.
        type: bool
        default: false
      services_exclusive_team:
        description: Limits O(services_exclusive) to the services with this C(team). An empty text limits it to those without a team.
        type: str
        version_added: 1.7.0
      services_secrets:
        aliases: [swarm_secrets]
        description:
          - The secrets, with the options of C(secrets) in M(meshwork.swarm.secrets). The default is C(swarm_secrets).
          - Secrets with the state V(absent) are removed after the services have changed.
        type: list
        elements: dict
        default: []
      services_configs:
        aliases: [swarm_configs]
        description: The configs, with the options of C(configs) in M(meshwork.swarm.configs). The default is C(swarm_configs).
        type: list
        elements: dict
        default: []
      services_registries:
        aliases: [swarm_registries]
        description:
          - Credentials of registries, with the options of C(registries) in M(meshwork.swarm.services). The default is C(swarm_registries).
        type: list
        elements: dict
        default: []
      services_networks:
        description: In check mode, the names of networks that count as existing. The default is the networks in C(swarm_networks).
        type: list
        elements: str
        default: []
      services_image_references:
        description:
          - For each image, the exact reference that the tasks use, such as its digest.
          - The default is the result of the role P(meshwork.swarm.images#role).
        type: dict
        default: {}
      services_manager:
        description: The manager that makes the changes. The default is a live manager, also outside of the play.
        type: str
      services_allow_interruption:
        description: Allow changes that stop all tasks of a service first, such as a port that moves to host mode. It also applies to stacks.
        type: bool
        default: false
        version_added: 1.7.0
      services_supersede_updates:
        description: Replace an update that is still in progress, instead of waiting for its end.
        type: bool
        default: false
      services_wait_timeout:
        description: How long the role waits for the services, in seconds.
        type: int
        default: 300
