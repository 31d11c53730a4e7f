---
breaking_changes:
  - >-
    The playbook and the role ``backup`` encrypt the archive with the vault password of the run. Without one and without autolock, they refuse before
    the drain. Give scheduled runs ``--vault-password-file``, and ``restore`` the same password. If your own tool reads or encrypts the archive, write
    ``backup_encrypt: false``. Delete ``backup_require_autolock``, which is refused as unknown. Older archives still restore.
  - >-
    Without a vault password, ``adopt`` refuses to write credentials. Add ``--ask-vault-pass``, or ``-e adopt_encrypt=false`` for cleartext.
  - >-
    A label of ``swarm_labels`` and a key of ``engine_daemon`` are removed when their line is deleted, also one that a single run got with ``-e``. A
    removed key can restart Docker. Keep the line of what must stay. The first run only records what the inventory has, in the node label
    ``io.meshwork.swarm.labels`` and in ``/var/lib/meshwork-swarm/daemon-keys.json``. What others have set stays.
  - >-
    The role ``engine`` limits the logs of each container to five files of 20 MB on a host that is not in a swarm yet, unless it has another driver or
    size. Only a Docker without running containers restarts for it. For unlimited logs, write ``engine_daemon: {log-opts: {max-size: null}}``. Members
    of a swarm stay as they are, and get no warning.
  - >-
    ``iptables: false`` in ``daemon.json`` is refused, and a run fails at its end for a member that has it already. Write ``engine_daemon: {iptables:
    null}``, and limit ports with ``swarm_published``. ``cluster-store`` and ``cluster-advertise`` are refused, too.
  - >-
    With ``edge_certificates``, the edge answers HTTP requests with a redirect to HTTPS. To serve routes over HTTP, too, write
    ``edge_redirect_to_https: false``. Behind another proxy that ends TLS, add it to ``edge_trusted_proxies``.
  - >-
    A node whose wrong address for IPsec breaks encrypted networks, or whose Docker could not start again, fails ``site`` at its end. Run the playbook
    ``readdress``. That playbook fails if it leaves such a node in service, or if a published port of the other nodes does not answer after
    ``readdress_rejoin``.
  - >-
    With autolock and one or two managers, ``reboot``, ``upgrade``, ``backup`` and other restarts of Docker on a manager are refused without the
    unlock key, because an interrupted run would lose the swarm. Save the output of ``docker swarm unlock-key -q`` as ``swarm_unlock_key``.
  - >-
    ``site`` and the roles ``engine`` and ``host`` fail at their end for a host whose flaw was a warning: a share or the data folder of Docker that is
    not mounted, a changed ``data-root`` that would lose the swarm at the next start, a blocked kernel module, and rules that break the firewall
    backend nftables. Each message names its fix.
  - >-
    With ``engine_source: auto``, a new host is refused if the AppArmor profile of Debian's ``docker.io`` would deny Unix sockets in its containers.
    Write ``engine_source: docker``, or ``distribution`` to accept this.
  - >-
    A run fails at its end if it leaves routes of the edge outdated on a host that it has read, for example because the configuration of HAProxy was
    edited. Run the playbook ``edge``.
bugfixes:
  - >-
    No run reloads a Docker that has ``--authorization-plugin`` on its command line, because the reload turned the plugin off. The run refuses, and
    says how to move it into ``daemon.json``.
  - >-
    The call of the gossip for the only manager shows its errors, and fails the run if the manager stays isolated or Docker's diagnostic server stays
    open. It uses the file of ``--config-file``, and waits long enough for many nodes.
  - >-
    The entry point ``finish`` of the role ``maintenance`` does not fail for a network whose only other nodes are down or run Windows.
  - >-
    ``readdress`` also starts a Docker without a route to the address of its join if the node has a separate data path, is behind NAT, or advertises
    no address.
  - >-
    An empty ``auth`` in Docker's ``config.json`` gives a message with the name of this file, and a pull also fails for an error that the Engine
    reports only in ``errorDetail``.
  - >-
    ``doctor`` and ``trace`` keep the selectors ``fwmark 0/MASK``, ``tos`` and ``l3mdev`` of routing rules. ``doctor`` does not say that a restart can
    wait if a port of the node was not checked.
  - >-
    A host whose node was removed by force has one problem in the plan, and several groups in ``swarm_managers_group`` get the advice to use a parent
    group.
minor_changes:
  - >-
    The costs of a new Engine, of another image store and of the firewall backend nftables are impacts of their steps. Only a run that changes the
    managers or their zones warns of their number.
