---
minor_changes:
  - stack and service playbooks - deploys of different stacks run at the same time. Those of the same stack queue for up to ``deploy_queue_timeout`` seconds.
  - Runs start faster. The controller keeps the bytecode of the collection in ``~/.ansible/meshwork.swarm``, and a deploy sends less code to its manager.
bugfixes:
  - The playbooks release their locks when they end. The next run no longer waits for up to 15 seconds.
  - stack and service playbooks - if sudo fails, the message says how to deploy without it, and no longer that the manager is down.
  - An ansible-core before 2.19 gets one message with the required version, in place of an import error.
