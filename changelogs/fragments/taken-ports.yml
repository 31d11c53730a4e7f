---
bugfixes:
  - services, stacks - on Engine 29, a task that fails at its port in host mode can disconnect other tasks from their overlay network.
    A change to host mode now waits for the routing mesh to close the port, and the plan refuses a port that another program uses.
    ``doctor`` finds the disconnected tasks (F105).
