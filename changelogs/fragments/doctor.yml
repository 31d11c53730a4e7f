---
minor_changes:
  - doctor - finds a standalone container of the inventory that does not exist (F128), and a file system that was mounted below the source of a
    bind mount after the start of its container (F126).
bugfixes:
  - verify, trace - a published port that accepts a connection and resets it does not count as an answer.
  - doctor - a cause names no program or user that the evidence does not show. A route, a routing rule or a filter of tc that can be right is
    evidence for lost packets (F01), not their cause (F13, F108).
  - doctor - another default gateway is a finding only if it does not answer, and an address in another subnet only if packets are lost.
