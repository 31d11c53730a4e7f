---
bugfixes:
  - validate - a message about an option of a Compose file has its line, also if the name of the option contains a space.
