---
bugfixes:
  - services, stacks - on Engine 29, a good release could fail with "context canceled" if its old task stopped at once. The run now continues the update.
