---
breaking_changes:
  - >-
    A service gets the digest of its tag when a run creates or replaces its tasks, so ``docker service ls`` and ``cluster_info`` show
    ``IMAGE@sha256:...``. A restart, a reboot, or an update of another option no longer starts a newer build of the tag. To follow tags in ``site``
    and in the roles, write ``swarm_images: {digests: true}``. If workers cannot reach the registry and you load their images, write ``check_image:
    false`` in the entry.
  - >-
    The playbooks ``stack`` and ``service`` deploy a tag that has moved to another build, except for a service with local data. To keep a build, write
    ``image: NAME:TAG@sha256:...``.
  - >-
    A run refuses an image that its registry does not have, unless the manager has it or a task has run with it. If only workers have the image, write
    ``check_image: false`` in the entry. A new service is also refused if some of its nodes have another architecture than its image. Add the
    constraint that the message names.
  - >-
    A run refuses a new port that "will never answer", and a new alias on a bridge network. Correct it as the message says. If no client needs it, add
    the label ``meshwork.swarm.untested-ports: PORT`` or ``meshwork.swarm.accept: ALIAS`` to the service.
  - >-
    A run refuses a new label ``meshwork.swarm.*`` that is unknown or not valid. Write the spelling in the message, or remove the label.
  - >-
    A run refuses to give a second target to a name that a service has in its variables or its command, such as ``db`` of two stacks on one network.
    Let the client use the full name, such as ``shop_db``, or add the label ``meshwork.swarm.accept: db`` to the new service.
  - >-
    A run refuses a new port that a program on a node uses, also on loopback. For a port of the routing mesh before Engine 29.8, add the label
    ``meshwork.swarm.accept: 25/tcp`` to take it from the program. Port 53 is refused while a node uses a nameserver of its own, such as
    systemd-resolved. Stop that first, and put another one into ``/etc/resolv.conf``.
  - >-
    A run fails at its end if one of its services has routes for Traefik, but no network in common with it. Add the network. If a standalone Traefik
    serves it, add the label ``meshwork.swarm.accept: traefik``.
  - >-
    A run refuses what would make it time out. That is an ``update_config.monitor`` as long as ``swarm_wait_timeout``, an update with ``start-first``
    for which ``replicas_max_per_node`` leaves no room, a new global service that is too large for a node, and an invalid name of a volume. The
    message names the option to change.
  - >-
    A run refuses a new secret or config whose content is still encrypted with Ansible Vault. Read it with the lookup ``file``. If the containers
    decrypt it, add the label ``meshwork.swarm.accept: vault`` to it, as ``x-decrypt: false`` in a Compose file does.
minor_changes:
  - >-
    The step that publishes a port of a service with only internal networks says that the service gets a route out.
  - >-
    The limits of the routing mesh, the nodes of a port in host mode, and the gap behind Traefik are the impact of their step, and no warning. The
    warnings about ``start-first`` without a health check, an unused shared name, a new UDP port and the next ``docker stack deploy`` are gone.
