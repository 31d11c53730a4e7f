---
minor_changes:
  - >-
    doctor - follows published ports for IPv6 clients, too, and finds a default route that IPv6 forwarding has removed.
  - >-
    doctor - names systemd-networkd or NetworkManager if it manages the interfaces of containers, with a fix that lasts.
  - >-
    trace - ``to`` accepts each address of a node, also those of IPv6.
bugfixes:
  - >-
    doctor - a fix deleted the NAT rule of another program, such as Kubernetes, and broke its clients. It now puts an exception before the rule.
  - >-
    doctor - the fix for a rule that drops all outgoing connections opened one server at a time. It now covers all, and names the entry of a set that
    matches.
  - >-
    doctor, trace - a default route on an interface of Docker counted as the way to clients, and the nameserver got the blame.
  - >-
    doctor - a hint said that connections fail although a later one had succeeded. Otherwise it now gives the age of the last failure.
