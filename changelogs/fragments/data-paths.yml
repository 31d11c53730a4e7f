---
bugfixes:
  - readdress - container traffic of a moved node no longer leaves with another source address, which the other nodes drop. A second address of an
    interface gets routes, data-path addresses in unconnected networks are refused, and the run tests the published ports of each moved node.
  - preflight - C(PortReachable) fails if the routes of a host do not send container traffic from its data-path address.
  - readdress - after the only manager has got a new address, a manager that joins no longer costs the swarm its majority.
