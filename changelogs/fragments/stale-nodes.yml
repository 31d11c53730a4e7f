---
bugfixes:
  - services, stacks - The old node of a host that joined again no longer ends the pin of a database. Its labels and tasks lead to the
    new node, and it no longer counts for constraints, new pins, or a replacement of the ingress network.
  - services, stacks - If Docker refuses the new service of ``recreate``, a database returns to the node that has its data.
  - nodes - The hostname of a host that joined again means its current node, except in a removal.
  - site - A constraint on the hostname of a host that joins in the same run no longer causes a warning.
