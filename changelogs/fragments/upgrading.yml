---
release_summary: |-
  Inventories, playbooks, backups and hosts of every earlier release keep working. ``docs/upgrading.md`` lists the old names and the stored formats.
minor_changes:
  - Backups, labels, reports and files on hosts have a ``format_version``. The collection reads each older version, and refuses a newer one by name.
  - The tarball no longer contains ``tests/`` and ``molecule/``.
  - role backup - refuses a ``backup_folder`` that AWX deletes at the end of the job, such as the default one.
bugfixes:
  - Old names of variables, module options and filter arguments work again, with one warning that has the new name.
  - Old return values, the role ``drain`` and the filters ``hosts_apart``, ``local_network_faults``, ``proof_report`` and ``surroundings`` are back.
  - ingress_network - completes a replacement that was interrupted with the label ``io.meshwork.swarm.parked``. The service stayed without its ports.
  - restore - reads archives whose manifest has the key ``taken``, or keys that it does not know.
  - roles engine and host - restore the availability that is saved in ``/var/lib/meshwork-swarm/engine-restart``. The node stayed drained.
  - Modules name the cause if the Docker SDK of a host does not work with its version of requests.
