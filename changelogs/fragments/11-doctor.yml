---
major_changes:
  - playbook doctor - shows why a swarm does not work. It compares the state of all hosts, and shows each cause once, with its impact and its fix.
  - playbook preflight - checks hosts before they join a swarm, including all ports between each pair of hosts and the path MTU.
  - playbook site - the plan has the results of preflight if a host will join. A closed port between the hosts stops the run before the first change.
  - playbook trace - shows the path of a packet through the swarm, hop by hop, and where it ends.
minor_changes:
  - playbook verify - if a test fails, the findings of the doctor explain it in the same output.
