---
bugfixes:
  - services - a service with 0 replicas and a volume for each task gets no default pin, so the members of a cluster spread over the nodes.
  - services - a volume at ``/var/log`` pins its service. Only the subfolders of ``/var/log`` are exempt.
  - services - where a mount causes a pin or a refusal, the first advice is ``:ro``.
  - services - a renamed service is refused while the old one writes to its volume, and waits for the tasks of an old one that the run removes.
  - services - a new service with local data is refused while a host that can have this data does not answer.
  - services - a database cannot return to an older major version on the same files, also with ``rollback``.
  - stack - refuses a renamed stack that would start on empty volumes, as ``site`` does.
  - scale - a refusal does not print the options of the service.
minor_changes:
  - doctor - the finding F151 names several replicas that the default pin keeps on one node.
