---
ancestor: null
releases:
  1.0.0:
    changes:
      bugfixes:
        - playbook doctor - names ``iptables`` in ``daemon.json`` as the cause of
          missing rules. The playbook mend no longer restarts Docker for it.
        - playbook mend - no longer reports a failing service directly after it has
          replaced a container of this service.
        - playbook site - a restart of Docker for new settings that would cost the
          swarm its majority is refused in the plan, before ``daemon.json`` changes.
        - playbook site - no longer fails after a join if Engine 26.1 closes the connection
          when it is asked for the endpoints of the ingress network.
      major_changes:
        - playbook doctor - shows why a swarm does not work. It compares the state
          of all hosts, and shows each cause once, with its impact and its fix.
        - playbook preflight - checks hosts before they join a swarm, including all
          ports between each pair of hosts and the path MTU.
        - playbook site - the plan has the results of preflight if a host will join.
          A closed port between the hosts stops the run before the first change.
        - playbook trace - shows the path of a packet through the swarm, hop by hop,
          and where it ends.
      minor_changes:
        - playbook verify - if a test fails, the findings of the doctor explain it
          in the same output.
        - services - while tasks start, the module reads only these tasks, so a wait
          needs less CPU time on the manager.
      release_summary: 'The first release. An inventory describes a Docker Swarm,
        from the hosts to the services, and one playbook applies it.


        The playbook ``site`` first reads all hosts and shows one plan with every
        change, its impact and all problems. Then it runs only the roles

        that have something to do. It configures Docker, the kernel and the firewall
        of the hosts, creates the swarm, joins and labels the nodes,

        and manages overlay networks, secrets, configs and services. Networks can
        be encrypted, recreated and re-addressed while services use them.

        It also deploys Compose files as stacks, with the names and labels of ``docker
        stack deploy``.


        An editor can complete and check the inventory with the JSON Schema in ``docs/``.


        Further playbooks verify the cluster with real traffic, and cover the operation:
        remove and replace nodes, back up, restore, and recover.'
    release_date: '2026-12-26'
  1.1.0:
    changes:
      breaking_changes:
        - 1.0 cannot read backups of 1.1.
        - A variable of the roles with a typo, or in another letter case, is a problem
          of the plan. Correct or rename it.
        - Options that are text get what you typed, such as ``1.10``, ``NO`` or ``0755``.
          The first run updates what had another value. To keep the deployed value,
          write it that way.
        - The controller needs ansible-core 2.19 or newer.
      bugfixes:
        - Modules name the cause if the Docker SDK of a host does not work with its
          version of requests.
        - Old names of variables, module options and filter arguments work again,
          with one warning that has the new name.
        - Old return values, the role ``drain`` and the filters ``hosts_apart``, ``local_network_faults``,
          ``proof_report`` and ``surroundings`` are back.
        - doctor - Finds a published port that another program uses also on Engine
          29.
        - doctor - Finds rules that drop or redirect packets in the table security,
          in the nat chains of nftables, by the original port (``--ctorigdstport``),
          and for ports in host mode.
        - doctor, preflight - The disk checks also cover ``/var/lib/containerd``,
          where the containerd image store keeps images.
        - doctor, trace - On Engine 28 and 29, a healthy swarm with a published port
          no longer has a finding. Each table of iptables and each chain of nftables
          is checked with the address and port that a packet has there, before or
          after DNAT.
        - engine role - detect a Docker SDK that cannot connect with the installed
          ``requests``, and install one that can in a virtual environment.
        - engine role - install the command ``docker`` on Debian 13, ``ca-certificates``
          with apt, and ``kernel-modules-extra`` on RHEL 10.
        - engine role - work on hosts without ``python3-apt`` or ``python3-libdnf5``,
          and let dnf replace ``moby-engine`` with Docker's packages.
        - host - check mode, and so the playbook ``site``, no longer refuses a host
          without iptables if Docker is not installed yet.
        - images - ``prune`` keeps builds that were never pushed if containerd stores
          the images, and builds whose tag ends with a commit ID.
        - images - a copied image for another architecture than the node fails before
          a service changes. The check of the disk space includes containerd.
        - images - with ``digests``, a registry that is down gives a warning, and
          services keep their digest.
        - ingress_network - completes a replacement that was interrupted with the
          label ``io.meshwork.swarm.parked``. The service stayed without its ports.
        - 'inventory - ``mode: 400`` of a secret or a config is the mode 0400, with
          a warning. It was 0620.'
        - inventory - misspelled variables of the roles, and variables in another
          letter case, are problems. They were ignored.
        - inventory - options that are text get what you typed, not what YAML makes
          of it (``1.10``, ``NO``, ``yes``, ``0755``, ``22:22``). The next run updates
          the services, labels and secrets that had got a changed value, and the plan
          shows it. To keep such a value, write it as it was deployed. Ordinary integers,
          ``true`` and ``false`` do not change.
        - inventory - very deep or very large values get a message in place of a traceback.
        - mend - On Engine 29 and 25.0.13 or newer, missing IPsec states are repaired
          by a restart of Docker. A new container does not restore them there.
        - networks, ingress_network - With IPv6 between the nodes, messages state
          the real MTU of the interface.
        - playbooks - use the strategy ``linear`` whatever ``ansible.cfg`` sets. Roles
          work with ``serial`` and the strategy ``free``, or refuse them by name.
        - recover, readdress - A host with only a name in ``ansible_host`` keeps the
          address with which it has joined.
        - restore - reads archives whose manifest has the key ``taken``, or keys that
          it does not know.
        - roles engine and host - restore the availability that is saved in ``/var/lib/meshwork-swarm/engine-restart``.
          The node stayed drained.
        - secrets, configs - a content above the limit of Docker is refused before
          it is read or decoded.
        - services - a file mode without quotes and leading zero, such as ``400``,
          is refused. It gave the file the mode 0620.
        - services - options of a tmpfs with which Docker starts no task are refused.
          ``noexec`` works with every Engine.
        - services, stacks - a new registry password is a change, which replaces no
          running task. Existing services get a record of their credentials with their
          next update, or at once with ``resend`` in the entry of the registry.
        - site - a variable of the whole swarm that differs between hosts, or that
          the manager does not see, is a problem. It was ignored.
        - site - an encrypted ingress network or network of a stack is refused, too,
          if a separate data-path address would leave it unencrypted.
        - site, reset, remove_node, membership, cluster - Docker is restarted on a
          host that has kept containers or networks of an earlier swarm, or an ingress
          network that is newer than a restored backup. Before, tasks did not start
          there, and ``site`` timed out.
        - stacks - a later file replaces the target of a published port, and its ``env_file``
          overrides an earlier ``environment``, as with ``docker stack deploy``.
        - stacks - a value without quotes in ``env``, such as ``1.10`` or ``NO``,
          stays as it is written.
        - stacks - accept an anchor that is defined again, a folder named ``.env``,
          a cycle in ``depends_on`` without conditions, the limit -1, empty values
          of options, and a missing file of a secret that no active service uses.
        - stacks - leave out the options of a ``tmpfs`` with which Docker rejects
          every task, such as ``uid``, with a warning.
        - stacks - no deprecation warnings with ansible-core 2.22, which also no longer
          masks the server and user names of ``registries``.
        - stacks - numbers without quotes in ``environment``, labels and options get
          the text that Docker gives them, with a warning if it differs from the file.
        - stacks - read ``.env`` as ``docker compose`` does, so a value can begin
          with ``#``. An ``env_file`` with ``export A=1`` sets the variable ``A``.
        - stacks - replace ``~`` with the home folder in all paths, and refuse a misspelled
          ``restart``.
        - stacks - report deep nesting and invalid ``generic_resources`` or capabilities
          with a message instead of a traceback.
        - stacks - the ``mode`` 400 of a secret, config or tmpfs is 0400 and no longer
          0620, with a warning.
        - stacks - write images as ``docker stack deploy`` does, such as ``nginx:latest``.
          Existing services keep their spelling and their tasks.
        - verify, trace - With IPv6 addresses for the nodes, the routing mesh is tested
          over IPv4. ``verify`` says that it does not serve IPv6 clients.
      minor_changes:
        - Backups, labels, reports and files on hosts have a ``format_version``. The
          collection reads each older version, and refuses a newer one by name.
        - The tarball no longer contains ``tests/`` and ``molecule/``.
        - doctor - Names a host that still has containers or networks of an earlier
          swarm (F117). ``mend`` restarts Docker there.
        - engine role - RHEL, Rocky Linux and AlmaLinux need no variables. ``engine_source``
          and ``engine_python`` have the new default ``auto``.
        - engine role - ``engine_registry_cas`` installs the CA certificates of private
          registries.
        - engine role - all modules find the libraries in the virtual environment,
          so the inventory need not set ``ansible_python_interpreter``.
        - engine role - the plan names the repository and the packages that the role
          installs, and the packages that they replace.
        - inventory - ``ansible_host`` can be a DNS name or an alias of ssh. The plan
          shows the address that the host gets in the swarm.
        - inventory - a template of Docker without ``!unsafe`` is reported at its
          line, with the fix.
        - inventory - for an option of Compose or community.docker, such as ``ports``
          or ``secret_name``, the message names the option to use.
        - inventory - the groups ``swarm_managers`` and ``swarm_workers`` are enough.
          ``swarm_managers_group`` and ``swarm_workers_group`` name other groups,
          and ``-e swarm_group=NAME`` chooses one of several swarms.
        - inventory - the short forms of Compose and the docker CLI work for ``networks``,
          ``publish``, ``mounts``, ``secrets``, ``configs``, ``env``, labels, ``command``,
          the ``test`` of a health check, ``subnet`` and ``swarm_labels``. The schema
          for editors knows them.
        - mend - After the repairs, the role waits until nodes and tasks are stable,
          and no longer for a fixed time.
        - networks, ingress_network - A new overlay network without ``mtu`` gets the
          largest MTU that fits between the nodes, if Docker's default is too large.
          That is the case with IPv6 addresses and with many VPNs. Existing networks
          stay as they are, with a warning.
        - role backup - refuses a ``backup_folder`` that AWX deletes at the end of
          the job, such as the default one.
        - role edge - ``edge_certificates`` takes the directories of certbot. If HAProxy
          refuses a configuration, the role shows its reason.
        - services - the options ``limits.swap`` and ``limits.memory_swappiness``
          set the swap of tasks on Engine 29. ``limits.pids`` accepts ``-1``.
        - services - the wait ends early if the tasks can never run, and a timeout
          shows the state and the node of each waiting task.
        - services - with ``-v``, ``logs`` or the variable ``swarm_task_logs``, the
          module shows the last log lines of a task that exits.
        - site - the plan has a sign for each change and is grouped by role. ``-v``
          shows each step. The run includes only the phases that have steps.
        - site - the time of the controller grows linearly with the number of hosts.
        - stacks - read Compose files and env files in UTF-16, and the variable ``COMPOSE_PROFILES``.
        - stacks - refuse files above the limits in ``docs/deploy/stacks.md`` with
          a clear message. Below them, the time is linear.
        - stacks - warn about ``restart`` with the value ``no``, and about ``encrypted``
          with the value ``false``, which encrypts a network in Docker.
        - stacks - warn if quotes, a comment or spaces in an ``env_file`` become a
          part of a value.
      release_summary: Inventories, playbooks, backups and hosts of every earlier
        release keep working. ``docs/upgrading.md`` lists the old names and the stored
        formats.
    release_date: '2026-12-26'
  1.10.0:
    changes:
      bugfixes:
        - A file in your folder ``tasks`` ran in place of a role's own file of the
          same name, such as ``deploy.yml`` or ``rules.yml``. The run could end with
          0 without the work of the role.
        - A run whose only extra variables were an empty vault file failed with a
          demand for the vault password.
        - The Molecule scenario compared a stack only with itself. It now reads the
          Compose files, also compares the networks and the endpoint mode of services
          and ``attachable``, and skips no declared network or port. To get this,
          copy its folder ``tests`` again. Older copies keep working.
        - The warning about a port that is dead before a run no longer suggests the
          label ``meshwork.swarm.untested-ports``, which only hides it.
        - Waits for tasks name them with their nodes and states.
        - cluster - before a join, the role also checks that the firewalls admit ESP
          if the swarm has an encrypted network.
        - containers - a run ended with 0 although a replaced container no longer
          served a port that had answered. The role now restores the previous container,
          and fails. ``swarm_compare=false`` turns this off.
        - containers - the plan says that a new network is not attachable. It said
          that the network does not exist.
        - doctor - a fix deleted the NAT rule of another program, such as Kubernetes,
          and broke its clients. It now puts an exception before the rule.
        - doctor - a hint said that connections fail although a later one had succeeded.
          Otherwise it now gives the age of the last failure.
        - doctor - it no longer reports F107 for a container whose default route belongs
          to a macvlan, ipvlan or bridge network. Its repair replaced that route.
        - doctor - it no longer reports F71 for an unused subnet of an encrypted network.
        - doctor - the fix for a rule that drops all outgoing connections opened one
          server at a time. It now covers all, and names the entry of a set that matches.
        - doctor, trace - a default route on an interface of Docker counted as the
          way to clients, and the nameserver got the blame.
        - engine - the role replaced the address in a user's ``docker-ce.repo``, such
          as Docker's repository for Rocky Linux, AlmaLinux or Oracle Linux.
        - firewall - a host that allows 2377 only towards managers got a false warning,
          and one whose ipset admits the peers got needless rules.
        - firewall - port 2377/tcp stayed closed on a host that ``nodes_role`` or
          ``nodes_managers_group`` makes a manager.
        - firewall - the outgoing rules opened each port towards all peers on all
          interfaces, also past a rule that keeps VXLAN inside of a tunnel. Each port
          now opens only where the swarm uses it, and the next run narrows the existing
          rules.
        - firewall - with Mitogen, libssh or paramiko, the open connection confirmed
          a change that blocked new SSH connections. The host now restores its rules.
        - firewall - without a live manager, the role closed a data-path port that
          differs from the one in the inventory.
        - firewall, doctor - a limit to the range of Tailscale caused a false warning
          and the finding F63, whose fixes admitted spoofed packets.
        - floating - after its restart, a manager could take an address up to 30 s
          before it knew the tasks of the published ports.
        - host - a run can start at the task for kernel modules and sysctls again.
        - host - in Docker-in-Docker, the role stopped if ``br_netfilter`` was not
          loaded. It now requests the module from the kernel, as Docker does.
        - host - on the 32-bit Raspberry Pi OS, the fix for missing IPsec named a
          package that does not exist.
        - host, engine - later tasks can read ``host_gwbridge_result`` and ``engine_waiting``
          again, also if the role had no work.
        - maintenance - a node on which no published port answers after a restart
          stays drained, and the message says how to return to its earlier settings.
          It took tasks again.
        - networks - ``validate`` and the plan refuse a local macvlan or ipvlan network
          that Docker cannot create, because of its mode or because another one needs
          its parent. The run failed after its first changes. Before Engine 27, the
          plan also warns about two macvlan networks on one parent.
        - networks - ``validate`` and the plan refuse a name that the swarm does not
          accept, such as ``shop.backend``. The run failed after its first changes.
        - networks - ``validate`` and the plan warn about a macvlan or ipvlan network
          of the swarm without a parent interface, with an invalid mode, or with the
          parent or the config-only network of another one. They also warn about aliases
          of services on a bridge network, for which ``doctor`` has a hint.
        - networks role - ``networks_exclusive`` kept a network with ``config_from``
          silently. It now removes it with its absent config-only network, and warns
          otherwise.
        - networks role - a missing parent interface or a shared range is one problem
          for all hosts, and Docker's own interfaces are not offered as parents.
        - networks role - one run removes a service, its macvlan network and the config-only
          network. The plan passed, and the run failed. A network also waits for the
          stacks, containers and unlisted services that the same run removes.
        - networks, services - one placement constraint hid that a network is full,
          so its replacement stopped halfway. The plan now counts the nodes of each
          service.
        - nodes - a change of labels or roles stopped a pinned service with a volume,
          with only a warning. The plan now refuses it.
        - readdress - the only manager kept its old address for IPsec if it had once
          joined the swarm, so encrypted networks did not reach it.
        - reboot, upgrade, engine - a restart could start an Engine from an unattended
          upgrade that split encrypted networks. The plan now stops, unless ``engine_allow_incompatible``
          is true.
        - restore_volume, undo_restore - the run ended with 0 if the checks of the
          service failed both before and after it. Now it fails, and keeps the new
          data and the replaced data.
        - services - a pin that was spelled ``node.hostname==node2`` or ``Node.Hostname
          == node2`` was lost in a rollback, or added a second time. All spellings
          now mean the same.
        - services - the warning about an interrupted replacement of a network asked
          for another run, although the same run completes it.
        - services, networks - ``exclusive`` also keeps the entries of a call with
          ``tasks_from=role``.
        - services, networks - ``exclusive`` removed what only a file lists whose
          ``include_vars`` was left out by ``--tags`` or ``--start-at-task``. It now
          keeps these entries, unless the task has a tag or a condition.
        - services, networks - ``exclusive`` took the only call of the role for another
          one. It then kept what a skipped ``include_vars`` lists, or removed nothing
          if the play had a prompt, a ``vars_files`` name with a fact, or a ``group_by``.
        - services, stacks - a node that is down no longer stops a limited port in
          host mode whose constraints exclude that node.
        - services, stacks - a play on the managers published a limited port although
          the swarm had more nodes than the inventory, so the port was open there.
          It now stops, as a play on all hosts does.
        - services, stacks - if another client changed or removed a service during
          the wait, the run waited until its timeout, and then reported the new release
          or overwrote the change. Now it fails at once, names the change, and leaves
          it in place.
        - services, stacks - the refusal of a limited port called healthy nodes down
          if ``swarm_address`` is an interface. It now names the hostname of the node
          that is down.
        - services, stacks - the removal of a service failed if Docker kept one of
          its tasks that never started. That is now a warning.
        - site - ``--tags cluster`` names the missing tags for a new host without
          Docker. A demotion with ``--limit`` no longer reports another swarm.
        - site - a node that such a promotion took down no longer stops the run. It
          opens the port, and restarts Docker there.
        - site - if ``--limit`` left out the manager, the plan did not show the labels
          that the run removes from a node.
        - site - on macOS, the DNS lookup for the first deploy with a URL check could
          end with "A worker was found in a dead state".
        - site - the warning about an even number of managers counted the manager
          that the run demotes last.
        - site - with ``--tags services``, the plan stops if a network does not exist
          yet, and names the tag to add. So does the test of ESP.
        - site, nodes - a promotion behind a closed port 2377/tcp took the node down,
          for example with ``--tags nodes``. The run now tests the port first, and
          names the tag or role that opens it. The same holds for a join, and for
          ESP on the nodes that ``--limit`` or the play leaves out.
        - site, stack - the plan also counts the addresses of a network that the same
          run creates. If it was too small, the run failed after its first changes.
        - stacks - the examples in ``inventories/models`` find their Compose files
          from any folder.
        - validate - a YAML error in ``group_vars`` or ``host_vars`` has its file
          and line. Files of variables with an ending that Ansible skips are listed.
        - validate - it refuses a service on the network ``none``, as the plan does.
      minor_changes:
        - A playbook or role that creates or changes a service or a container asks
          its published TCP ports afterwards. The last lines name each port that does
          not answer, with its cause and its fix. With the new variable ``swarm_require_answer``,
          such a port fails the run, and ``on_failure`` applies.
        - doctor - follows published ports for IPv6 clients, too, and finds a default
          route that IPv6 forwarding has removed.
        - doctor - names systemd-networkd or NetworkManager if it manages the interfaces
          of containers, with a fix that lasts.
        - doctor, trace - they follow packets through all rules of a host, also if
          Docker uses nftables.
        - 'engine, daemon_config - a swarm on Engine 29.10 can change to ``firewall-backend:
          nftables`` and back. The role turns forwarding on before Docker starts,
          and replaces the policy that Docker leaves behind. The plan stops if a policy
          of yours, the chain ``DOCKER-USER``, or the program ``nft`` of a host would
          not work with it. Before, the change closed all published ports, and Docker
          did not start after a boot.'
        - engine, services, doctor, trace - Docker's backend nftables rejects each
          port of the routing mesh that equals its target port, as in ``80:80``. The
          plan stops for it, unless ``engine_allow_incompatible`` is set, and the
          diagnosis names it.
        - firewall - the guard restores the table with which Docker's backend nftables
          drops arriving cleartext.
        - networks role - ``replace=rolling`` corrects a config-only network that
          services use. Their tasks stop for the change, and the plan says so.
        - networks role - the plan names two config-only networks with the same gateway.
          It refuses services that need both on one node.
        - networks role - the same single address as ``ip_range`` on each host is
          accepted for one task with ``stop-first``, with a warning about partitions.
        - services, stacks, containers - ``validate`` and the plan warn about a published
          port that Docker accepts and never opens, and ``doctor`` reports it as F129.
          That is a port in host mode behind macvlan, ipvlan or only internal networks,
          one that shares its target port with another one, or one that differs from
          its target port on the network ``host``.
        - site - a first run is quicker. The controller packs modules in half the
          time and imports less code, and the test packets end as soon as all have
          arrived.
        - site, doctor - they name an installed Engine that differs from the running
          one, and whether its next start splits encrypted networks.
        - site, upgrade, reboot, doctor - they name hosts on which AppArmor can hang
          PostgreSQL and other programs, as on Ubuntu 26.04 with Docker before 29.10.1.
        - stack, service, restart, rollback - a deploy reads the manager before it
          plans, at any verbosity. That takes one more module run.
        - trace - ``to`` accepts each address of a node, also those of IPv6.
      release_summary: '``exclusive`` removes retired services and networks again
        where 1.9.0 kept them, so run such a play with ``--check`` first. A promotion
        behind a closed port 2377 no longer takes the node down. A run names each
        new port that is dead, with its cause and its fix. A restore whose checks
        fail no longer ends with 0. If a play calls ``containers`` or ``stacks`` with
        ``tasks_from=role``, run ``site``, since a limited port can be open on some
        hosts.'
      security_fixes:
        - containers, stacks - with ``tasks_from=role``, only the first host got the
          limit of a new port, and the port was open on the others.
        - services, stacks - if ``include_vars`` or ``set_fact`` set ``swarm_published``,
          a new port stayed open on the nodes outside of the play or of the batch.
          They now get this limit, too.
    fragments:
      - controller.yml
      - dead-ports.yml
      - docker-nftables.yml
      - doctor-methods.yml
      - hosts-of-today.yml
      - macvlan.yml
      - new-ports.yml
      - own-plays.yml
      - read-facts.yml
      - release.yml
      - replaced-containers.yml
      - restores-and-waits.yml
      - roles-alone.yml
      - scenario.yml
      - tags.yml
      - task-files.yml
      - variables-of-tasks.yml
    release_date: '2027-01-04'
  1.11.0:
    changes:
      bugfixes:
        - A container can wait for a later container before it listens, and in ``site``
          for a service or a stack.
        - A release whose ports answered only after some seconds stayed unverified,
          so a later rollback could return to the release before it.
        - A restore or a deploy no longer demands the URL of a stack that already
          failed while one of its services is stopped.
        - A service with one bad task no longer fails the deploys of other services.
        - If a bridge of a host overlaps an overlay network, the plan says that no
          task of this network can run there. The plan and ``doctor`` first advise
          to remove that bridge.
        - New bridges, such as ``docker_gwbridge``, get a subnet that no overlay network
          of the inventory uses.
        - The plan refuses a port in the routing mesh if the swarm has no ingress
          network.
        - The plan refuses local networks with the parent ``lo``, with the subnet
          of the same config-only network, or with an invalid ``ipvlan_flag``. Docker
          does not create them.
        - The plan warns if a new swarm shares its address pool with the Engine, and
          about a subnet of multicast or loopback addresses.
        - The warning about ports that never answer considers the parent interface,
          the config-only network and the priority of a gateway. ``doctor`` does not
          report a port that a task has bound.
        - '``on_failure: rollback_all`` leaves a new service with a writable volume
          running, unless the earlier release needs its port, alias, route or data.
          It could stop a database in its initialization.'
        - cluster, networks, site - blocked ESP on a drained node is a warning, and
          no longer stops a join or a new encrypted network.
        - doctor - asks the published ports of a node that is outside of the gossip,
          and says in which part Docker has panicked.
        - doctor - names a node behind NAT, another program on port 7946, a damaged ``state.json``, a rule that
          skips the SNAT of the routing mesh, and a program that listens only on IPv6.
        - doctor - a service whose hostname is the name of another one no longer causes F193, and a restart of Docker on each node.
        - doctor - a node behind NAT need not reach its own ports at its public address.
        - doctor - finds config-only networks with the same range on Engine 29, too.
        - doctor - no false alarm for a ``docker_gwbridge`` whose interface has another
          name, or for anything that a connection has passed.
        - doctor - no longer advises a restart of healthy nodes if the gossip port
          of another one is closed on Engine 29.
        - doctor, site - of two nodes with one address, the problem is that of the
          node that lacks it.
        - engine - with Docker's firewall backend nftables, the first bridge network
          with IPv6 failed after a clean plan. The role now filters and forwards IPv6
          for it.
        - firewall - after a flush, a neighbor with a route to the subnet of a bridge
          reached unpublished ports. The guard now drops what the missing rules of
          Docker and its policy of ``FORWARD`` dropped.
        - firewall - the role failed, and left its change unconfirmed, if Docker recreated
          the namespace of an encrypted network meanwhile.
        - firewall role - A manager that filters its output opens port 2377 towards
          the hosts that ``nodes_role`` promotes.
        - firewall, stack, restore, verify, gwbridge - find the interface of a ``docker_gwbridge``
          that was created by hand. On such a node, a deploy set no limits, lost rules
          of Docker were not noticed, and a restore did not keep clients away.
        - maintenance - a port that did not answer on the node before no longer keeps
          it drained, unless ``maintenance_require_traffic`` is set.
        - maintenance, reboot, upgrade, remove_node - a task in a crash loop, a container
          that was not healthy yet, and rules that already closed the published ports
          no longer fail the run. A Docker that is still starting is not restarted.
        - mend - restarts Docker only on a node on which a test fails, or on which
          encryption is missing. It no longer advises itself, and neither does ``trace``.
        - networks - the help no longer claims that services on bridge, macvlan and
          ipvlan networks need ``dnsrr``, and no longer recommends the deprecated
          filter ``host_addresses``.
        - 'networks - with ``networks_exclusive``, ``tasks_from: removed`` deleted
          each unused network that its own list lacks. It now removes only absent
          entries, and the networks that an earlier exclusive call has left to it.'
        - nodes - The refusal of a demotion names the managers that are down, and
          how to remove them.
        - readdress - after a move to another network, encrypted networks could stay
          dead, because Docker kept the old address for IPsec. ``site`` and ``doctor``
          name such a node, ``readdress`` repairs it, and no join leaves one. A first
          encrypted network is refused until then.
        - readdress - the run failed with an error of a template if the role ``firewall`` had restarted Docker on a host that moves.
        - readdress - the run no longer warns of lost data, or of an even number of
          managers, while a host joins again.
        - readdress, remove_node, mend and each restart of Docker - the run fails
          if a node no longer reaches the others on an overlay network.
        - recover, reboot, upgrade and each restart of Docker - an only manager that
          was promoted after the workers had started stayed outside of the gossip,
          and its containers reached no other node. After 70 seconds it now calls
          the other nodes, as ``mend`` does, through Docker's diagnostic server on
          127.0.0.1.
        - remove_node playbook - Without ``removal_force``, a ready node whose host
          is not in the run is refused before the drain. The last lines say if a host
          has not left the swarm.
        - restore_volume, undo_restore - a service that was down, and is still starting
          on the new data at the timeout, keeps this data.
        - site - a plan of 1.9.0 with a step of the role ``engine`` is valid again.
        - site - the last lines name an only manager that is outside of the gossip
          after a restart of its Docker, and advise ``mend``.
        - site - the plan for new hosts refuses what the run would refuse after it
          has created the swarm. Examples are the subnet or the VNI of the ingress
          network, a network that is too small for its services, and a secret that
          does not exist.
        - site - the plan refuses the join of a host that blocks outgoing ESP or gossip
          although it has the rules of the role ``firewall``.
        - stacks - in a task of your own, all messages call a service by its name,
          and none by its position in an internal list.
        - validate - a message about an option of a Compose file has its line, also
          if the name of the option contains a space.
        - validate - an empty subnet of an overlay network gets a message in place
          of a traceback.
        - validate, site - a message about an entry has the line of its option, also
          if the name of the entry contains a parenthesis.
      minor_changes:
        - A release names a task that does not listen among tasks that do. The last
          lines list ports under ``Ports``, in place of ``No answer``.
        - The message for a dead port first advises waiting, and says which fix restarts
          the program. It offers the label ``meshwork.swarm.untested-ports`` for an
          unused port, and names a program that listens only on IPv6 or UDP.
        - The playbook ``scale`` names the dead ports of a service that had 0 replicas.
        - doctor - if traffic fails on one node for an unknown cause, the advice is
          a restart of Docker by ``mend``, and then a new join. After both, it says
          what was tried. That includes tasks that only one node cannot connect to
          their networks. Where a service or the network can be the cause, too, the
          advice has these steps in words.
        - doctor - the evidence has the dropping rules whose counters rose during
          the tests, and the differences with a port of the error come first.
        - engine - ``engine_allow_equal_ports`` allows ports such as ``80:80`` with
          Docker's firewall backend nftables. The stop for them respects placement
          constraints, and is a warning for Engines newer than 29.10.1.
        - engine - with that backend, the role warns if networks with the option ``dsr``
          fall back to NAT.
        - networks, services - the help shows short forms such as ``subnet`` and ``"8080:80"``.
        - readdress - ``readdress_rejoin`` lets a node join again with its address,
          role, labels and data, also if Docker does not start on it.
        - site playbook - Each run names the nodes that are not in the inventory,
          the limited ports that they serve, and the command that removes them. The
          list ``unlisted`` of a saved plan has them with the kind ``node``.
        - trace - shows the findings and hints of ``doctor`` for its port, the SNAT
          of a load balancer, and clients behind the gateway of a second interface.
      release_summary: Users of 1.10.0 must check four things. If you ever ran ``readdress``,
        read the warnings of ``site --check``, since encrypted networks can be dead
        on a moved node. If you removed a node by force, run ``site``, since its host
        can still reach the swarm. Also run ``site`` if a play called ``networks``
        with ``tasks_from=removed``, which could delete networks of the inventory,
        or loaded limits with ``include_vars``, which could open ports on other nodes.
        In this release, ``rollback_all`` keeps a new database, and the advice of
        ``doctor`` has a next step for unknown causes.
      security_fixes:
        - firewall role - A node that was removed by force loses its access to the
          ports of the swarm, and to those that are limited to ``peers``. It kept
          this access while its Docker ran. An address that can belong to a node outside
          of the run stays allowed, with a warning.
        - services, stacks - a limit from ``include_vars`` or ``set_fact`` replaced
          the own limits of the nodes outside of the play, so a new port could open
          to any client there. It is now added to them.
    fragments:
      - 1.11.0.yml
      - advice.yml
      - first-plan.yml
      - guard-bridges.yml
      - gwbridge-by-hand.yml
      - harmless-safeguards.yml
      - help-of-modules.yml
      - ipsec-address.yml
      - isolated-manager.yml
      - only-manager-gossip.yml
      - places-of-messages.yml
      - plays-of-1-9.yml
      - unlisted-nodes.yml
    release_date: '2027-01-05'
  1.2.0:
    changes:
      breaking_changes:
        - A drain first moves the tasks of services with ``start-first``. Afterwards,
          ``docker service rollback`` no longer returns to the previous release of
          such a service.
        - A rolling restart ends with a rebalance. ``engine_rebalance=false`` turns
          it off.
        - The plan stops if a volume has other options than a mount requests, or if
          the source of a bind mount is missing.
        - backup - drains the manager. To restore such an archive, use 1.2 or newer.
        - doctor - opens a TCP connection to each published port, and sends one query
          to each nameserver of the hosts.
        - verify - also tests from the first host outside of the swarm, and fails
          if the ports of the swarm are open to it. An empty ``verify_outside_hosts``
          turns this off.
      bugfixes:
        - The plan of ``site`` refuses each restart of Docker that would cost the
          majority of the managers, also for repairs, ``docker_gwbridge`` and firewalld.
        - With ``engine_restart=never``, Docker was restarted on a host outside a
          swarm that had networks of an earlier swarm. The modules ``cluster`` and
          ``membership`` have the option ``restart_docker`` for this.
        - '``site --check`` and ``cluster_info`` read a running Docker also on a host
          without the Python library ``docker``. The plan took such a host for a new
          one.'
        - doctor - a drop policy in nftables or in another table of iptables, and
          a rule before those of Docker in the table nat, are no longer reported as
          missing rules of Docker. So ``mend`` does not restart Docker for them.
        - doctor - no longer blames ``rp_filter``, the routing rules of a VPN or different
          versions of Docker without evidence.
        - doctor - the numbers of running and of required tasks are correct for global
          services and for paused updates.
        - ingress and host roles - ``ingress_network`` and ``host_gwbridge`` accept
          the short forms of the inventory, such as ``subnet``, when the role is imported
          alone.
        - mend - no longer restarts Docker for kernel parameters, for an interface
          of the host, or for Engines whose IPsec is not compatible.
        - services, stacks - a change of only the replicas, the labels or the update
          settings no longer replaces the tasks of a service with ``exact``.
        - site - the exit status is no longer 0 if a task has failed on some of the
          hosts.
      major_changes:
        - Each drain starts the tasks of services with the update order ``start-first``
          on other nodes before it stops the old ones. The plan names the services
          that cannot move without a gap, with their downtime. Such a move replaces
          the previous spec for ``docker service rollback``.
        - The playbook and role ``rebalance`` spread tasks evenly where this costs
          no request. It is also the last step of ``reboot``, ``upgrade`` and a rolling
          restart (``engine_rebalance``).
        - The playbooks and roles ``reboot`` and ``upgrade`` reboot the hosts, or
          upgrade their packages and Docker, in batches.
      minor_changes:
        - Four example inventories show overlay networks, standalone containers, service
          discovery and the routing mesh.
        - Playbooks that restart or remove a node take it out of the edge first. It
          returns when its routing mesh answers.
        - The inventory plugin ``meshwork.swarm.nodes`` lists the nodes of a live
          swarm, over a socket, TLS or SSH.
        - The playbook ``adopt`` writes the inventory of an existing swarm, with a
          Compose file for each stack. It needs one manager, and changes nothing.
          See ``docs/adopt.md``.
        - '``swarm_containers`` runs standalone containers on a host, with the role
          and the module ``containers``. A changed container is recreated and keeps
          its volumes. See ``docs/deploy/containers.md``.'
        - '``swarm_volumes`` creates volumes with drivers and options, and the folders
          of bind mounts, with the role and the module ``volumes``.'
        - backup - the role drains the manager first (``backup_drain``). The manifest
          has the earlier ``availability``, which ``restore`` applies.
        - cluster_info - each node has ``os``.
        - doctor - connects to each published TCP port of a service on each node,
          and reports those that do not answer (F118).
        - doctor - lists what it has not checked, such as Windows nodes, and mentions
          empty nodes. These ``notes`` do not fail the run.
        - 'doctor - names why a task does not run: its memory limit, its health check,
          a missing program, user or mount (F120), a full file system, a constraint
          that no node meets any more, a restart policy without further attempts,
          or a paused update (F121).'
        - doctor - reads the rules of nftables with libnftables on hosts without the
          program ``nft``.
        - doctor - reports hosts and containers whose nameservers do not answer (F119),
          and an interrupted replacement of the ingress network (F123).
        - doctor - reports services and containers on a network that does not allow
          their team or stack (F122).
        - engine - the plan refuses a version that the repositories do not have, and
          an upgrade between versions that cannot exchange traffic on encrypted networks
          (``engine_allow_incompatible``).
        - firewall - the role drains a node before it restarts Docker.
        - host role and module - ``host_prune_days`` (``prune_days``) installs a daily
          timer that removes unused images and build cache by age. It never removes
          volumes, or tagged images that were built on the host or copied to it.
        - ingress role - Published TCP and UDP ports keep answering while the role
          replaces the ingress network. A temporary container on each node forwards
          them, and needs no registry. Where this is not possible, the plan gives
          the reason and the length of the gap. ``ingress_bypass=false`` turns it
          off.
        - networks - ``allowed_teams`` and ``allowed_stacks`` list who may use a network.
          Services, stacks, containers and attachments have the option ``team``, and
          the plan refuses all others.
        - networks role - ``replace=rolling`` moves standalone containers to the new
          network, with their aliases and fixed addresses.
        - nodes - if the new tasks of a ``start-first`` service do not run on other
          nodes, the module drains no node and fails.
        - report - the new playbook and role draw the swarm as one HTML page, with
          its nodes, tasks, networks, ports, certificates and free addresses, and
          the results of ``doctor`` and ``verify``. ``make demo`` ends with it.
        - services - a service on an encrypted network that Docker could schedule
          on a Windows node is a problem of the plan, with the constraint as its fix.
        - site - The plan warns once if container logs have no size limit.
        - site - ``site_approved_plan=plan.json`` applies the plan only if it equals
          the reviewed one, also in hidden values. Otherwise the run shows the difference
          and changes nothing.
        - site - ``site_fail_on_changes=true`` fails the run if the plan has changes.
          The new ``status`` in the JSON of the plan separates drift from an error.
        - site - ``site_plan_markdown_path`` writes the plan as Markdown for a merge
          request.
        - site - the plan lists the stacks, services, containers, networks, secrets
          and configs that are in the swarm, but not in the inventory.
        - site - the plan stops if a node has a volume with other options than a mount
          requests, or lacks the source of a bind mount. Before, Docker used the existing
          volume or rejected the task. The plan also warns if a service with a local
          volume can move to another node.
        - verify - if the inventory has a host outside of the swarm, the role connects
          to it, and tests from there that the ports of the swarm and those in ``swarm_published``
          are closed. ``verify_outside_hosts`` chooses the hosts, and ``[]`` turns
          this off.
        - verify - proves isolation, each time with a positive control. Tasks without
          a common network do not reach each other, internal networks have no egress,
          and ports that are not published are closed. See ``docs/networks/isolation.md``.
        - verify - tests the names of standalone containers across hosts, and lists
          the nodes that it did not test, such as Windows nodes.
        - verify, doctor - ``verify_junit_path`` and ``doctor_junit_path`` write the
          results as JUnit XML.
      release_summary: 'Reboot and upgrade the nodes in batches, run standalone containers,
        prove isolation, adopt an existing swarm, review its plan in CI,

        and see it as one page. ``docs/upgrading.md`` says what changes for an existing
        inventory.'
    modules:
      - description: Manage the standalone containers of a host.
        name: containers
        namespace: ''
      - description: Manage the volumes of a host and the folders of its bind mounts.
        name: volumes
        namespace: ''
    objects:
      role:
        - description: Manage the standalone containers of the hosts.
          name: containers
          namespace: null
        - description: Spread the tasks of services evenly.
          name: rebalance
          namespace: null
        - description: Reboot the hosts of a swarm in turn.
          name: reboot
          namespace: null
        - description: Draw a swarm and its state as one HTML page.
          name: report
          namespace: null
        - description: Upgrade the packages of the hosts of a swarm in turn.
          name: upgrade
          namespace: null
        - description: Manage the volumes of the hosts and the folders of bind mounts.
          name: volumes
          namespace: null
    plugins:
      inventory:
        - description: The nodes of a Docker Swarm as hosts.
          name: nodes
          namespace: null
    release_date: '2026-12-26'
  1.2.1:
    changes:
      bugfixes:
        - A drain could lose requests for up to 30 s on a node that had just returned,
          with Engines before 29.6. It now begins the moves of services one after
          the other, so that the node does not join two networks at once.
        - The plan of a drain no longer gives a downtime of several minutes for a
          service that starts in seconds. This happened after a manager had restarted.
        - ingress - a service with one task could refuse single connections during
          the updates behind the bypass. They now succeed a second later.
        - ingress - the bypass failed with ``attaching to network failed`` if a node
          needed more than 20 s to join a network. It now tries again until ``ingress_wait_timeout``.
        - networks - a rolling replacement stopped halfway if a stopped container
          had the fixed address of another one.
      release_summary: 'Drains and the replacement of the ingress network avoid more
        races of the Engine that cost requests.

        '
    release_date: '2026-12-26'
  1.3.0:
    changes:
      breaking_changes:
        - A service with local data waits for its node, so it is down during a reboot.
          To let it move, declare the data disposable or shared.
        - Each operation that stops Docker fails if something that ran is not back.
        - Tasks of a service with several replicas get other slot numbers when they
          move, unless the service uses ``{{.Task.Slot}}``.
        - The plan replaces tasks that missed a change of published ports. It refuses
          to remove a volume that a service without a running task mounts.
        - '``remove_node``, a drain in the inventory and the module ``nodes`` stop
          if a service would lose local data. Accept this in ``removal_accept_data_loss``,
          ``nodes_accept_data_loss`` or ``accept_data_loss``.'
        - engine - if ``engine_source`` is ``auto``, ``engine_version`` also applies
          to an installed docker-ce.
        - secrets - a secret that the docker CLI created is rotated if it differs
          from its entry. Run ``site --check`` first if an entry has a placeholder.
        - stack - the playbook uses the entry of the same name in ``swarm_stacks``.
      bugfixes:
        - backup, reboot, upgrade, doctor - after demotions, the only manager can
          stay outside the gossip when it restarts. The demotion warns, the restart
          fails, and F46 names the workers as the nodes to restart.
        - containers - the Engine fails at random to start a container that has an
          overlay network and a second network. The unit ``meshwork-swarm-containers.service``
          repeats such a start at once, not after 10 s. ``site`` rewrites the unit.
        - doctor - a cause names no program or user that the evidence does not show.
          A route, a routing rule or a filter of tc that can be right is evidence
          for lost packets (F01), not their cause (F13, F108).
        - doctor - another default gateway is a finding only if it does not answer,
          and an address in another subnet only if packets are lost.
        - doctor - tasks that two restarts of Docker have ended are no longer reported
          as tasks that end again and again.
        - membership, reset, remove_node - if Docker keeps port 7946 after a leave,
          the module restarts Docker as it does for old networks, and does not fail.
        - preflight - ``PortReachable`` fails if the routes of a host do not send
          container traffic from its data-path address.
        - preflight, site - a new host at the address of a failed node waits for the
          test packets of slow members, and ``PortReachable`` does not stop the run.
        - readdress - after the only manager has got a new address, a manager that
          joins no longer costs the swarm its majority.
        - readdress - asks for a missing unlock key of the only manager before it
          changes the firewalls.
        - readdress - container traffic of a moved node no longer leaves with another
          source address, which the other nodes drop. A second address of an interface
          gets routes, data-path addresses in unconnected networks are refused, and
          the run tests the published ports of each moved node.
        - restore_volume - restoring the output of a command into the same data keeps
          the origins of its volumes, so that another backup of this service continues
          its snapshots, and ``doctor`` does not take a moved volume for a new one.
        - services - a wait for tasks continues until its deadline while the managers
          are too busy to answer, as when they unpack large images.
        - site - a host whose join has failed gets the message for this state, not
          that for a manager with a wrong address.
        - site - the plan does not warn that a ``pinned`` service can move away from
          its volume.
        - verify, trace - a published port that accepts a connection and resets it
          does not count as an answer.
      minor_changes:
        - The example ``inventories/production`` has Traefik with ACME at a floating
          address, an application with PostgreSQL, nightly backups and alerts.
        - The playbook and role ``move_volume`` move a service with its local data
          to another node. ``remove_node`` names it as the fix.
        - The playbook and role ``restore_volume`` restore a snapshot, also onto another
          node, and keep the data that they replace.
        - The schema of the inventory has the variables of the roles and of the playbooks,
          such as ``scale_services``, ``adopt_path`` and ``site_plan_path``.
        - The variable ``swarm_backups`` and the role ``volume_backups`` back up volumes,
          folders and the output of a command with restic and a systemd timer. ``doctor``
          shows the age of each backup, and fails if one is overdue or has failed.
        - '``make docs`` renders the manual and the reference of the modules, the
          roles and the inventory plugin as one site.'
        - cluster_info, site - reading and planning on a host do not import the Docker
          SDK, which makes these module runs shorter.
        - doctor - finds a standalone container of the inventory that does not exist
          (F128), and a file system that was mounted below the source of a bind mount
          after the start of its container (F126).
        - doctor role - ``doctor_metrics_path`` writes the findings, the quorum, the
          expiry of certificates, free addresses and the age of backups for Prometheus.
        - firewall - the option ``vrrp`` opens VRRP for the peers, and ``role=edge``
          is for a host outside of the swarm.
        - floating - new role for ``swarm_floating_addresses``, which the playbooks
          ``site`` and ``edge`` apply with keepalived. An address leaves a node before
          each planned operation, and ``doctor`` finds one that is on no host or on
          several.
        - services - the tasks of a new service with a ``healthcheck`` count as soon
          as they are healthy, unless it sets ``update_config.monitor``.
        - site - a first run prints fewer tasks that have nothing to do.
        - stack - a deploy that changes only stacks applies the plan that it has shown,
          and saves one module run.
      release_summary: A service with local data waits for its node, and its data
        can be backed up, restored and moved. One stack or service can be deployed
        alone, and a failed deploy says why. ``site`` fits networks to tunnels and
        manages floating addresses, and ``readdress`` repairs a node whose address
        has changed. Read docs/upgrading.md first.
    fragments:
      - busy-managers.yml
      - container-start.yml
      - data-paths.yml
      - doctor.yml
      - first-run.yml
      - floating.yml
      - half-joined.yml
      - leave.yml
      - manual.yml
      - pinned-warning.yml
      - production.yml
      - quick-reads.yml
      - restored-origins.yml
      - summary.yml
      - volume-backups.yml
    objects:
      role:
        - description: Share floating addresses between the nodes, with keepalived.
          name: floating
          namespace: null
        - description: Move a service with its data to another node.
          name: move_volume
          namespace: null
        - description: Restore a backup of volumes and folders.
          name: restore_volume
          namespace: null
        - description: Back up volumes and folders with restic.
          name: volume_backups
          namespace: null
    release_date: '2026-12-27'
  1.3.0-beta1:
    changes:
      bugfixes:
        - adopt - keeps a digest from the Compose file of a stack, and the gateway
          of macvlan, ipvlan and config-only networks.
        - containers - a failed recreation starts the containers again that were stopped
          for its port or address.
        - containers - a recreated container keeps ``:z``, ``:Z``, the options of
          a tmpfs, all fixed MAC addresses, and a removed entrypoint. One in the network
          of another container can be recreated.
        - containers - after an interrupted recreation, the previous container stays
          until the new one is healthy, and starts again if it is not.
        - containers - the plan warns if a changed mount leaves the data of an anonymous
          volume behind.
        - containers - values that Docker stores in another form converge, such as
          ``working_dir`` with a trailing slash and an empty ``command``.
        - daemon_config - a member with an Engine after 29.7 could get ``firewall-backend=nftables``,
          with which it is not known to start.
        - doctor - a published port that resets each connection does not count as
          one that answers.
        - doctor - it does not blame the image for a program that is missing on the
          host, or the network for a node whose heartbeats are answered.
        - doctor - it reports each service that has fewer tasks than it needs, also
          if the last task has ended with exit code 0.
        - doctor - it says that packets are lost between the hosts only if they have
          left one host and not reached the other.
        - engine - Docker's repository was not added if ``engine_packages`` named
          its packages.
        - engine - ``engine_version`` on a host with docker-ce planned docker.io,
          which removes docker-ce.
        - engine - a version with an epoch could not be installed with dnf, and the
          plugins in ``engine_packages`` got the version of the Engine.
        - engine - needrestart on Ubuntu could restart services on a node that was
          in service.
        - engine - the plan reports if the repositories of RHEL 10 lack the modules
          for the running kernel.
        - engine, upgrade - the run failed if another program had the lock of the
          lists or of the downloads of apt.
        - maintenance - in ``reboot``, ``upgrade``, ``backup``, ``readdress`` and
          each restart of Docker, a task with local data waits for its node. It does
          not start on an empty or old volume on another node.
        - maintenance - refuses to take a node away while a replacement of the ingress
          network or of another network, or a ``readdress``, is not complete.
        - maintenance - the tasks and containers of a paused node run again after
          its restart.
        - maintenance - waits until standalone containers are healthy again, and starts
          those that Docker has given up on a drained node.
        - networks - ``replace=rolling`` keeps the update order ``stop-first`` of
          a service that writes to a volume or a folder of the host, so that two tasks
          never write to it at once. The plans of network and ingress replacements
          name services that can leave their local data behind.
        - nodes - a drain and a removal stop before any change if a service would
          lose its local data.
        - nodes - a moved task has the placement of its service, so a later change
          of ports reaches it, also with the docker CLI.
        - nodes inventory plugin - the host of an ``ssh://`` address lost its case,
          and the user name was not decoded.
        - preflight role - reports blocked ESP if an encrypted network is in the swarm,
          but not in the inventory.
        - readdress role - moves one of three managers that the others do not reach.
        - rebalance - does not move a service with a writable folder of the host.
        - reboot, upgrade - an unreachable manager outside of ``--limit``, or an unreachable
          edge host, does not end the run without a message.
        - recover role - does not take the old address of a host for another manager,
          and accepts the addresses in ``recover_remove`` that it asks for. It names
          ``readdress`` if only the address of the only manager has changed.
        - roles - check mode knows the networks, secrets and configs that earlier
          roles of the play would create, and the services that they would change.
        - secrets - a secret that this collection has not created is rotated if the
          content of its entry differs.
        - services, stacks - ``on_failure=rollback`` rolls back an update that Docker
          has paused before the run.
        - services, stacks - a failure quotes the newest task, also with a short task
          history.
        - services, stacks - published ports stay open when they change, and the run
          tests them.
        - services, stacks, ingress_network - a change of ports reaches tasks that
          a drain has moved. Tasks that have missed one are replaced.
        - services, stacks, verify - a one-shot service that has ended with 0 counts
          as completed.
        - site - an approved plan covers options such as ``on_failure`` and the timeouts
          of the roles.
        - site - an approved plan, a key, a password and ``daemon.json`` can begin
          with a byte order mark.
        - site - new networks get an MTU that fits the kernel's routes between the
          hosts, also with ``/32`` addresses on WireGuard. A first run creates the
          MTU and the subnet of its plan, and does not warn about an MTU that it sets.
        - site - the ingress network of a new swarm does not get the subnet of the
          hosts.
        - site - the plan names each service that the run waits for. One that does
          not run and does not change stops no other change.
        - site, doctor - a node that has lost its address is reported as such, and
          not as a host that has not joined.
        - stacks - a warning about ``$`` in an env file has no part of the value.
        - upgrade - a held Engine failed the run with ``upgrade_scope=engine``, and
          a versionlock of dnf gave no warning.
        - upgrade - an upgrade of nftables or firewalld removed the firewall rules
          of Docker. The role restarts Docker after it.
        - upgrade - containerd moved to its next major version although the Engine
          was pinned or held.
        - upgrade - hosts with dnf did not reboot after an upgrade of glibc, systemd,
          dbus or microcode.
        - volumes - ``state=absent`` refuses a volume that a service mounts, also
          if the service has no running task on the node.
      known_issues:
        - Engine 26.1 panics on each leader after a ``docker service rollback`` that
          only removes the first constraint of a service that 1.2.1 or older has created.
          Remove such a constraint with ``site``, or with ``docker service update
          --constraint-rm``.
      minor_changes:
        - adopt - leaves out and names the networks and volumes of ``docker compose``,
          ended containers, and CSI volumes. It omits the defaults of ``daemon.json``.
        - adopt - only values that can be credentials go to the vault. Commands, labels
          and configs that seem to have a password are listed for review.
        - backup - prefers a manager that has no local data of a service.
        - cluster - the plan says to save the unlock key if the swarm gets a new one.
        - cluster_info - ``addresses.routes`` also has the routing tables that rules
          look up, such as those of wg-quick and Tailscale.
        - cluster_info - returns the number of ``completed`` tasks of each service.
        - doctor - each finding shows its evidence, which are the errors of the tasks,
          dockerd, containerd and the kernel, and how the node differs from those
          that work. The findings in JSON have the key ``evidence``.
        - doctor - for lost packets, it shows the pairs of nodes, the direction and
          what still passes, and counts the packets at both ends.
        - doctor - it reports TCP or UDP that fails in an overlay network (F06), ports
          that have not followed a change (F124), a task on a new volume (F125), a
          bind source that a later mount covers (F126), one name for two services
          (F127), and standalone containers that do not run (F128).
        - edge - takes a certificate ``NAME.crt`` with its key in ``NAME.key``.
        - engine - Docker waits at boot for the shares that bind sources are on, and
          for the tunnel that has the address of the node. It does not start without
          these shares. ``engine_wait_for`` turns this off. Docker does not restart
          for this change.
        - engine, upgrade - a version such as ``28.5`` or ``28.5.1`` works with apt
          and dnf and with each source, also in ``engine_packages``.
        - engine, upgrade - the plan names each package that is removed, and warns
          if containerd 2 lowers the limit of open files.
        - engine, upgrade - the roles know the package ``docker`` of Amazon Linux.
        - maintenance - every operation that stops Docker on a node notes what runs,
          and lets the next node go only when all of it is back. What is missing fails
          the run by name.
        - maintenance - the plan names standalone containers with their downtime,
          and services behind Traefik that would lose requests.
        - mend - it restarts Docker on a node that is connected to a manager, but
          stays down.
        - networks, ingress_network - if hosts use a part of the default address pools,
          the plan chooses and shows a free subnet for each new overlay network without
          one. If the pools have none, the plan refuses the network.
        - nodes - the option ``accept_data_loss``, and the variables ``nodes_accept_data_loss``
          and ``removal_accept_data_loss``, name the services that may lose their
          local data.
        - nodes inventory plugin - an ``ssh://`` address can have the path of a socket.
        - preflight - the option ``encrypted`` requires ESP between the hosts, also
          without an encrypted network in ``networks``.
        - readdress role - repairs a worker or the only manager whose address has
          changed, and a manager that was restored at another address. These nodes
          keep their IDs. With ``readdress_allow_interruption``, it also moves the
          only manager while it still has its address.
        - report - shows all running standalone containers with their ports, completed
          jobs and one-shot services, and commands as code.
        - services, containers, networks - the modules take the short forms of the
          inventory for ports, mounts, networks, secrets, configs and subnets.
        - services, stacks - a task that fails again and again ends the wait after
          ``failure_timeout``. The run shows the cause, the tasks that still serve,
          and the next command.
        - services, stacks - the option ``pinned`` keeps a service on the node that
          has its data. The labels ``meshwork.swarm.disposable`` and ``meshwork.swarm.shared``
          declare that a mount is no local data.
        - services, stacks - the plan of an update warns about local data that can
          stay behind, and about requests that Traefik loses.
        - services, stacks - the plan refuses to give one name to two services on
          a network.
        - site - names the short values of encrypted files for which ansible-core
          2.22 masks parts of the plan.
        - site - plans show what differs in a mapping or a list, and ``--diff`` shows
          each object once, with its hosts and its name.
        - site - the plan as JSON has ``outcome``. Its ``status`` is ``unreachable``
          if the plan was applied and a host was unreachable.
        - stack - deploys an entry of ``swarm_stacks`` with the plan and the CI variables
          of ``site``, on one manager. ``file`` and ``stack_options`` override parts
          of the entry. The new playbook ``service`` does the same for entries of
          ``swarm_services``.
      release_summary: 'A service with local data waits for its node, one stack or
        service can be deployed alone, and a failed deploy says why.

        ``site`` fits networks to tunnels, and ``readdress`` repairs a node whose
        address has changed. Read docs/upgrading.md first.'
    fragments:
      - containers.yml
      - doctor.yml
      - maintenance.yml
      - network-replacement-data.yml
      - one-stack.yml
      - packages.yml
      - services.yml
      - summary.yml
      - tunnels-and-addresses.yml
    release_date: '2026-12-26'
  1.4.0:
    changes:
      breaking_changes:
        - A run fails if a published port that answered before it does not answer
          120 s after it. ``swarm_compare=false`` turns this off.
        - The old object of a secret or config stays until the next update of its
          services. ``keep_previous=false`` removes it at once.
        - The plan refuses changes that destroy or abandon a database, such as an
          update with ``start-first``. A label or a variable accepts each of them.
        - The plan refuses settings of the Engine that make a node lose its swarm
          state, and an IPv6 subnet for a new overlay network on Engines 27 to 29.
        - The plan tries new images and credentials at their registry. If you load
          a new tag onto the workers by hand, set ``check_image=false``.
        - cluster_info - ``interfaces`` leaves out floating addresses.
        - doctor - has more findings, and fails for them.
        - site - waits for tasks that crash until its timeout. To give up after 40
          s, as 1.3 does, set ``failure_timeout``.
        - stacks - a job whose ``restart`` is ``"no"`` runs once.
        - swarm_backups - a manual backup fails if it saves nothing. On a file system
          without extended attributes, a backup forgets no snapshots unless you allow
          it.
      bugfixes:
        - An ansible-core before 2.19 gets one message with the required version,
          in place of an import error.
        - Operations on nodes did not test ports in host mode, and ``remove_node``
          tested neither ports nor containers.
        - Operations on nodes refuse to start while an interrupted ``move_volume``
          or ``restore_volume`` has left a service stopped.
        - The playbooks release their locks when they end. The next run no longer
          waits for up to 15 seconds.
        - '``reboot``, ``upgrade`` and changes of ports took the TCP handshake of
          dockerd for the answer of a task, and so succeeded with a dead port.'
        - backup, readdress, reboot, upgrade - a manager with autolock could stay
          without its networks after its unlock. Docker is now restarted again.
        - cluster - does not create a swarm while another data folder of Docker has
          the state of one.
        - cluster, membership - an unlock failed after 60 s while the managers were
          still electing a leader. It now waits for ``wait_timeout``.
        - containers - a sysctl of an interface is refused only if its container must
          be created.
        - daemon_config - ``firewall-backend=nftables`` on an Engine after 29.7 is
          a warning, not an error.
        - doctor - a name that leads to several services is a hint, and no longer
          the finding F127.
        - doctor - a network with IPv6 and without an IPv6 subnet works with IPv4.
          It is a hint, and no longer the finding F75.
        - doctor - failed lookups of the names of services are no longer blamed on
          the router.
        - doctor - knows the words of Engine 29 for a failed pull and for a port that
          is in use.
        - doctor - the rules that Engine 28 and newer adds for each container are
          no difference between nodes.
        - doctor, mend - a paused standalone container is no fault, and stays paused.
        - engine - a node that returns without its identity or its volumes gets its
          previous settings back. No other node restarts while it is in no swarm.
        - engine - a share that failed at boot kept Docker from starting. Only the
          containers that use it wait now. Run ``site`` to replace the drop-in of
          1.3.0.
        - engine - nodes that had joined with ``userns-remap`` restarted all at once,
          as if they were in no swarm.
        - engine, daemon_config - the plan warns before another image store, and refuses
          it while standalone containers run on a node.
        - engine, daemon_config, reboot, upgrade - a change of ``userns-remap`` or
          ``data-root`` dissolved the swarm. The plan refuses it on a node.
        - ingress - on Engine 29, the bypass lost single requests when the ports were
          published again.
        - inventories/production - it now has the login of its registry, images by
          digest, shared memory and no virtual IP for PostgreSQL, and a Traefik that
          is healthy only with a certificate.
        - move_volume, restore_volume - reach volumes on block devices, on NFS and
          of plugins, and create a missing volume with its options.
        - networks - default address pools inside a network of the hosts are a warning
          again, not an error.
        - networks - on Engine 29, a replacement lost single requests to aliases,
          such as the short names in a stack.
        - networks - on Engine 29, each run after the first failed for a config-only
          network with a subnet, and ``adopt`` left the subnet out.
        - networks - the plan refuses an overlay network with an IPv6 subnet on Engines
          27 to 29, which never allocate it. If Docker does not allocate a network
          for another reason, a run on the leader shows the reason from its journal.
        - networks, nodes - the recreation of a network and a drain started a second
          database on the same files if its order was ``start-first``.
        - recover, readdress - if ``swarm_address`` is an interface, they accept the
          host that holds a floating address. ``cluster_info`` leaves floating addresses
          out of ``interfaces``.
        - restore_volume - checks the free space, and restores a crashed database
          in place.
        - restore_volume - refuses while a lost node still runs the service. To leave
          other volumes behind on a working node, it needs ``restore_volume_leave_data``.
        - secrets, configs, stacks - ``docker service rollback`` stopped a service
          whose old content was removed. Old and pruned objects now stay until the
          next update of their services. ``keep_previous=false`` removes them at once,
          as before.
        - services - a failure said that the previous version serves although no task
          ran.
        - services, secrets, configs - a service that refers to a removed secret or
          config is repaired.
        - services, stacks - ``failure_timeout`` no longer has a default for failing
          tasks. It failed programs that wait more than 40 seconds for their database.
        - services, stacks - a token that the registry refuses replaced the working
          one.
        - services, stacks - after ``docker stack deploy`` had removed a pin and the
          task had moved, the next run pinned the empty copy.
        - services, stacks - after a move or a restore and then ``docker service rollback``,
          the next deploy started the service on its old node.
        - services, stacks - on Engine 29, a task whose node did not reach the registry
          kept the run waiting until its timeout, and delayed the rollback.
        - services, stacks - two services with the same short name on a network, such
          as ``app`` of two stacks behind one proxy, get a warning and are deployed.
          1.3.0 refused them.
        - site - the plan does not warn about a missing config-only network that the
          same run creates.
        - site, cluster - a new machine with the name of a lost node started a pinned
          database on empty data. Its join is now refused, unless ``nodes_accept_data_loss``
          has the service. ``recover`` and ``remove_node`` name the pinned services
          of a lost node.
        - site, stack - a service of a stack gets a new content of ``swarm_secrets``
          or ``swarm_configs`` and its other changes in one update.
        - stack and service playbooks - if sudo fails, the message says how to deploy
          without it, and no longer that the manager is down.
        - stacks - a failed job ran without end in spite of its option ``restart``.
        - swarm_backups - a manual backup and an abandoned node no longer displace
          good snapshots. Without extended attributes, snapshots are forgotten only
          with ``forget_without_origin``.
        - swarm_backups - a manual backup fails if it saves nothing, and a timer that
          fires at boot waits for the task. A file that vanishes and a repository
          that is too busy to prune no longer fail a backup.
        - swarm_backups - a new snapshot of a volume that binds a folder can be restored
          on a node that does not have this volume yet.
        - upgrade, engine - the plan refuses to take the managers to Engine 27 to
          29 while a service uses an overlay network with an IPv6 subnet, because
          none of its tasks would start again. ``engine_allow_incompatible`` accepts
          this.
      known_issues:
        - A share that hangs at boot delays Docker if a standalone container mounts
          it.
        - After demotions to one manager, each restart of this manager can leave it
          outside of the gossip, until Docker has restarted on a worker. The playbook
          ``mend`` repairs this.
        - Checks begin when a rolling update is complete, so clients reach a bad release
          until its rollback. Only a health check stops it earlier.
        - Engines 27 to 29 cannot allocate an overlay network with an IPv6 subnet.
        - Engines 29.0 to 29.7 close all ports of the routing mesh for a moment when
          a service with a published port gets its first task.
      major_changes:
        - Plans refuse a change that starts a second database server on the files
          of the first, a database on other files, or a service on a node without
          its volume. For other data, they warn. The service labels ``meshwork.swarm.concurrent``
          and ``meshwork.swarm.abandon`` accept such a change. See ``docs/data/databases.md``.
        - Runs that change something compare the published ports on all nodes with
          their state before, and fail if one no longer answers after ``swarm_compare_timeout``
          seconds. ``swarm_compare=false`` turns this off.
        - restore_volume - builds the new data beside the old, loads a dump in a temporary
          task, and only then stops the service. If the switch or the start fails,
          the service returns to its old data. ``move_volume`` ends in the same way.
        - swarm_backups - with ``restore_on_create``, ``site`` restores the latest
          snapshot before a service first starts. The playbooks ``stack`` and ``service``
          do not restore. They warn about such a first start, and refuse it after
          an incomplete restore, as ``scale`` does.
      minor_changes:
        - Drills rehearse a restore and check the repository (``restore_volume_test``,
          ``test_schedule``). ``doctor``, the report and the metrics show their result.
        - Runs start faster. The controller keeps the bytecode of the collection in
          ``~/.ansible/meshwork.swarm``, and a deploy sends less code to its manager.
        - The playbook ``list_snapshots`` lists the snapshots of the backups.
        - '``swarm_checks`` and the service label ``meshwork.swarm.check`` define
          HTTP checks. A failed check is a failed update, and the playbooks ``verify``,
          ``doctor`` and ``report`` show the results.'
        - doctor - compares the names and connections that fail in a task with the
          services and networks that exist (F144, F145). ``doctor_watch_seconds``
          sets how long it watches.
        - doctor - explains a failed check with a hostname, an extra host or an alias
          that hides a service, with a network that is only internal, and with source
          ports that are used up.
        - doctor - finds a virtual IP outside of the subnet of a load balancer (F147),
          and UDP senders that conntrack keeps from their task (F148).
        - doctor - names a damaged ``tasks.db`` with its fix, and shows the reason
          that the leader has logged for a network without a subnet.
        - doctor - names an overlay network with an IPv6 subnet that is older than
          the upgrade of the leader to Engine 27 to 29 (F17).
        - doctor - sends the checks of ``swarm_checks`` (F146). Its last line says
          what was examined.
        - doctor - shows what a running task waits for, such as a limit, a file system
          with an error or a share that hangs, and whether the tasks of a service
          run different images (F140 to F143).
        - host - overrides or names a sysctl file that turns forwarding off, so that
          a reload does not close the published ports. ``doctor`` names the file.
        - inventories/production - ``site`` restores all databases, roles and uploads
          on new hosts, and checks that the application reaches its database.
        - mend - brings the only manager back into the gossip after demotions, without
          a restart.
        - restore_volume - after the return to an earlier snapshot, it warns that
          a later one is the default until the next backup.
        - services - the plan warns about a service with labels for Traefik that shares
          no network with Traefik.
        - services, stacks - ``on_failure=rollback_all`` rolls back all services of
          a failed release. Without it, the failure names those that stay on the new
          release.
        - services, stacks - the plan tests images and new credentials at the registry.
          ``check_image=false`` turns this off.
        - services, verify - the plan warns about virtual IPs on a network with several
          subnets, and ``verify`` tests them also without a known port.
        - site, doctor - report a service that runs on new data beside the snapshots
          of its earlier data.
        - site, stack, service - an approved plan stays valid with a new password
          or token for the same registry and user.
        - stack and service playbooks - deploys of different stacks run at the same
          time. Those of the same stack queue for up to ``deploy_queue_timeout`` seconds.
        - stack, service - the plan warns if a tag has moved to another build, and
          names ``swarm_images.digests``.
        - stacks - a port conflict with a service that is no longer in the files names
          ``prune``.
        - swarm_backups - ``database`` saves all databases and roles of PostgreSQL
          or MariaDB.
      release_summary: Run ``site`` once after the upgrade, since the drop-in of 1.3.0
        keeps Docker from starting if a share fails at boot. A run now fails if a
        port or one of your checks stops answering. A plan refuses a change that would
        destroy a database, such as ``start-first``. Restores are built beside the
        live data, and can be rehearsed. ``docs/upgrading.md`` lists what behaves
        differently.
      security_fixes:
        - firewall - on Engine 29, the role did not notice that a reload of firewalld
          had removed the rules of encrypted networks, so the node kept sending cleartext.
          It now restarts Docker there, as it does for older Engines.
    fragments:
      - checks.yml
      - data-rule.yml
      - doctor.yml
      - hosts.yml
      - networks.yml
      - releases.yml
      - restores.yml
      - summary.yml
      - teams-and-speed.yml
    objects:
      role:
        - description: Send the HTTP checks of the applications.
          name: checks
          namespace: null
    release_date: '2026-12-29'
  1.5.0:
    changes:
      breaking_changes:
        - A playbook stops before its first task if it would ignore an extra variable
          that was meant for it. Correct or rename the variable.
        - A run refuses to encrypt a network while ESP is lost between the nodes,
          and ``preflight`` can fail for members. ``preflight_ignore`` accepts both.
        - A saved plan of 1.4 needs a new approval if 1.5 adds a step, such as the
          guard. A plan can have the new action ``check``.
        - An operation keeps the lock of the swarm until it ends, so a deploy that
          starts meanwhile fails after 60 s.
        - The plan refuses more changes that leave a database behind, an update whose
          new task cannot start, and a new published port that takes SSH or a port
          of the swarm. A release that takes all nodes from a global service fails.
        - The retry of a failed release fails until the release works. ``stack`` and
          ``service`` also fail if a check of their own services passes on no node.
          ``swarm_compare=false`` accepts both.
        - checks - the comparison leaves out three or more consecutive ports. ``on_failure``
          also applies to an updated service whose port answers on no node.
        - firewall - ``site`` installs the service ``meshwork-swarm-guard``, and restarts
          Docker on a node that has lost Docker's rules. Before you return to 1.4,
          remove the guard with ``firewall_keep_rules=false``.
        - recover, remove_node - with a lost host, a successful run exits with 0 instead
          of 4.
        - restore - services whose data the host lacks stay stopped.
        - restore_volume - the service returns to its earlier data if a port or a
          check is worse afterwards. ``undo_restore`` needs ``restore_volume_replaced``
          for a restore that an earlier version made.
        - services, stacks - a new pinned service goes to the node of the services
          that mount the same volume.
        - swarm_backups - if staging uses the names and the repository of production,
          set ``restore_only`` there. A backup of files fails if its volume has only
          the mount point of a database's anonymous volume.
      bugfixes:
        - A playbook stops before its first task if it would ignore an extra variable
          that was meant for it. ``-e restore_test=true`` started a real restore.
        - A run tests ESP between the nodes before it encrypts a network of a running
          swarm.
        - Check mode of imported roles works on hosts on which the role ``engine``
          has not installed Docker yet.
        - The proxy of the production inventory no longer cuts uploads after 60 s.
        - checks - a failure names the time that it has waited and the option that
          sets it. It advises ``rollback_all`` only where this has an effect.
        - checks - a port must also answer if another service takes it over, or if
          it gets another number. A dead port of an updated service counts for ``on_failure``.
        - checks - the requests of all services are sent together. A silent node no
          longer costs one timeout for each service.
        - edge - an edge host that is a node of another swarm keeps its firewall rules.
        - firewall - lost rules of Docker are noticed with every backend, and the
          role restarts Docker for them. This worked only with firewalld.
        - host - with the containerd image store, the timer prunes images of insecure
          and private registries. The journal shows why an image stays.
        - move_volume, restore_volume - a run that was interrupted during its rollback
          no longer leads to empty data, or to that of the bad snapshot.
        - playbooks - an operation keeps the lock of the swarm from its first step
          to its last. A run that has lost its lock starts no further step.
        - restore - services whose data the host lacks stay stopped. They started
          on empty volumes.
        - restore - the state keeps its owners and modes with Python 3.14.
        - restore_volume - a missing database no longer blocks its own restore.
        - restore_volume - restores to NFS 4 work, and a drill uses the same file
          system as the restore.
        - restore_volume - the service keeps running while the restore waits for a
          backup.
        - services, stacks - ``pinned`` keeps new services that share a volume on
          one node. Existing pins stay, and the plan warns if they are apart.
        - services, stacks - a changed release replaces an update that makes no progress,
          and a rollback returns to the last working version. This also holds for
          the update of another client.
        - services, stacks - a new UDP port of the routing mesh serves the clients
          that were already sending to it.
        - services, stacks - a release that leaves a global service without a node
          fails, and can be rolled back.
        - services, stacks - a rollback that fails no longer prevents the rollbacks
          of other failed services.
        - services, stacks - a sidecar that mounts the volume of a database no longer
          counts as a database.
        - services, stacks - the plan refuses an update that would stop a task although
          no node meets its new constraints.
        - services, stacks - the plan refuses to newly publish the SSH port of a node
          or a port of the swarm, and names other programs on a new port.
        - services, stacks - the retry of a failed or canceled release succeeded without
          a check. It now checks the release and applies ``on_failure``.
        - site - ``restore_on_create`` restores all backups of a service. It restored
          one, and skipped the others.
        - site - a ``site_approved_plan`` above 100 MiB is refused with a message.
        - site - new registry credentials alone are no drift for ``site_fail_on_changes``.
        - site - the labels ``meshwork.swarm.disposable`` and ``meshwork.swarm.shared``
          end the warning about a task that can leave its volume.
        - stack, service - the run fails if a check of its own services passes on
          no node, also if it changes nothing or the check has failed before.
        - swarm_backups - ``restore_command`` and ``test_command`` can be one text,
          like ``command``.
        - swarm_backups - a database on an anonymous volume no longer displaces good
          snapshots, and the drill of its dump fails.
        - swarm_backups - a restore without an ID could take the snapshot of staging
          or of a rehearsal. A snapshot now records its swarm.
        - swarm_backups - dumps of MariaDB keep the history of system-versioned tables,
          and ``MARIADB_USER`` can have a quote.
        - swarm_backups - dumps of MariaDB on its own disk did not load, and failed
          after a restore. Existing snapshots now load, too.
        - swarm_backups - dumps of PostgreSQL load with TimescaleDB, pg_cron, a read-only
          database, or an extension that must be preloaded.
        - swarm_backups - in ``env``, a boolean is in lowercase, and a name without
          a value is empty.
        - swarm_backups - restores work with restic 0.19.0. From restic 0.18 on, they
          leave the labels of SELinux to the host.
        - swarm_backups - the prune of a backup no longer breaks a running restore
          or drill.
        - 'swarm_checks - a list of headers accepts the form ``Name: value``.'
      minor_changes:
        - Each playbook ends with its result. Plans, results and warnings are also
          printed with ``display_ok_hosts = false``.
        - The example ``inventories/one-server`` runs a Compose file with PostgreSQL,
          HTTPS and backups on one server.
        - The manual has a page for each playbook.
        - The playbook ``backup_volume`` makes the backups of ``swarm_backups`` now.
        - The playbook ``drill`` rehearses a restore, and cannot replace data. ``restore_volume_test``
          still works.
        - The playbook ``exec`` runs a command in a task of a service, or prints the
          ``ssh`` line for a shell there.
        - The playbook ``undo_restore`` returns to the data that a restore has replaced.
        - '``recover_node``, ``restore_node`` and ``backup_node`` are the new names
          of ``recover_host``, ``restore_host`` and ``backup_manager``, which still
          work.'
        - '``swarm_wait_timeout`` and ``swarm_allow_interruption`` are the defaults
          of all variables ``*_wait_timeout`` and ``*_allow_interruption``.'
        - checks - the service label ``meshwork.swarm.untested-ports`` leaves ports
          out of the comparison and of ``verify``. Port ranges are always left out,
          and a deploy does not connect to the database ports of other stacks.
        - checks - with ``swarm_task_logs``, a failed check shows the last lines of
          the log of a task.
        - doctor - finds a database on an anonymous volume (F150).
        - doctor - reports lost firewall rules (F190) and limits that differ from
          the inventory (F191), and says when a node sends cleartext.
        - doctor - reports services that a restore or a move has stopped, with the
          command that continues (F187 to F189).
        - firewall - ``port`` in ``swarm_published`` can be a range. So can ``target``
          in the long syntax of a Compose file.
        - firewall - the new option ``keep_rules`` installs or removes this service.
          The module warns about ``flush ruleset`` in ``/etc/nftables.conf``.
        - floating - an address leaves its node when the task of its service gets
          the stop signal, and the plan names the move.
        - host, edge - needrestart no longer restarts the units of the collection.
        - networks - the role tests the parallel network between the nodes before
          a service moves to it.
        - preflight - members of a swarm test each other. A check that was left out
          has the result ``untested``.
        - reboot, upgrade - ``-e reboot_node=HOST`` and ``-e upgrade_node=HOST`` choose
          the hosts.
        - recover, remove_node - a lost host is one warning, and a successful run
          exits with 0 instead of 4.
        - restore_volume - a service with several tasks on a share needs no ``restore_volume_node``.
        - restore_volume - the service returns to its earlier data if a port or a
          check is worse after the restore.
        - services, stacks - a service that repeats its command with ``restart_policy.delay``
          counts as deployed between two runs.
        - services, stacks - the plan reads the ``VOLUME`` lines and the variables
          of an image that the manager has. It warns about a database beside its volume,
          and refuses to replace its running task.
        - services, stacks - the plan refuses a new major version of PostgreSQL, an
          image with another data folder, and a renamed stack that leaves its database
          behind. ``docs/data/databases.md`` has the steps for the upgrade and the
          new name.
        - services, stacks - the plan refuses an update whose reservation fits no
          node, whose image has the architecture of no node, or whose image a rate
          limit withholds.
        - services, stacks - the plan warns about ``start-first`` without a health
          check, and a timeout names its variable.
        - services, stacks - the plan warns about an unknown label that begins with
          ``meshwork.swarm.``.
        - services, stacks - warnings about data with the same cause are one warning,
          and those about databases come first.
        - stacks - add the option ``supersede_updates``. The variable ``services_supersede_updates``
          also applies to stacks.
        - swarm_backups - ``restore_only`` restores without saving. ``restore_from``
          and ``saved_as`` restore a backup or a volume of another name.
        - swarm_backups - ``site`` and ``doctor`` report an entry that cannot work,
          and another swarm that saves under the same name (F184).
        - swarm_backups - ``ssh_key`` and ``ssh_known_hosts`` let a new node reach
          an SFTP repository.
        - swarm_checks - a URL can name its ``stack`` or ``service``. It then rolls
          that release back, and other deploys leave it out while another run changes
          that stack.
        - verify - reports the closed ports as not tested if the inventory has no
          host outside of the swarm.
      release_summary: Run ``site`` once after the upgrade. It installs a guard that
        keeps networks encrypted and ports closed when another tool reloads the firewall.
        The retry of a failed release checks it again, a restore can be rehearsed
        and undone, and a mistyped variable stops a playbook. ``docs/upgrading.md``
        lists what behaves differently.
      security_fixes:
        - firewall role - after a reload or flush of the firewall on each node, encrypted
          networks sent cleartext, and closed ports could be open. The new service
          ``meshwork-swarm-guard`` keeps the encryption, and restores the rules within
          seconds. ``firewall_keep_rules`` turns it off.
    fragments:
      - backups.yml
      - before-a-change.yml
      - checks.yml
      - command-line.yml
      - data-rule.yml
      - guard.yml
      - releases.yml
      - restores.yml
      - small-to-use.yml
      - summary.yml
    release_date: '2026-12-30'
  1.6.0:
    changes:
      bugfixes:
        - checks - a check that failed during a wait must pass three times in a row.
        - engine, reboot - on RHEL 10, the next kernel gets ``kernel-modules-extra``
          before it boots.
        - playbooks - extra variables such as ``check=true`` or ``target=swarm_workers``
          stop a run that would ignore them. An inventory without hosts ends with
          the exit code 2.
        - services, stacks - a pin follows its node to a new hostname, and the plan
          refuses to take it from a stopped service with a volume.
        - services, stacks - the record of a failed release counts only for one day,
          and only for the spec that its run wrote.
        - site - docker_gwbridge of a new host gets the MTU of its default route.
        - stacks - files in Ansible Vault and ``!vault`` values are decrypted. The
          first deploy replaces a secret that has the encrypted text, which a database
          can have as its password.
        - undo_restore - the playbook reverts only the last restore, and no longer
          reports success on a stale copy.
        - volume_backups - the timers survive an upgrade of the distribution.
      deprecated_features:
        - The role ``drain`` and the 15 filters that no role uses are deprecated.
          They keep working in all versions 1.x; see ``docs/upgrading.md``.
      major_changes:
        - The playbook ``restart`` replaces the tasks of a service or a stack, with
          its checks and the rule about data.
        - The playbook ``rollback`` returns the services of the last deploy to the
          release before it, and runs no job.
        - The playbook ``status`` shows the nodes, services, jobs, checks, certificates
          and backups on one screen.
        - services, stacks - a ``replicated-job`` with the label ``meshwork.swarm.schedule``
          runs at a fixed time.
      minor_changes:
        - Messages and ``verify_report`` call a node by its name in the inventory.
        - Variables can use facts, and ``swarm_ignored_variables`` lists the variables
          of other roles.
        - site - a host behind NAT needs no ``swarm_address``.
        - stacks - Compose files and env files that end with ``.j2`` are rendered,
          and so are secrets and configs with ``x-template``.
        - stacks - ``keep_env`` keeps values of the last deploy, such as the tag that
          a pipeline set.
        - volume_backups - backups and drills report their end to Healthchecks and
          ntfy. ``swarm_job_notifications`` does so for jobs.
      release_summary: Run ``site`` once after the upgrade. Files in Ansible Vault
        are decrypted, and a server behind NAT needs no setting. The new playbooks
        ``status``, ``restart`` and ``rollback`` and jobs with a schedule serve the
        ordinary day, and a deploy takes two module runs. ``docs/upgrading.md`` lists
        what behaves differently.
      security_fixes:
        - engine - the role installs ``apparmor`` if the kernel has it enabled. Without
          it, containers ran unconfined.
        - firewall - a peer that a run has removed no longer returns with saved rules.
        - firewall - an encrypted network sent cleartext if another rule overruled
          Docker's mark, or while its peer dropped out of the gossip.
        - restore, images - the plain text of an archive in Ansible Vault no longer
          passes through a temporary file.
    fragments:
      - ansible-habits.yml
      - backup-program.yml
      - backup-repositories.yml
      - command-line.yml
      - data-history.yml
      - deploy-runs.yml
      - deprecations.yml
      - first-site.yml
      - guard-pause.yml
      - guard.yml
      - ignored-input.yml
      - member-addresses.yml
      - messages.yml
      - names-and-warnings.yml
      - names-in-messages.yml
      - one-server.yml
      - other-roles.yml
      - rollback-jobs.yml
      - scheduled-jobs.yml
      - servers.yml
      - slow-hosts.yml
      - snapshot-hosts.yml
      - stale-records.yml
      - summary.yml
      - unchecked-data.yml
      - user-rules.yml
      - vault-archives.yml
      - week.yml
    release_date: '2026-12-31'
  1.7.0:
    changes:
      bugfixes:
        - A run that replaced the task of a database without ``pinned`` could start
          it empty on another node, and a job could run on an empty copy of the volume
          of a pinned service. The run now pins both to the node with the data.
        - A run that restarted the only manager, such as ``reboot``, could stop with
          "the run has lost its lock" although it still had the lock.
        - Modules now return their objects in the order of the entries, and read an
          unquoted port such as ``80:22`` as it was typed.
        - The archive no longer contains the Makefile and other files that work only
          in a checkout.
        - The roles now compare the ports of the services that they update, install
          the timers of jobs, warn about misspelled variables, and print what they
          remove. With ``site_approved_plan`` or ``site_fail_on_changes``, they no
          longer change anything.
        - The roles services, stacks, networks and ingress did nothing in a play without
          a manager. They now use a live manager.
        - cluster, networks - ``subnet_size`` works without a pool. ``replace`` keeps
          the VNI and recreates unused local networks. The plan names the nodes that
          lack a network or IPAM plugin.
        - firewall - ``encrypted``, ``data_path_port`` and ``block_local_vxlan`` stay
          if they are not set. A warning names each port that loses its limit.
        - host, readdress, reboot - a container is not refused for the neighbor tables
          of its outer host, a route keeps an IPv6 or onlink gateway, and Ubuntu does
          not boot a kernel without VXLAN.
        - jobs - a schedule works on hosts in GMT, pauses with ``replicas`` 0, and
          does not block the replacement of a network. A job that cannot start sends
          its failure notice, and a redirect no longer loses a notice silently.
        - jobs - the ``HEALTHCHECK`` of the image no longer stops a job, and before
          Engine 29.6, its reservations no longer make Docker stop other services.
          ``reboot``, ``upgrade``, restores and moves wait for a running job.
        - modules - a command as one text now means the same as in the inventory.
          A returned entry can be given back, and ``(hidden)`` keeps the current value.
        - networks - a play on some of the nodes created an encrypted network although
          their own firewall drops ESP.
        - playbooks - a run now stops if YAML would drop a value that a ``.j2`` file
          inserts, and in AWX for ``dry_run`` or ``target``.
        - restore_volume - after an interruption, the next run compares the checks
          with those from before the restore.
        - rollback playbook - it no longer gives a client the old password of its
          database.
        - rollback playbook - it undid an earlier deploy after a new external secret,
          a prune or an automatic rollback, and succeeded without a change after ``docker
          stack deploy``. It now returns to the release before the last deploy, finds
          it running, or fails without a change. Each stack and each updated lone
          service has one record for that, in a Docker config without secrets.
        - services - a port could not move from the routing mesh to host mode with
          several tasks. The run now stops all old tasks first.
        - services - after a change of ``endpoint_mode``, or of aliases before Engine
          29.5, a name did not resolve or led to another service. The run now stops
          all old tasks first.
        - services, stacks - on Engine 29, a good release could fail with "context
          canceled" if its old task stopped at once. The run now continues the update.
        - services, stacks - the plan refuses a name that no local volume can have.
          Before, Docker stopped the old task, and the run waited until its timeout.
        - site, cluster, membership, networks - a new docker0, docker_gwbridge or
          other network could cover the address of the controller or of another host,
          which ended SSH. The run now chooses another subnet.
        - site, membership - the old node of a reinstalled manager loses its vote.
          Before, it counted as reachable, and ``reboot`` could lose the majority.
        - stacks - ``keep_env`` no longer overrules a change of another client. It
          drops the value of a release that was rolled back, and keeps a value that
          only a config uses. It no longer runs an old migration in the deploy of
          another variable.
      minor_changes:
        - Several application roles can bring their entries as dependencies, in their
          defaults, as role parameters and under ``when``. Compose files are also
          found in the calling role and beside the playbook.
        - The page "Test your own roles" has a molecule scenario for a role that uses
          this collection.
        - nodes - a unique hostname selects a node, and ``null`` removes a label.
          ``cluster_info`` also returns secrets, configs and stacks.
        - services - ``exclusive_team``, in the role ``services_exclusive_team``,
          limits ``exclusive`` to one team. In a role, ``exclusive`` keeps the services
          and networks of the other roles of the run.
        - services, stacks - ``allow_interruption`` (in playbooks ``swarm_allow_interruption``)
          accepts the downtime of a change of ports or names that stops all tasks
          first.
        - site - with only the tags ``networks``, ``services`` and ``stacks``, it
          reads one manager, unless a change needs the other hosts. A first run needs
          fewer module runs.
        - validate - the new playbook and role check an inventory and its Compose
          files without hosts and without a vault password.
      release_summary: Upgrade all controllers together, and run ``site`` once. Publishing
        modes and hosts can change in a swarm in use, the rules of ``site`` also hold
        in roles and modules, and ``rollback`` returns to the release before the last
        deploy. The new playbook ``validate`` checks an inventory without hosts. ``docs/upgrading.md``
        lists what behaves differently.
      security_fixes:
        - Runs without the role firewall opened a new port to any client although
          ``swarm_published`` limits it. They now set the limit first, or stop. ``rollback``
          refuses to move a service from a limited port to an open one.
        - firewall - encrypted networks sent cleartext after ``ip xfrm policy flush``,
          or if a rule replaced Docker's mark. The guard now drops what would leave
          unencrypted, and the role restores lost tunnels.
        - plans, diffs and results showed a value from the vault or the content of
          a secret if it was in a command, a health check or a label.
    fragments:
      - 1.7.0.yml
      - canceled-start.yml
      - firewall.yml
      - jobs.yml
      - members.yml
      - module-entries.yml
      - modules.yml
      - publishing-modes.yml
      - releases.yml
      - replayed-lock.yml
      - roles.yml
      - speed.yml
      - validate.yml
      - volume-names.yml
    objects:
      role:
        - description: Check an inventory and its Compose files without hosts.
          name: validate
          namespace: null
    release_date: '2027-01-01'
  1.8.0:
    changes:
      bugfixes:
        - A database without a pin stays on its node if a change that stops all its
          tasks fails or is killed, such as one of ``endpoint_mode``. It also stays
          if a failed update has added ``pinned`` or a constraint.
        - A node that is down, and whose hostname or address a ready node has, gets
          no host from adopt, does not fail verify, and is shown with its ID. A rotation
          of the root CA, which could not end, stops before its first change.
        - After a full disk on the controller, each run could fail with ``marshal
          data too short``. The folder ``~/.ansible/meshwork.swarm/bytecode`` also
          grew with each path of the collection. It is no longer used, and you can
          delete it.
        - After recover, the lost managers no longer count in the plans of site and
          reboot, and remove_node can remove them.
        - Floating addresses and gwbridge work with any name of the ingress network.
        - If Engine 29 rejects a task with ``context canceled``, the run continues
          a rollback, a rotation of a secret or config, and a replacement of a network
          or of the ingress network.
        - Playbooks, roles and modules change nothing if Ansible could not read a
          file, a script or a plugin of the inventory. Such a run could remove services
          and open limited ports.
        - The folders of Docker no longer count as the data of a global service.
        - The module ``services`` no longer returns an automatic pin as the option
          ``pinned``, so a returned entry reports no change.
        - The plan of the firewall's ``absent`` names each port that opens. If the
          remaining firewall would block the swarm, the run stops before any change,
          and prints the rules to add.
        - The plan refuses to stop all tasks of a replicated service while no suitable
          node is active.
        - The plan warns about a job with a schedule that can run on a node where
          its own volume is empty.
        - The playbook ``rollback`` restores labels such as ``traefik.http.routers.keycloak.rule``
          after a restart or a scale.
        - The playbook ``rollback`` undoes only the last deploy, also if Docker still
          shows an earlier update as ``paused``.
        - The retry of a run that was killed during the rollback of such a change
          returns to the last working release.
        - '``services_exclusive``, ``networks_exclusive`` and ``attachments_exclusive``
          keep what another playbook of the command line or a later task declares.
          If the run cannot know these entries, as with ``with_fileglob`` or ``group_by``,
          it removes nothing, and a warning names the task.'
        - doctor - on Engine 29.7, ports that answer were reported as closed (F124
          or F49) after a rolling change of the ports.
        - edge - a route to a port in host mode follows a task that moves to another
          node.
        - edge - runs that change a port, a placement or the nodes update the backends
          of HAProxy. If they cannot, they name the routes that can fail.
        - edge - the container port of a route can have several published ports.
        - engine - RHEL 10 gets the modules of its running kernel also beside those
          of a newer one, and for the variants x86_64_v2 and 64k.
        - engine - with ``engine_source=auto``, a new host follows its swarm. Ubuntu's
          docker.io could not exchange encrypted traffic with other Engines. ``site``
          and the role ``cluster`` refuse a join that would split an encrypted network.
          Docker 28.2.2 counts as such a version, too.
        - firewall - a reboot before the confirmation restores the previous rules,
          so the host does not boot with rules that block SSH.
        - firewall - the guard no longer drops the encrypted traffic of a node that
          corrects its source address with SNAT.
        - firewall - the guard, the module and ``doctor`` know that a packet does
          not return from an iptables rule with ``-g``. Such a rule could hide an
          open port, or that packets skip Docker's rule for encryption.
        - firewall - the module fails if its change has removed rules of Docker, and
          returns them in ``lost_docker_rules``. The role repairs them, or stops the
          run.
        - firewall - the role and ``site`` now repair a node on which a tool such
          as netfilter-persistent loaded an older copy of Docker's rules. Before,
          the run succeeded, and the published ports of this node stayed closed.
        - firewall - the role repairs a port in host mode whose restored rule leads
          to the address of an earlier task.
        - firewall - the table of ebtables no longer counts as a second firewall,
          which refused firewalld with ``FirewallBackend=iptables`` on iptables-nft.
        - firewall - the warnings about nftables.service follow its unit and its included
          files, so they also appear on RHEL.
        - firewall - with the default backend of firewalld 2, the first limit or encrypted
          network removed all rules of Docker, which closed the published ports. The
          limits are now in a table of nftables, and the next run of the role moves
          existing ones there.
        - host - the file that keeps forwarding on gets its SELinux label.
        - reboot - hundreds of jobs no longer slow down the search for running ones.
        - services - a database without ``pinned`` could leave its node with a new
          volume, and then started empty after a return to the old one.
        - services - while a database was down after a failed deploy, another volume
          or major version was only a warning.
        - services, stacks - on Engine 29, a task that fails at its port in host mode
          can disconnect other tasks from their overlay network. A change to host
          mode now waits for the routing mesh to close the port, and the plan refuses
          a port that another program uses. ``doctor`` finds the disconnected tasks
          (F105).
        - site advised a forced leave for two hosts that are one machine, and could
          demote a manager behind a NAT that was only switched off.
        - stack, service, scale - a database that the docker CLI has scaled to 0 starts
          on the only node with its volume.
        - stacks - a link ``.env`` without its target no longer counts as an empty
          file.
        - stacks - the message about a missing comma or bracket in a Compose file
          did not say what is missing.
        - status, verify and cluster_info no longer count the last tasks of a node
          that is down as running.
        - validate - a correct inventory passes without its vault password, and an
          encrypted ``.env`` or secret hides only its values.
        - validate - messages about stacks have the right file and line, and a missing
          fact hides no other mistake.
      minor_changes:
        - Runs are faster. The controller keeps the packed modules in ``~/.ansible/meshwork.swarm``,
          and each host keeps their bytecode in ``/run/meshwork-swarm-bytecode``.
          The environment variable ``MESHWORK_SWARM_CACHE=false`` turns all caches
          off.
        - The page "Stop using the collection" keeps a swarm, and removes the collection
          from its hosts.
        - The plan and ``doctor`` name allowed clients in the subnet of the ingress
          network or of docker_gwbridge (F204), and hosts that ignore memory limits.
        - The plan, the roles and ``validate`` warn about variables that apply to
          no host, about names such as ``swarm_published_ports``, and about a limit
          with the target port or the wrong protocol.
        - edge - the role lists its routes. ``verify`` and ``doctor`` ask each of
          them (F197, F198).
        - remove_node and adopt name the virtual addresses of other programs, and
          recover names the published ports that do not answer yet.
        - services - a replicated service with a port in host mode can have ``start-first``,
          if a node has this port free.
        - site - the plan has one line for each requested change of the firewall,
          and the first plan names the guard.
        - validate - checks ports, placement and subnet sizes with the hosts of the
          inventory as nodes, and counts what it checked.
      release_summary: If your hosts use firewalld, upgrade and run ``site`` soon.
        With its default backend, the first limit or encrypted network of an earlier
        version removed all rules of Docker, which closed the published ports. This
        version also stops if Ansible could not read a part of the inventory, keeps
        values from the vault out of more messages, and runs faster. ``docs/upgrading.md``
        lists what behaves differently.
      security_fixes:
        - The record of a deploy no longer has the earlier value of an option from
          the vault, such as a log tag, a mount or the image.
        - Values from the vault were visible in the line ``[ERROR]``, in the progress,
          in the plan of a rollback, and in a diff if they came from ``hostvars``
          of another host. If others can read the logs of such runs, change these
          values.
    fragments:
      - 0-firewalld.yml
      - 1.8.0.yml
      - caches.yml
      - database-down.yml
      - doctor-ports.yml
      - edge-follows.yml
      - exclusive.yml
      - firewall-removal.yml
      - hidden-values.yml
      - old-swarm.yml
      - other-distributions.yml
      - saved-docker-rules.yml
      - taken-ports.yml
      - unknown-state.yml
      - unread-inventory.yml
      - writes-of-services.yml
      - yaml-syntax.yml
    release_date: '2027-01-02'
  1.9.0:
    changes:
      bugfixes:
        - A deploy removes a node from a backend of HAProxy if another program answers
          on its port.
        - A restart of the only manager waits until its overlay networks know the
          other nodes. Before, the run could end up to 30 s earlier.
        - A restore, an undo or a move fails if an error keeps it from starting the
          service that an interrupted run has stopped. Before, a restore could then
          keep data that fails its checks.
        - A run no longer repeats the warnings of its plan.
        - During a deploy, each port of a route has the ``proxy_protocol`` of its
          own release, and no health check has the other host name.
        - No run stops Docker while one of its bridges is in another zone of firewalld.
          The message has the commands that correct this.
        - The cache of packed modules no longer fails each module if the file system
          of ``~/.ansible`` refuses its lock.
        - The caches of packed modules and of their bytecode work with ansible-core
          2.22.
        - The edge follows a new port or health check of a route whose domain is in
          the vault. Changes of peers from the vault get their warnings.
        - doctor - F119 names all services that still have an old nameserver, and
          F146 says if a service is not deployed.
        - doctor - a network inside of a wide route such as 10.0.0.0/8 is a hint,
          and F15 no longer hides unrelated findings.
        - doctor - advise ``restore`` for a Raft log that Docker cannot read, and
          show all fields of a packet that the kernel has logged.
        - doctor - advise a restart of Docker only after the cheaper fixes of the
          same node.
        - doctor - do not advise to remove a standalone container, or to run ``site``
          for an ingress network that it does not manage.
        - doctor - do not print "No problems found" after a hint about traffic that
          fails.
        - doctor - name a unit of Docker that is masked or has a bad setting.
        - doctor - the name of a table of nftables no longer includes the program
          that owns it.
        - doctor, mend - The smaller MTU of Engine 29.10 on an IPv6 data path is no
          longer a finding.
        - edge - With SELinux, a reload of HAProxy keeps the state of the nodes. The
          state file is now beside ``haproxy.cfg``.
        - engine - ``firewall-backend`` cannot be ``nftables`` with Engine 29.8 and
          29.9, which do not start in a swarm with it.
        - engine, upgrade, reboot - The change to Engine 29.10 stops if services use
          a registry on 127.0.0.1 that ``insecure-registries`` leaves out.
        - engine, upgrade, reboot - The guard is updated before a node gets another
          Engine.
        - engine, upgrade, reboot, cluster - A node does not change to such an Engine,
          or join with it, while another program has a published port.
        - firewall - ``state=absent`` also checks the rules of nftables for IPv6.
        - firewall - a host that filters its output, as with ``ufw default deny outgoing``,
          did not reach its peers. It now gets rules for the ports of the swarm in
          this direction, too. Other hosts do not change.
        - firewall - a port of the routing mesh that another program uses is named,
          and causes no restart of Docker.
        - firewall - delete a stale rule that hides the rule of a port in host mode,
          and do not restart Docker for it.
        - firewall - do not restart Docker for a port of the routing mesh that another
          program has freed. A new task is enough, and a warning says so.
        - firewall - firewalld 1.3 of RHEL 9 removes the rules of Docker with its
          first direct rule, as version 2 does. Without ``nft``, the module now asks
          for this package there, too.
        - firewall - the commands that ``absent`` prints now work with firewalld 2.5,
          and for VRRP with ufw before 0.36.2.
        - firewall - the guard and the role move Docker's rule for encryption before
          a rule that may accept the packet, such as one with an ipset.
        - firewall - warn, with the command, if the host's own firewall blocks a listed
          source of a limited port, over IPv6 or on the network ``host``.
        - firewall role - the documentation said that a manager restarts Docker only
          if the majority holds. In a swarm with one or two managers, it restarts
          anyway.
        - firewall, doctor - other names of Docker's chains, or an unknown match in
          its rule for encryption, no longer count as lost rules.
        - firewall, preflight, doctor, trace - all judge the rules of a host in the
          same way. For example, a rule that accepts only multicast no longer hides
          that ESP is dropped.
        - host - on a host that is a container, ``host_sysctls`` no longer changes
          a kernel parameter that the outer host shares.
        - ingress_network - A change of the encryption no longer warns about an MTU
          that was never set, and each proposed MTU has room for the encryption. In
          a playbook, a refusal names ``swarm_ingress`` with its file and line.
        - inventory - An empty folder as a source, and a source whose plugin is not
          enabled, stop a run.
        - inventory - An unread file stops a run only if it is certainly a part of
          the swarm's inventory. In doubt, the run warns, ``exclusive`` removes nothing,
          and all port limits stay. ``inventory_ignore_patterns`` also applies to
          named sources and links.
        - inventory - Variables that Ansible leaves out or overrides, such as those
          of another environment or of a dated copy, no longer stop a run, keep an
          object or cause a warning. The exceptions are a misspelled group of the
          swarm and a link without a target.
        - maintenance - A node that returns without its routing mesh stays drained.
          A ``docker_gwbridge`` without its interface is recreated first.
        - networks - On an IPv6 data path, the plan does not subtract the larger header
          again if the Engines already do.
        - nodes - The hostname of a host that joined again means its current node,
          except in a removal.
        - recover - refuse a state that Docker cannot read. If Docker refuses the
          new cluster, restart it with its previous state.
        - secrets, configs, stacks - A new content that is one encrypted value of
          SOPS, or a locked file of git-crypt, is refused.
        - services - a change of ``endpoint_mode`` waits until a busy manager has
          forgotten the old tasks. Playbooks and roles then ask the nodes for the
          name of the service, and fail if one has kept the old mode.
        - services, stacks - A new value in ``env`` that SOPS still encrypts is refused.
        - services, stacks - From Engine 29.8 on, a port that a node uses at any address
          closes all ports of the service there. The plan refuses such a new port.
        - services, stacks - If Docker refuses the new service of ``recreate``, a
          database returns to the node that has its data.
        - services, stacks - The old node of a host that joined again no longer ends
          the pin of a database. Its labels and tasks lead to the new node, and it
          no longer counts for constraints, new pins, or a replacement of the ingress
          network.
        - services, stacks - The plan refuses the network ``host`` together with another
          network or with a port of the routing mesh, since no task of such a service
          starts.
        - site - A constraint on the hostname of a host that joins in the same run
          no longer causes a warning.
        - site - One run can enlarge a network and add the tasks that need the new
          addresses.
        - site - a host outside of ``--limit`` whose address is an interface name
          is no longer reported as one that did not answer.
        - site playbook - the tags that Molecule skips, such as ``notest``, cause
          no warning.
        - site, mend - a restart of Docker that did not help is not repeated.
        - trace - ``probe=true`` no longer connects from a node that the limit of
          the port excludes.
        - trace - a packet no longer "arrives" if a stale rule forwards it to another
          address, a VPN takes its reply, or the port accepts no connection.
        - validate - Like ``site``, it refuses an open port whose limit can be in
          a misspelled file or behind a link without a target.
        - validate - ``${NAME:+value}`` is accepted if an encrypted ``.env`` can set
          the variable.
        - verify - From Engine 29.8 on, a dead port of the routing mesh passed on
          an IPv6 node.
        - verify, doctor, mend, trace - a healthy swarm on Engine 29.10 passes, and
          a namespace that was not found causes no restart of Docker.
      minor_changes:
        - Each run first probes the private interfaces of ansible-core that its safeguards
          need, such as the masking of vault values. If a later ansible-core has changed
          one, the run stops with one message.
        - The archive has a Molecule scenario to copy, in ``extensions/molecule/containers``.
          It tests your inventory or your role on containers, on any Linux runner
          with Docker.
        - The caches no longer depend on a list of versions of ansible-core. They
          turn themselves off if an interface is missing.
        - The manual is shorter. It has new examples for ``requirements.yml``, two
          environments with shared variables, a bastion and SOPS.
        - The roles ``engine``, ``host``, ``firewall``, ``cluster``, ``networks``
          and ``services`` together run 45 tasks instead of 83 if nothing changes.
          They include rare work only if a host needs it.
        - doctor - F119 tests each DNS configuration of the containers, and F13 names
          the route that takes the packets to another node.
        - doctor - a fix lists its commands below the hosts on which to run them,
          and findings return them in ``commands``. The last lines repeat the first
          fix.
        - doctor - if a unit has failed, the cause is the last error of its last start.
          For a ``ZONE_CONFLICT``, the fix has the commands of firewalld.
        - doctor - the report has one entry for each cause, and only the evidence
          that bears on it. ``-v`` shows the rest.
        - doctor, trace - follow each published port and its reply through the rules
          and routes of a host, for the listed sources and for an outside client.
          ``doctor`` does the same for the failed connections of tasks. A finding
          names the rule or route, its probable owner, and the commands that let the
          packets pass.
        - engine, preflight - a data folder of Docker or containerd on overlayfs gets
          a message with the volumes that the host needs.
        - engine, upgrade - The plan has one line if it installs an Engine that is
          newer than the tested ones.
        - engine, upgrade - The plan warns that with Engine 29.8 and 29.9, a task
          can fail to reach a published port at the address of its own node.
        - host, preflight - on a host that is a container, the run names only what
          the outer host lacks, with the command.
        - networks, stacks - A full overlay network can be enlarged with ``swarm_allow_interruption=true``.
          Without it, the refusal has the ``docker service scale`` command that makes
          room.
        - services - from ``-vvv`` on, the connection no longer prints the raw output
          of this module. The result of the task is shown as before.
      release_summary: 'Upgrade before you install Engine 29.10: with version 1.8.0,
        its encrypted networks send cleartext after a flush of the firewall. A new
        limited port is no longer open on a node that was down during the run. Inventories
        that 1.8.0 refused work again, such as two environments with shared variables.
        The archive has a Molecule scenario to copy, and ``doctor`` prints the commands
        of its fixes.'
      security_fixes:
        - A value of the vault that has a template is now hidden, too. Such a service
          gets a label that hides the option in later runs, so approve its plan again
          if an earlier version saved it.
        - With ``-vvv``, the connection plugin ssh no longer prints the raw results
          of plans, stacks and checks.
        - edge - the list of routes hides a domain from the vault, and a configuration
          with such a value has no diff.
        - firewall - after a canceled or failed change of a limited port, the next
          run keeps the limit of the old port while old tasks still serve it.
        - firewall - on Engine 29.10, the guard found no overlay network, so encrypted
          networks sent cleartext after a flush of the firewall. It now finds them
          wherever Docker mounts them. If it has no table for an encrypted network,
          its journal, ``site``, ``verify`` and ``doctor`` (F210) name the network.
        - firewall, mend - after a flush, programs on a host with Engine 29.8.2 or
          25.0.19 could send into encrypted networks again (CVE-2026-92542).
        - services - the returned labels for the edge no longer show a domain from
          the vault. Neither do the messages of a deploy.
        - site - a new limited port was open to any client on a node that was down
          during the run. The playbooks, roles and modules now stop before they publish
          such a port, and name the node and the way around. Other changes continue,
          and the last lines name what the node has missed.
    fragments:
      - ansible-core.yml
      - container-hosts.yml
      - endpoint-mode.yml
      - failed-units.yml
      - findings.yml
      - firewall-rules.yml
      - follow-the-packet.yml
      - full-networks.yml
      - inventory.yml
      - limits.yml
      - manual.yml
      - namespaces.yml
      - newer-engines.yml
      - old-ports.yml
      - private-records.yml
      - restore.yml
      - role-tasks.yml
      - scenario.yml
      - stale-nodes.yml
      - summary.yml
    release_date: '2027-01-03'
