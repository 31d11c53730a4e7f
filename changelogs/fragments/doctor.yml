---
minor_changes:
  - doctor - shows what a running task waits for, such as a limit, a file system with an error or a share that hangs,
    and whether the tasks of a service run different images (F140 to F143).
  - doctor - compares the names and connections that fail in a task with the services and networks that exist (F144, F145).
    ``doctor_watch_seconds`` sets how long it watches.
  - doctor - sends the checks of ``swarm_checks`` (F146). Its last line says what was examined.
  - doctor - explains a failed check with a hostname, an extra host or an alias that hides a service, with a network that is only internal,
    and with source ports that are used up.
  - doctor - finds a virtual IP outside of the subnet of a load balancer (F147), and UDP senders that conntrack keeps from their task (F148).
  - doctor - names a damaged ``tasks.db`` with its fix, and shows the reason that the leader has logged for a network without a subnet.
  - doctor - names an overlay network with an IPv6 subnet that is older than the upgrade of the leader to Engine 27 to 29 (F17).
bugfixes:
  - doctor - a name that leads to several services is a hint, and no longer the finding F127.
  - doctor - a network with IPv6 and without an IPv6 subnet works with IPv4. It is a hint, and no longer the finding F75.
  - doctor - knows the words of Engine 29 for a failed pull and for a port that is in use.
  - doctor, mend - a paused standalone container is no fault, and stays paused.
  - doctor - failed lookups of the names of services are no longer blamed on the router.
  - doctor - the rules that Engine 28 and newer adds for each container are no difference between nodes.
