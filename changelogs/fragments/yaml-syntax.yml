---
bugfixes:
  - stacks - the message about a missing comma or bracket in a Compose file did not say what is missing.
