---
minor_changes:
  - doctor - each finding shows its evidence, which are the errors of the tasks, dockerd, containerd and the kernel, and how the node differs
    from those that work. The findings in JSON have the key ``evidence``.
  - doctor - for lost packets, it shows the pairs of nodes, the direction and what still passes, and counts the packets at both ends.
  - doctor - it reports TCP or UDP that fails in an overlay network (F06), ports that have not followed a change (F124), a task on a new
    volume (F125), a bind source that a later mount covers (F126), one name for two services (F127), and standalone containers that do
    not run (F128).
  - mend - it restarts Docker on a node that is connected to a manager, but stays down.
bugfixes:
  - doctor - it reports each service that has fewer tasks than it needs, also if the last task has ended with exit code 0.
  - doctor - a published port that resets each connection does not count as one that answers.
  - doctor - it says that packets are lost between the hosts only if they have left one host and not reached the other.
  - doctor - it does not blame the image for a program that is missing on the host, or the network for a node whose heartbeats are answered.
