---
breaking_changes:
  - >-
    site - it sends the checks of the inventory in each run, and fails at its end for one that fails or cannot be sent.
    ``stack``, ``service`` and the roles also fail if no node can send a check of their own services.
    Correct or remove the check. Write ``replicas: 0`` for a checked service that must stay stopped.
  - >-
    site, volume_backups - they fail while the last run of a backup has failed. Correct the cause, and run ``backup_volume``.
  - >-
    site - a check or a backup of an unknown service fails the run at its end, whichever plays follow. If a later play deploys the
    service, end the last play with the role ``prune``, and set ``swarm_prune_follows: true``. That role then judges them, and sends the checks.
  - >-
    An entry of ``swarm_services`` that contradicts a stack of the same inventory is refused, since each run applied one and undid
    the other. Move its options into the Compose file.
  - >-
    stacks - a service without ``replicas`` in its Compose file keeps its number of replicas. To set it to 1 with each deploy, or to start
    it after ``replicas: 0``, write ``replicas: 1``.
bugfixes:
  - site - whether Traefik reaches a service is judged once, from the state after the services and the stacks.
  - site - ``--check`` accepts a check or a backup of a service that an earlier play would deploy.
  - services, stacks - a job that swarm-cronjob has started is no drift, and a run without a change does not stop it.
  - >-
    edge - by default, a name that no certificate has is no longer redirected to HTTPS, where its clients got a certificate error.
    The list of routes names it.
  - edge - ``edge_trusted_proxies`` can have more than 57 entries.
