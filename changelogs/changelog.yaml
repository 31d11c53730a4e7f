---
ancestor: 1.11.0
releases:
  2.0.0:
    changes:
      breaking_changes:
        - 'Checks: A check of a service that ``site`` or a role creates or changes
          must pass, also if it failed before. So must each URL without ``stack``
          or ``service`` if ``site`` changes a service. The run fails with "The application
          does not work", and rolls nothing back. Correct or remove the check. A check
          of a port that the service neither publishes nor offers on an overlay network
          fails, too.'
        - 'Checks: A service with ``replicas: 0`` in the inventory or in a Compose
          file does not excuse the failing URL of its stack. To deploy while a stack
          is switched off in this way, add ``-e swarm_compare=false``.'
        - 'Checks: A task with the module ``services`` or ``stacks`` fails if a new
          or retargeted TCP port does not answer, in the routing mesh or in host mode,
          or if a check of an updated service fails both before and after the update.
          Correct the port or the check, or write ``meshwork.swarm.untested-ports``
          among the labels. The task also refuses a port that moves away from its
          limit.'
        - 'Checks: An entry of ``swarm_checks`` whose service or stack is neither
          in the swarm nor in the inventory is refused with "its check is never sent".
          Write the name that the message shows, with the prefix of its stack, or
          remove the check.'
        - 'Checks: An unverified release is tested until it passes, also after a day
          or after a change by another client. Such a run fails without a rollback.
          ``-e swarm_compare=false`` accepts the release.'
        - 'Checks: With ``on_failure: rollback_all``, a release that creates a service
          with a writable volume or folder and also changes another service is refused
          with "rollback_all cannot undo both". Deploy the new service first, or write
          ``on_failure: rollback`` for this release.'
        - 'Checks: ``swarm_require_answer`` is true by default. A run fails with "port
          ... does not answer" if it adds a TCP port, or gives one a new target port,
          and no program answers there. So does each retry. For a port that is not
          meant to answer, give its service or container the label that the message
          shows, such as ``meshwork.swarm.untested-ports: "5005"``. A port that was
          dead in an older release fails no deploy. A program that listens on no port
          yet gets ``swarm_wait_timeout``, and keeps running.'
        - 'Data: A join is refused if any service with one replica would start there
          without the data of its lost node. Restore it, or set ``nodes_accept_data_loss:
          [NAME]``. A step that starts a service or a container below a share that
          is not mounted is refused. Mount it.'
        - 'Data: A new global database behind a virtual IP is refused, because each
          node has other data. Run one replica, or add the service label ``meshwork.swarm.concurrent:
          VOLUME``.'
        - 'Data: A new label ``meshwork.swarm.disposable``, ``shared`` or ``concurrent``
          that names no mount of its service is refused. Correct the name.'
        - 'Data: A new password or user for an existing database is refused, since
          the server would keep its old one. Change it in the running server, and
          add the service label ``meshwork.swarm.password-changed: SECRET``, with
          the name that the message gives.'
        - 'Data: A new service is refused if it would start on an empty folder while
          another node has files there. Add the constraint that the message names.
          ``site`` refuses a new stack with volumes beside a stack without an entry
          that has the same services. If it is another application, add the service
          label ``meshwork.swarm.abandon: STACK``.'
        - 'Data: A restore fails if ``restore_command`` has written no file. If it
          writes to another server, set ``external_database: true`` in the entry,
          and run ``site``.'
        - 'Data: A service with one replica and writable local data is pinned to its
          node, when it is created or where it runs. The first run adds the constraint
          and replaces no task. Such a service is down while its node is, and so is
          one that only reads its volume. To keep the failover of a cache, add the
          service label ``meshwork.swarm.disposable: VOLUME``. For a share that only
          the workers mount, add ``meshwork.swarm.shared: PATH``. ``pinned: false``
          also opts out. It is refused for a database that has its automatic pin.
          Delete the line, or add the service label ``meshwork.swarm.abandon: HOSTNAME``.'
        - 'Data: A step that gives a mount a second writer is refused for any program.
          That is an update with ``start-first``, or a change from one replica to
          more. If the program allows it, add the service label ``meshwork.swarm.concurrent:
          VOLUME``.'
        - 'Data: A step that starts a service without its data is refused for any
          program, also after a stop. For a renamed, removed or covered mount, add
          the service label ``meshwork.swarm.abandon: VOLUME``. For a database without
          a volume, add ``meshwork.swarm.disposable: FOLDER``. For several replicas
          with a local volume that can start on any node, set ``pinned: true`` or
          ``meshwork.swarm.disposable: VOLUME``.'
        - 'Data: An entry of ``swarm_backups`` is refused if its service does not
          exist or lacks its volume, if ``database`` does not fit the image, or if
          it has ``restore_only`` and no snapshot. So is a copy of the files of a
          running database. Use ``database: postgres`` or ``pause: true``. An obstacle
          that only the node sees, a repository that it cannot read, and a second
          swarm that saves there fail ``site`` at its end.'
        - 'Data: If Docker has moved a service away from its volume, each run fails
          with "it runs on NODE without the data that it had on NODE". Name the copy
          that counts with the service label ``meshwork.swarm.keep: HOSTNAME``. No
          copy is deleted. A run also fails for a database that runs beside its volume,
          and for services that mount one volume on two nodes.'
        - 'Data: If a backup has no value for ``restore_on_create``, ``site`` opens
          its repository before the first start of its service, and stops if there
          are snapshots. ``stack``, ``service`` and the roles refuse this first start,
          also with ``true``. Run ``site``, or set ``restore_on_create: false``. Also
          set this if a service of the same new swarm is the server of the repository.'
        - 'Data: More replicas for a service with the default pin are refused until
          it has ``pinned: true`` or the label ``meshwork.swarm.shared``. Several
          replicas with local data on different nodes become one only with ``meshwork.swarm.keep:
          HOSTNAME``, ``shared``, ``disposable`` or ``pinned: false``. If such a service
          was stopped without a pin, and no task shows its node, start it with the
          constraint ``node.hostname == HOSTNAME`` for one run.'
        - 'Data: The playbook and the role ``backup`` encrypt the archive with the
          vault password of the run. Without one and without autolock, they refuse
          before the drain. Give scheduled runs ``--vault-password-file``, and ``restore``
          the same password. If your own tool reads or encrypts the archive, write
          ``backup_encrypt: false``. Delete ``backup_require_autolock``, which is
          refused as unknown. Older archives still restore.'
        - 'Data: The playbooks ``drill`` and ``undo_restore`` refuse an extra variable
          that only another playbook reads. Remove it from the command.'
        - 'Data: With several nodes, a repository on the disk of each host is refused,
          and an existing one fails ``site``. Move it, or set ``local_repository:
          true`` in the entry.'
        - 'Data: Without a vault password, ``adopt`` refuses to write credentials.
          Add ``--ask-vault-pass``, or ``-e adopt_encrypt=false`` for cleartext.'
        - 'Data: ``pinned`` in the entry of a stack does not unpin the services that
          it leaves out. List these in ``unpinned: [NAME]``.'
        - 'Entries: A job with a schedule is refused if the run cannot install its
          timer (set ``become: true``), if its new schedule has no time in the future
          (correct it), or if it has ``total_completions: 0`` (to pause it, set ``replicas:
          0``). An entry of ``swarm_job_notifications`` that names no such job fails
          the run. Correct or remove this entry.'
        - 'Entries: A service or container of a play, a role or ``-e`` is refused
          whenever it would remove a setting. Set ``exact: true`` to remove it, or
          ``exact: false`` to change only what the entry names.'
        - 'Entries: A stack of the inventory without ``prune`` removes a service that
          has left its files. The run refuses if this service has local data, if only
          a profile leaves it out, or if it was already missing in the files before
          the upgrade. The stack of a task, a play or ``-e file=`` is refused for
          each such service. Then set ``prune: true`` or ``prune: false`` in the entry.
          Tasks that each deploy a part of one stack need ``prune: false``.'
        - 'Entries: An entry of the inventory or of a role with the name of another
          team''s service is refused. Use another name, or set ``exact: true`` for
          one run to take the service over.'
        - 'Entries: In the inventory and in the roles, an entry with ``image`` defines
          the whole service or container. A deleted line removes its setting, and
          the next run removes what was added with the docker CLI. Omitted ``replicas``
          and the pin stay. The first run refuses if an existing object has more than
          its entry, and prints the lines to paste into the entry. To remove these
          settings instead, set ``exact: true`` for one run. An entry that must change
          only what it names, such as the name and the image in the play of a pipeline,
          needs ``exact: false``. The task of a module changes only what it names.'
        - 'Entries: The first deploy of a stack refuses to remove a setting that a
          service has beyond its files, such as a port from the docker CLI. So does
          each deploy of a task, a play or ``-e file=``. Put the setting into the
          file, or set ``prune: true``. The new option ``prune_settings: true`` removes
          only settings.'
        - 'Entries: The module ``containers`` refuses to create a container whose
          published ports can never answer, as on only internal networks. Remove ``publish``,
          or add a network that is not internal.'
        - 'Entries: The module ``containers`` refuses to recreate a container that
          would lose the data of a volume or a folder, as with a changed, removed
          or covered mount. Mount it, an anonymous volume by its name, or set the
          label ``meshwork.swarm.abandon`` to the path in the container.'
        - 'Entries: With ``exact: true``, an entry without ``replicas`` keeps their
          current number. To return to one task, set ``replicas: 1``.'
        - 'Firewall and networks: A limit that is deleted from ``swarm_published``
          stays while its port is open, unless the entry of its service or container
          still publishes this port. That includes the ports of other teams and of
          programs on the host. The run says "its limit stays". To open such a port,
          list it with ``sources: [0.0.0.0/0, "::/0"]``.'
        - 'Firewall and networks: A new network that can carry nothing is refused:
          a multicast or loopback subnet, and in ``site`` and ``validate`` a macvlan
          or ipvlan network with an unknown mode or without a parent interface. Correct
          the option. A network that needs no parent gets ``internal: true``.'
        - 'Firewall and networks: A port of the routing mesh that only some nodes
          limit is refused, and an existing one fails the run. Move the limit to the
          group ``swarm``, or give the other hosts ``sources: [0.0.0.0/0, "::/0"]``
          for it.'
        - 'Firewall and networks: A run fails at its end if a listed network exists,
          and has too large an MTU or overlaps addresses of the hosts. It recreates
          nothing. Set the ``mtu`` or another ``subnet`` with ``replace: rolling``;
          for the ingress network, add ``-e ingress_replace=in_use``.'
        - 'Firewall and networks: A run fails if a ready node can lack a limit of
          ``swarm_published``, after it has set the limit on the others. This affects
          nodes that are not in the inventory, nodes that ``--limit`` excludes, and
          deploys without root. No new limited port opens while a node is not in the
          inventory. Add the host and run ``site --tags firewall`` on all nodes, or
          run ``remove_node``. If another inventory manages the firewall of that node,
          add ``--skip-tags firewall``.'
        - 'Firewall and networks: A run fails if another firewall of the host certainly
          blocks its packets to the other nodes. Run the command of the message.'
        - 'Firewall and networks: A run fails if the guard cannot protect an encrypted
          network, and refuses the first one on such a host. This affects hosts without
          systemd or without nf_tables for bridges. To accept cleartext after a flush,
          set ``firewall_keep_rules: false`` for the host.'
        - 'Firewall and networks: Each run refuses a port that moves away from its
          limit, and a limit that has only the target port or another protocol of
          an open port. If both existed before, the run fails at its end. Correct
          ``port`` in ``swarm_published``, or accept the open port with ``{port: 8080,
          sources: [0.0.0.0/0, "::/0"]}``.'
        - 'Firewall and networks: The guard also restores Docker''s rules after a
          flush of only the table ``raw``. If your script deletes them to reach containers
          directly, set ``allow-direct-routing`` in ``engine_daemon``.'
        - 'Firewall and networks: The role ``cluster`` refuses to join a host on which
          it cannot set the limits of the published ports. Call the role ``firewall``
          before it.'
        - 'Firewall and networks: With ``swarm_published``, ``rollback`` refuses to
          open a port that the inventory has deleted, since its limit can be gone.
          Put the port back, or add ``--skip-tags firewall``.'
        - 'Firewall and networks: ``restore`` sets the limits of the archive''s ports
          first, and closes a port that the inventory has retired. It fails at its
          end for a host that cannot get them, and for a service of ours that has
          an open port, but no entry and no team. Add this entry, and run ``site``.'
        - 'Firewall and networks: ``site`` and the role ``cluster`` refuse a join
          if the firewall of the new host blocks 7946/tcp, or drops ESP that an encrypted
          network needs. Open the firewall before the join, or set ``preflight_ignore:
          [PortReachable]``.'
        - 'Firewall and networks: ``site`` and the role ``firewall`` fail if the swarm
          has an encrypted network, and a ready node that is not in the inventory
          uses a second address, because Docker can send cleartext from it. Add the
          host to the inventory, or run ``remove_node``.'
        - 'Hosts: A label of ``swarm_labels`` and a key of ``engine_daemon`` are removed
          when their line is deleted from the inventory. Those of a play or ``-e``
          stay. A removed key can restart Docker. Keep the line of what must stay.
          The first run only records what the inventory has, in the node label ``io.meshwork.swarm.labels``
          and in ``/var/lib/meshwork-swarm/daemon-keys.json``. What others have set
          stays.'
        - 'Hosts: A node whose wrong address for IPsec breaks encrypted networks,
          or whose Docker could not start again, fails ``site`` at its end. Run the
          playbook ``readdress``. That playbook fails if it leaves such a node in
          service, or if a published port of the other nodes does not answer after
          ``readdress_rejoin``.'
        - 'Hosts: A run fails at its end if it leaves routes of the edge outdated
          on a host that it has read, for example because the configuration of HAProxy
          was edited. Run the playbook ``edge``.'
        - 'Hosts: The role ``engine`` limits the logs of each container to five files
          of 20 MB on a host that is not in a swarm yet, unless it has another driver
          or size. Only a Docker without running containers restarts for it. For unlimited
          logs, write ``engine_daemon: {log-opts: {max-size: null}}``. Members of
          a swarm stay as they are.'
        - 'Hosts: With ``edge_certificates``, the edge answers HTTP requests with
          a redirect to HTTPS. To serve routes over HTTP, too, write ``edge_redirect_to_https:
          false``. Behind another proxy that ends TLS, add it to ``edge_trusted_proxies``.'
        - 'Hosts: With ``engine_source: auto``, a new host is refused if the AppArmor
          profile of Debian''s ``docker.io`` would deny Unix sockets in its containers.
          Write ``engine_source: docker``, or ``distribution`` to accept this.'
        - 'Hosts: With autolock and one or two managers, ``reboot``, ``upgrade``,
          ``backup`` and other restarts of Docker on a manager are refused without
          the unlock key, because an interrupted run would lose the swarm. Save the
          output of ``docker swarm unlock-key -q`` as ``swarm_unlock_key``.'
        - 'Hosts: ``iptables: false`` in ``daemon.json`` is refused, and a run fails
          at its end for a member that has it already. Write ``engine_daemon: {iptables:
          null}``, and limit ports with ``swarm_published``. ``cluster-store`` and
          ``cluster-advertise`` are refused, too.'
        - 'Hosts: ``site`` and the roles ``engine`` and ``host`` fail at their end
          for these flaws of a host: a share or the data folder of Docker that is
          not mounted, a changed ``data-root`` that would lose the swarm at the next
          start, a blocked kernel module, and rules that break the firewall backend
          nftables. Each message names its fix.'
        - 'Hosts: ``site`` fails at its end if ``docker_gwbridge`` has a larger MTU
          than the default route of its node. Set the smaller ``mtu`` in ``swarm_gwbridge``,
          and run with ``-e host_gwbridge_replace=drained``. To keep the bridge, write
          ``mtu: 1500``.'
        - 'Own plays: A call of the role ``services`` or ``networks`` with its own
          entries takes from the other lists of the inventory only what these entries
          use. So a play with one service leaves the other secrets and configs alone.
          If it needs them, as for a stack, add ``services_secrets: "{{ swarm_secrets
          }}"`` to the ``vars`` of the call, or the same for ``services_configs``,
          ``services_list``, ``networks_local`` and ``networks_list``.'
        - 'Own plays: A playbook fails if ``--tags``, ``--skip-tags`` or ``--limit``
          select none of its work, and ``site`` also for a misspelled tag. Correct
          the command. Beside other plays in one run, it only prints a warning.'
        - 'Own plays: A role refuses a call whose entries another variable hides,
          such as ``swarm_services`` beside ``services_list``. Use one of the names,
          under ``vars`` of the call.'
        - 'Own plays: A service, stack, container, network, secret or config that
          the collection created and that has no entry counts as drift: ``site_fail_on_changes``
          fails, and the status of the plan is ``changes``. Add its entry, with ``state:
          absent`` to remove it. If another play deploys it, give its services a ``team``
          that no entry of the inventory has.'
        - 'Own plays: In a run with plays of your own, only the new role ``prune``
          removes what has no entry, also for an imported ``site``. With ``services_exclusive``,
          ``networks_exclusive`` or ``attachments_exclusive``, such a run is refused
          until you end its last play with the role ``meshwork.swarm.prune``, and
          set ``swarm_prune_follows: true``. It counts the calls that have run, so
          not those that ``when`` skips, and removes nothing with ``--tags`` or ``--limit``.'
        - 'Own plays: The entry point ``removed`` of the role ``networks`` and ``networks_services_follow``
          are gone. Ansible does not find the first, and the roles refuse the second.
          Write the role ``meshwork.swarm.prune`` and ``swarm_prune_follows: true``
          in their place.'
        - 'Own plays: The names of all internal modules begin with an underscore.
          A task that calls ``diagnosis``, ``evidence``, ``host_plan``, ``image_references``,
          ``images``, ``open_ports``, ``preflight``, ``preflight_host``, ``probe``,
          ``repair``, ``site_plan``, ``trace`` or ``trace_probe`` as a module fails
          with "couldn''t resolve module". Call the role instead, such as ``meshwork.swarm.images``,
          ``doctor``, ``preflight`` or ``verify``.'
        - 'Own plays: The roles ``services`` and ``stacks`` refuse to publish ports
          if ``include_vars`` or ``set_fact`` has changed the limits, and a node is
          outside of the play or in a later batch. Move ``swarm_published`` to ``group_vars``,
          or load it in a play on all nodes.'
        - 'Own plays: The roles refuse a misspelled variable with "unknown variable",
          as ``site`` does, and ``stack`` and ``service`` refuse a misspelled ``swarm_published``.
          This includes a guessed name such as ``swarm_published_ports``. Correct
          the name. If the variable is your own, write ``swarm_ignored_variables:
          [NAME]``.'
        - 'Plans: A plan that a version 1.x has saved can count as stale in ``site_approved_plan``.
          Write and review a new plan with this version.'
        - 'Plans: With ``exclusive``, a run fails if an object without an entry stays
          because Ansible may have skipped a file of the inventory. Correct the file,
          or name it in ``inventory_ignore_patterns``.'
        - 'Services: A run fails at its end if one of its services has routes for
          Traefik, but no network in common with it. Add the network. If a standalone
          Traefik serves it, add the label ``meshwork.swarm.accept: traefik``.'
        - 'Services: A run refuses a new label ``meshwork.swarm.*`` that is unknown
          or not valid. Write the spelling in the message, or remove the label.'
        - 'Services: A run refuses a new port that "will never answer", and a new
          alias on a bridge network. Correct it as the message says. If no client
          needs it, add the label ``meshwork.swarm.untested-ports: PORT`` or ``meshwork.swarm.accept:
          ALIAS`` to the service.'
        - 'Services: A run refuses a new port that a program on a node uses, also
          on loopback. For a port of the routing mesh before Engine 29.8, add the
          label ``meshwork.swarm.accept: 25/tcp`` to take it from the program. Port
          53 is refused while a node uses a nameserver of its own, such as systemd-resolved.
          Stop that first, and put another one into ``/etc/resolv.conf``.'
        - 'Services: A run refuses a new secret or config whose content is still encrypted
          with Ansible Vault. Read it with the lookup ``file``. If the containers
          decrypt it, add the label ``meshwork.swarm.accept: vault`` to it, as ``x-decrypt:
          false`` in a Compose file does.'
        - 'Services: A run refuses an image that its registry does not have, unless
          the manager has it or a task has run with it. If only workers have the image,
          write ``check_image: false`` in the entry. A new service is also refused
          if some of its nodes have another architecture than its image. Add the constraint
          that the message names.'
        - 'Services: A run refuses to give a second target to a name that a service
          has in its variables or its command, such as ``db`` of two stacks on one
          network. Let the client use the full name, such as ``shop_db``, or add the
          label ``meshwork.swarm.accept: db`` to the new service.'
        - 'Services: A run refuses what would make it time out. That is an ``update_config.monitor``
          as long as ``swarm_wait_timeout``, an update with ``start-first`` for which
          ``replicas_max_per_node`` leaves no room, a new global service that is too
          large for a node, and an invalid name of a volume. The message names the
          option to change.'
        - 'Services: A service gets the digest of its tag when a run creates or replaces
          its tasks, so ``docker service ls`` and ``cluster_info`` show ``IMAGE@sha256:...``.
          A restart, a reboot, or an update of another option no longer starts a newer
          build of the tag. To follow tags in ``site`` and in the roles, write ``swarm_images:
          {digests: true}``. If workers cannot reach the registry and you load their
          images, write ``check_image: false`` in the entry. A service of 1.x gets
          the newest digest with its next release. Until then, a restart still pulls
          its tag.'
        - 'Services: A service of a version 1.x has only its tag until its next release.
          If it has local data, and its tag has moved since its last deploy, this
          release is refused. Write ``image: NAME:TAG@sha256:...`` for one run.'
        - 'Services: The playbooks ``stack`` and ``service`` deploy a tag that has
          moved to another build, except for a service with local data. To keep a
          build, write ``image: NAME:TAG@sha256:...``.'
        - 'Services: The services of a stack that share a tag get one build, also
          a new one. If they already run several builds, a run that would keep these
          refuses their release. Outside of a stack, this stops only a service that
          has no build of the tag yet. Write ``image: NAME:TAG@sha256:...`` for each.'
        - 'Services: With ``check_image: false``, a run removes a digest that the
          entry does not have. It refuses to replace tasks only for a digest of the
          docker CLI. To keep this build, write ``image: NAME:TAG@sha256:...``.'
        - 'Stacks and values: A deploy is refused if a variable that a Compose file
          passes through, as in ``environment: [DB_PASSWORD]``, would lose its value.
          Set the variable, add it to ``keep_env``, or write ``env: {DB_PASSWORD:
          ""}``. An unknown name in ``cap_add`` or ``cap_drop`` of a service is refused.
          Correct it.'
        - 'Stacks and values: A relative name in ``files`` of a stack is refused if
          both the current directory and the role or playbook have such a file. Write
          its full path.'
        - 'Stacks and values: A stack is refused if Docker would ignore a part of
          its files, or read it as something else. Examples are ``:readonly``, ``encrypt``
          or ``encrypted: false`` in ``driver_opts``, ``TAG: 1.10`` without quotes,
          quotes in ``env_file: FILE``, a file ``*.j2`` without ``x-template``, ``shm_size``,
          ``pid``, ``ipc``, ``cpuset``, ``ipv4_address`` and ``restart: "no"``. Correct
          the file, or add the name from the refusal to the stack''s entry, as in
          ``ignore: [shm_size, services.web.volumes]``.'
        - 'Stacks and values: A stack whose files use a variable without a value or
          a default is refused with "the variable NAME is not set", also by ``validate``.
          Set the variable, or write ``env: {NAME: ""}`` in the stack''s entry for
          an empty value. ``${PREFIX}db:/data`` for a volume of the file still passes.
          A value such as ``pa$word`` in an env file is refused if the stack uses
          it. Put it in single quotes.'
        - 'Stacks and values: A value of an entry is refused if YAML or Ansible has
          changed its text. That is a boolean in ``args`` or in another text, a variable
          with ``yes`` or ``no`` inside of a text, and a decimal fraction or a date
          from a template. In the task of a module, it is also a number such as ``1.10``,
          and a list or a mapping in place of a text. Put the value in quotes, or
          add ``| string`` or ``| to_json`` to its template.'
        - 'Stacks and values: An env file or a template that is not in UTF-8, also
          only in a comment, fails with "is not text in UTF-8". So does a Compose
          file in UTF-32, in UTF-16 without a byte order mark, or with Ctrl-Z at its
          end. Save the file as UTF-8.'
        - 'Stacks and values: An overlay network with a driver option such as ``encrypt``
          or ``secure`` is refused, since Docker ignores it and sends cleartext. Delete
          the option. To encrypt the network, write ``encrypted: true`` and ``replace:
          rolling``.'
        - 'Stacks and values: The playbook ``stack`` refuses a variable of the environment
          that ``env`` of the stack overrides, as in ``TAG=2 ansible-playbook``. Write
          ``keep_env: [TAG]`` to use the environment, or ``ignore: [TAG]`` to use
          ``env``.'
        - 'Stacks and values: ``args`` as one string with spaces is refused, unless
          it begins with an option such as ``--port 80``. Write ``args: ["echo a"]``
          to keep one argument.'
        - 'Stacks and values: ``validate`` fails for two hosts with the same address,
          a misspelled network driver, encryption with two interfaces, and an entry
          that defines a service of a stack again. Correct the line that the message
          names.'
      bugfixes:
        - 'Checks: A service whose placement allows only nodes that are down fails
          the wait at once, and the message names the nodes.'
        - 'Checks: A wrong target port ends the wait after ``failure_timeout``, in
          the routing mesh and in host mode.'
        - 'Checks: No test of ports connects to MySQL or MariaDB, which block a client
          after ``max_connect_errors`` connections without a login. A deploy reads
          the sockets of the task instead.'
        - 'Checks: The correction of a failed release whose ports are all dead needs
          no ``swarm_allow_interruption``.'
        - 'Data: ``restore`` pins a service to the node that a move or a restore has
          given its data after the backup, and does not start it on the old copy.'
        - 'Firewall and networks: A host that joins also gets the limits that the
          other nodes have without an entry in ``swarm_published``.'
        - 'Firewall and networks: A node that is down and not in the inventory keeps
          all its addresses as peers until it is removed, so it can return.'
        - 'Firewall and networks: After a flush, the guard also keeps the containers
          of an internal bridge network from reaching other hosts.'
        - 'Firewall and networks: Hosts can share the subnet of a macvlan or ipvlan
          network without ``ip_range`` if each container has its own fixed address.'
        - 'Firewall and networks: The limit of a port that a service leaves stays
          if the deploy fails or rolls back.'
        - 'Firewall and networks: The retry of a deploy fails until each running node
          has a changed limit.'
        - 'Hosts: A host whose node was removed by force has one problem in the plan,
          and several groups in ``swarm_managers_group`` get the advice to use a parent
          group.'
        - 'Hosts: A timer closes Docker''s diagnostic server if the call of the gossip
          is killed.'
        - 'Hosts: An empty ``auth`` in Docker''s ``config.json`` gives a message with
          the name of this file, and a pull also fails for an error that the Engine
          reports only in ``errorDetail``.'
        - 'Hosts: No run reloads a Docker that has ``--authorization-plugin`` on its
          command line, because the reload turned the plugin off. The run refuses,
          and says how to move it into ``daemon.json``.'
        - 'Hosts: The entry point ``finish`` of the role ``maintenance`` does not
          fail for a network whose only other nodes are down or run Windows.'
        - 'Hosts: When the only manager calls the other nodes to join their gossip,
          the run shows the errors, and fails if the manager stays isolated or Docker''s
          diagnostic server stays open. It uses the file of ``--config-file``, and
          waits long enough for many nodes.'
        - 'Hosts: ``doctor`` and ``trace`` keep the selectors ``fwmark 0/MASK``, ``tos``
          and ``l3mdev`` of routing rules. ``doctor`` does not say that a restart
          can wait if a port of the node was not checked.'
        - 'Hosts: ``mend``, ``report`` and ``preflight`` say when a check did not
          run.'
        - 'Hosts: ``readdress`` also starts a Docker without a route to the address
          of its join if the node has a separate data path, is behind NAT, or advertises
          no address.'
        - 'Stacks and values: A message names the definition of a variable that counts,
          such as that of ``-e``, and not one that it overrides.'
        - 'Stacks and values: A message of ``validate`` has the right index of its
          entry after an entry that is not valid.'
        - 'Stacks and values: Aliases that multiply and very deep nesting in a variable
          get a quick refusal with the limit and the file.'
        - 'Stacks and values: The time for a range of published ports grows only with
          its length. ``validate`` checks 10,000 ports in a few seconds.'
        - 'Stacks and values: ``validate`` refuses private options, an empty subnet
          and a null character in a path, and names their place.'
      major_changes:
        - A deleted line is a change. An entry with ``image`` defines the whole service
          or container, and a stack defines all its services.
        - A run refuses before its first change what cannot work, or would expose
          data, a secret or a port. The message names the line that corrects or accepts
          it.
        - The plan has a section "Faults" for what is wrong in the swarm and stops
          no work. The run applies all its steps, and then fails. The JSON of a plan
          lists them in ``faults``, and has the status ``faults`` if it has no change.
        - The safe choices are the defaults. New ports must answer, services with
          local data are pinned, images get their digests, and archives are encrypted.
      minor_changes:
        - 'Checks: The plan does not compare the DNS records of checked URLs with
          the addresses of the hosts. A URL that leads nowhere fails its check.'
        - 'Data: A wrong key for S3 is reported by restic when the backup is installed,
          and not by the plan.'
        - 'Data: The entry of a stack has ``service_labels`` and ``unpinned``, so
          that a Compose file of others needs no change.'
        - 'Entries: The first run after the upgrade has one step that takes over the
          services which agree with their entries. It writes a config, and updates
          no service.'
        - 'Entries: The option ``exact`` lets a task with the module ``containers``
          define the whole container.'
        - 'Entries: The step for a new service shows its mounts, secrets, configs,
          constraints and endpoint mode.'
        - 'Hosts: ``doctor`` has the hints about the files of nftables and sysctl
          that ``site`` printed as warnings. ``site`` leaves nearly full networks
          to ``report``, and disks and duplicate names to ``preflight`` and ``doctor``.'
        - 'Own plays: Each role prints the steps that it applies, with their impact.'
        - 'Own plays: The variable ``swarm_exclusive`` is the default of ``services_exclusive``,
          ``networks_exclusive`` and ``attachments_exclusive``.'
        - 'Plans: A correct inventory prints no warning. What a change costs is the
          impact of its step, and keys of Compose files that a swarm does not need,
          such as ``build``, pass in silence.'
        - 'Plans: A module without a change does not import the Docker SDK, and the
          time of ``validate`` and of a plan grows only with the number of entries.'
        - 'Plans: The mistakes of all entries of ``swarm_published`` are reported
          at once.'
      release_summary: Exit code 0 means that the swarm is what the inventory says,
        and works. A run refuses or fails where version 1.x printed a warning. docs/upgrading.md
        is the way from any 1.x to this version. The notes of all versions 1.x are
        in CHANGELOG.rst of commit 1675cccd.
      removed_features:
        - The collection has no filters. A template with one fails with "Could not
          load". Use the role of the same subject, such as ``verify`` or ``edge``.
        - The entry points ``role`` of ``networks`` and ``services``, and ``services``
          of ``services``, are gone, and Ansible does not find them. Delete ``tasks_from``,
          also for ``references`` of ``images``, which is internal.
        - The old names of options and return values are gone. A task with such an
          option fails with "Unsupported parameters", and a template with such a return
          value with an undefined variable. docs/upgrading.md has the new names.
        - The old names of variables are gone. A run refuses them as unknown. Write
          ``attachments_list``, ``networks_list`` and ``services_list`` for ``*_wanted``,
          ``backup_node`` for ``backup_manager``, ``recover_node`` and ``restore_node``
          for ``*_host``, ``recover_leader_timeout`` for ``recover_patience``, ``firewall_block_others``
          for ``firewall_guard``, and ``firewall_block_local_vxlan`` for ``firewall_output_guard``.
        - The report of ``verify`` has lost the old names ``proof`` and ``results.proof``.
          Read ``tests`` and ``results.test``.
        - The role ``drain`` is gone, and Ansible does not find it. Write ``maintenance``,
          its variables ``maintenance_*``, and ``finish`` for the entry point ``give_back``.
    fragments:
      - 2.0.0.yml
    objects:
      role:
        - description: Remove what has no entry, after all other roles.
          name: prune
          namespace: null
    release_date: '2027-01-05'
  3.0.0:
    changes:
      breaking_changes:
        - A deploy fails for a default pin on several replicas. Set ``pinned`` to
          true, or declare the data shared. It also fails while several database servers
          run on one volume.
        - A new nameserver of a service is refused if the subnet of the ingress network,
          or of another of its overlay networks, hides it. Give that network another
          subnet.
        - A new password or a new major version of PostgreSQL is refused for a standalone
          container, as for a service. The same labels accept it.
        - A service with local data gets its pin unless a constraint names its node,
          also if only one node has a label or a role. Moving this label no longer
          moves the service. Use ``move_volume``, or set ``pinned`` to false.
        - A value of ``keep_env`` lasts until the value in the inventory changes.
          This applies from the first release that version 3.0.0 deploys. Each run
          lists the values that it keeps.
        - A writable anonymous volume is refused in a new service, and so is each
          update that drops one. Give the volume a name, or name its path in the label
          ``meshwork.swarm.disposable``. Folders for temporary files, caches and logs
          need nothing.
        - An entry of ``swarm_services`` that contradicts a stack of the same inventory
          is refused, since each run applied one and undid the other. Move its options
          into the Compose file.
        - An entry of the label ``meshwork.swarm.abandon`` counts only in the run
          that adds it. To use it again, add a comma and the date. For a database
          without a volume, use ``meshwork.swarm.disposable``.
        - An overlay network with an IPv6 subnet is also refused on Engines after
          29. Remove the subnet.
        - An upgrade or a join with Engine 29.8 or newer is refused if ``docker_gwbridge``
          binds its ports to a loopback address, because the routing mesh would answer
          only there. Set ``com.docker.network.bridge.host_binding_ipv4`` to 0.0.0.0
          in ``driver_opts`` of ``swarm_gwbridge``.
        - Docker ignores ``attachable``, ``internal`` and ``enable_ipv6`` under ``driver_opts``
          of a network, so they are refused there. Write them beside ``driver_opts``,
          or remove them to keep the network as it is.
        - 'Logs in ``/var/log`` and folders such as ``conf.d`` pin no service, and
          do not keep it on a drained node. To keep the pin of a log server, set ``pinned:
          true``.'
        - Replicas that would split a writable folder of the host between nodes are
          refused, as for a volume. Mount the folder read-only, set ``pinned``, or
          name it in the label ``meshwork.swarm.shared``. ``validate`` sees no host,
          so it needs this label also for a mounted share.
        - 'The ``group_vars`` and ``host_vars`` beside a playbook count as variables
          of its plays, so their deleted lines remove nothing unasked. Move them beside
          the inventory, or set ``exact: true`` or ``prune_settings: true``.'
        - The controller needs Python 3.15 and ansible-core 2.22. Upgrade both before
          the collection. The hosts still need only Python 3.9.
        - The first deploy and ``validate`` refuse ``start-first`` with a writable
          volume, which only the first release did. Use ``stop-first``, or the label
          ``meshwork.swarm.concurrent``.
        - The playbooks ``stack`` and ``service`` fail if they deploy nothing and
          the registry does not say whether a tag has moved. Add a private registry
          to ``swarm_registries``. Images that only the nodes have are not affected.
        - The playbooks ``stack`` and ``service``, and ``force``, deploy the newest
          build of a tag to each service but a recognized database. Local data no
          longer holds a build back. To keep the build of another service, write its
          digest in ``image``.
        - With ``firewall-backend`` nftables, a port of the routing mesh that equals
          its target is refused on each Engine, because 29.10.2 still rejects it.
          Use two different ports, or host mode.
        - '``swarm_prune_follows`` does not count in a run that certainly lacks the
          role ``prune``. A role with ``exclusive`` then refuses, and ``site`` judges
          its checks and backups itself. End the last play of the same command with
          this role.'
        - backup - the vault password must open the vault of the inventory or the
          last archive. Without both, a typed one is asked for twice. For a separate
          password, give it an ID with ``--vault-id``, and set ``vault_encrypt_identity``.
          After a change, rekey the last archive.
        - backup - with autolock, ``swarm_unlock_key`` must have the current key,
          also with three managers. Save it there.
        - backup, adopt - a run with several vault passwords is refused, where it
          used the first one. Set ``vault_encrypt_identity`` in ``ansible.cfg``.
        - 'edge - a route whose name no certificate has answers over plain HTTP by
          default. To keep its redirect, set ``edge_redirect_to_https: true``, which
          redirects every name, or add the name to a certificate before you run ``edge``.'
        - engine, nodes - an undefined ``engine_daemon`` or ``swarm_labels`` removes
          no key, and those that stay count as drift. To remove the last key, write
          ``{}``.
        - firewall - if a flush removes a limit that another program had in ``DOCKER-USER``,
          the guard keeps this port closed, and the run fails. Load the rule again,
          or run ``systemctl kill --signal HUP meshwork-swarm-guard`` on the host
          to open the port.
        - firewall - the guard also restores a rule of Docker that you delete, and
          the policy ``DROP`` of ``FORWARD`` that a flush has reset. To close a port,
          add a rule to ``DOCKER-USER``. To keep the policy ``ACCEPT``, set it once
          more after the flush, or set ``ip-forward-no-drop`` in ``engine_daemon``.
        - nodes - a drain through ``swarm_availability`` is refused if it stops all
          tasks of a service, such as a pinned one. Add ``-e swarm_allow_interruption=true``
          to the run that drains the node. The module ``nodes`` does not ask.
        - prune - the role fails if it must keep an object, for example with ``--tags``
          or ``--limit``. Run the whole playbook, or skip the role.
        - restore - the manager that made the backup is refused without ``restore_replace``.
          Before, the run restored nothing, demoted the other managers, and reported
          success. With ``restore_replace``, or ``replace`` of the module, each run
          restores the archive.
        - 'site - a check or a backup of an unknown service fails the run at its end,
          whichever plays follow. If a later play deploys the service, end the last
          play with the role ``prune``, and set ``swarm_prune_follows: true``. That
          role then judges them, and sends the checks.'
        - 'site - it sends the checks of the inventory in each run, and fails at its
          end for one that fails or cannot be sent. ``stack``, ``service`` and the
          roles also fail if no node can send a check of their own services. Correct
          or remove the check. Write ``replicas: 0`` for a checked service that must
          stay stopped.'
        - site, volume_backups - they fail while the last run of a backup has failed.
          Correct the cause, and run ``backup_volume``.
        - stacks - a deploy that would remove all services of a stack is refused without
          ``prune``. So is a relative Compose file that exists both in the current
          directory and beside the inventory. Give its full path.
        - 'stacks - a service without ``replicas`` in its Compose file keeps its number
          of replicas. To set it to 1 with each deploy, or to start it after ``replicas:
          0``, write ``replicas: 1``.'
      bugfixes:
        - A demotion waits until the host has the certificate of a worker, and restarts
          Docker if the node then refuses tasks. A worker that still counts as a manager
          fails the run.
        - A file such as ``host_vars/nod2.yml``, whose name misses that of a host
          or group by a letter, counts as skipped.
        - A new secret and the recreation of a network pass the rule for data with
          the tasks and the storage, as a deploy does.
        - A run shows the first 100 problems of an entry, and the number of the others.
          A long entry of a label is cut.
        - A service leaves its stack without a question if other services keep all
          its data. No message advises ``prune`` for a single removal.
        - A service that is in both ``pinned`` and ``unpinned`` of its stack is refused.
        - A tmpfs or an anonymous volume inside of a volume counts as hiding its files.
          The volume of a container can get another path.
        - An nginx in front of the files of another service can use ``start-first``
          without a label.
        - An update that would stop a task for an image of a registry that Docker
          does not trust is refused. Run ``site --tags engine`` first.
        - An update, a scale-up, a restart, a rollback, a new secret or config and
          the replacement of a network are refused if the registry has deleted the
          build and a suitable node has never run it. A drain that moves such a task
          needs ``swarm_allow_interruption``.
        - If Ansible skipped a file of the inventory, such as a link without a target,
          a run removed settings, objects of stacks, labels and keys of ``daemon.json``.
          It now removes nothing for a missing line, and fails if something stays.
        - Messages about ``keep_env`` show a value only if it is part of an image
          or a number of replicas.
        - Only the credentials that a database reads count, so ``MYSQL_USER`` can
          become ``MARIADB_USER``. A new ``MARIADB_ROOT_PASSWORD_HASH`` is refused.
        - The folder of a config server of MongoDB is ``/data/configdb``.
        - The line ``[ERROR]`` of a failure no longer says "See below", where the
          problems were above it.
        - The members of a cluster with a volume each are not gathered on one node,
          and their refusal names ``meshwork.swarm.concurrent``.
        - The password file of a database counts as a new password if it comes from
          another path of the host or another volume.
        - The return to the last release that worked needs no label if the failed
          release has added or moved a mount.
        - The step of a first pin says if it can replace a task that has older credentials
          of its registry.
        - '``site``, the roles and ``restart`` no longer keep a build that has failed.
          They use the last one that worked. ``site`` and the roles use the newest
          one if none has.'
        - adopt - the first ``site`` removed the keys of ``daemon.json`` that earlier
          runs had set, and restarted Docker. The inventory now has them, ``host_sysctls``
          and ``host_prune_days``. ``NOT-ADOPTED.md`` also names the edge, limits,
          backups and floating addresses.
        - cluster, restore - the original volume of a service, if it is empty, no
          longer blocks the join of its host, or stops the service.
        - containers - a container that crashed before a run, and that the run does
          not change, no longer stops the later work. The run fails at its end.
        - containers - a second database server on the files of a running one is refused,
          as after a change of the container's name. The playbooks and roles also
          refuse it in a service, whoever has started the container.
        - doctor - Judge hosts without a nameserver correctly on Engine 29.10, and
          report F55 for a port that a container holds.
        - edge - ``edge_trusted_proxies`` can have more than 57 entries.
        - edge - by default, a name that no certificate has is no longer redirected
          to HTTPS, where its clients got a certificate error. The list of routes
          names it.
        - engine - a stopped Docker whose unit has variables gets no limit of its
          logs, since they can choose a driver that refuses it.
        - firewall - Find a stale rule for a port of the routing mesh on Engine 29.10,
          and name the option that binds the routing mesh to loopback.
        - firewall - the guard at once notices a replaced rule of iptables-legacy,
          and a replaced peer in its ipsets. Before, it took up to three minutes.
        - firewall, doctor - the rules of Docker in a table that iptables cannot list
          no longer count as missing. The run names the table, and neither makes nor
          advises a restart of Docker for them.
        - ingress_network - The bypass adds no table of nftables from Engine 29.8
          on.
        - nodes - a label that another program has changed no longer goes with its
          line, as for the keys of ``daemon.json``.
        - prune - a ``rescue`` without a call of the collection turned the role off,
          and so did ``-e services_list``, which is now refused.
        - restore - ``restore_replace`` replaces the state on the manager that made
          the backup, too. A repeated restore is known by its record.
        - restore - the playbook no longer advises ``reset`` for an archive that does
          not open.
        - rollback - it no longer returns to the first release of a service if that
          one never ran.
        - scale - the playbook no longer waits for a failing service whose number
          of replicas stays.
        - services, stacks - a job that swarm-cronjob has started is no drift, and
          a run without a change does not stop it.
        - services, stacks - a retry completes an update that Docker paused because
          it could not pull the image. Before, the old tasks stayed, also with exit
          code 0.
        - 'services, stacks - a return to the last release that worked needs no consent:
          not to the downtime of a change of its ports, not to the removal of its
          settings by a role, and not to that of a service which the failed release
          has added.'
        - services, stacks - a run no longer waits until its timeout for a service
          that it does not change, and that failed or had no node before. It still
          waits if it starts a database on a network of this service. ``site`` completes
          and verifies its own work, and then fails with the name of this service.
          ``stack``, ``service``, ``restart`` and ``rollback`` succeed if they change
          other services, unless the release of this one has never worked.
        - services, stacks - a service that waits for a node which the inventory drains
          is no longer a failure or drift.
        - site - ``--check`` accepts a check or a backup of a service that an earlier
          play would deploy.
        - site - a deploy no longer blames its release for the dead port of another
          service whose own release had failed earlier.
        - site - a host can join in the run that replaces the ingress network, so
          a first run that ended before this step can be repeated.
        - site - a run that fails for a fault ends with ``Not complete``, and no longer
          with ``Applied the plan``.
        - site - an import of the playbook with the tag ``never`` changes nothing
          unless a tag selects it.
        - site - the last line names each service without an entry, and the deleted
          last entry of a team counts as drift.
        - site - the plan refuses ``swarm_signing_ca_key`` without its certificate.
        - site - whether Traefik reaches a service is judged once, from the state
          after the services and the stacks.
        - stacks - a deploy removed the services that another inventory had added
          to the stack with ``prune`` set to ``false``.
        - stacks - the refusal to take over a service names the variables, labels
          and values that it would lose.
        - verify - Repeat a failed test at least once, and advise no restart of Docker
          for a port that other nodes reach.
        - volume_backups - a snapshot of a busy SQLite database was corrupt. A backup
          without ``pause`` now saves a consistent copy at the path of each database,
          which needs room in ``/var/lib/meshwork-swarm``. It fails if a database
          changes and cannot be copied.
      major_changes:
        - The role ``site`` does in a play of your own what the playbook does, with
          one plan, the lock, the tags, the approved plan and the result. The playbook
          is a play with this role, so the names of its tasks begin with ``meshwork.swarm.site``.
        - firewall - the guard restores the rules of Docker within 5 s after a reload
          or flush of the firewall. Published ports answer and containers reach the
          outside without a run, and without a restart of Docker.
      minor_changes:
        - A database that keeps its build is a line of the result, and no warning.
        - A schedule of a job in the syntax of cron is one problem, with the calendar
          event to write in its place.
        - Docker Engine 29.10 is tested. From Engine 29.8 on, a new ``target_port``
          is a rolling update, and needs no consent.
        - The drift gate and the pipelines of the manual also fail for a service or
          a stack that is in no file.
        - The playbook ``status`` shows the tags that have moved, and the builds that
          their registry has deleted.
        - The progress of an update, and the message after its timeout, count the
          old tasks that still run.
        - The services of a stack that run several builds of one tag are no longer
          refused.
        - With ``display_included_hosts = false`` in the ``ansible.cfg`` of Get started,
          a release prints 12 lines beside its progress and the recap.
        - backup, readdress, recover, restore - their variable names of 1.x, such
          as ``restore_host``, are reported only as extra variables, like any other
          unknown name. In an inventory or a play, they are the user's own.
        - doctor - F106 names a forwarding entry that is not permanent before it expires,
          and F119 the overlay network that hides a nameserver.
        - engine - From Engine 29.9.1 on, a bridge of Docker in another zone of firewalld
          stops no run.
        - engine - the first ``site`` on an existing node limits its logs from the
          next start of Docker, unless others have keys in ``daemon.json``.
        - firewall - From Engine 29.9.3 on, the start of firewalld restarts Docker
          only if its rules stay lost.
        - restore - the playbook first opens the archive, and prints its date, nodes,
          services and secrets. ``--check`` without ``restore_node`` does only this.
          The manifest of a new archive has the names of the services and secrets.
        - rollback - it takes the lock from ``site`` or a deploy that has waited 10
          s for services. That run fails, and starts no further step.
        - services - ``image`` in the result has the digest that the run has chosen,
          as it had only in the next run.
        - services, stacks - a failed release counts as one that has worked once it
          is a day old, unless tasks from before it still run. From then on, ``site``
          keeps its build, and a return to the earlier release needs the same consent
          as any other change. While its tasks do not run, each deploy of it still
          fails.
        - site - neighboring phases share a module run, so a first run needs four
          on a worker and six on the manager. The Engine, the kernel and the firewall
          are one task, and an error names its phase.
        - site, stack, service, restart, rollback - the last lines of a failed run
          list the steps that it has applied.
      release_summary: A release always arrives, no guard blocks the way back, and
        a flush of the firewall breaks nothing. The role ``site`` does in a play of
        your own what the playbook does. docs/upgrading.md is the way from 2.0 and
        from 1.x to this version.
    fragments:
      - backups.yml
      - bad-day.yml
      - builds.yml
      - checks.yml
      - controller.yml
      - data-rule.yml
      - engine.yml
      - first-run.yml
      - former-names.yml
      - guard.yml
      - old-failures.yml
      - output.yml
      - removals.yml
      - review-hosts.yml
      - review-services.yml
      - role-site.yml
      - summary.yml
    objects:
      role:
        - description: Make the hosts, the swarm and its services match their variables,
            with one plan.
          name: site
          namespace: null
    release_date: '2027-01-08'
