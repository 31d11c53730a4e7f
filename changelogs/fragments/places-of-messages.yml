---
bugfixes:
  - validate - a message about an option of a Compose file has its line, also if the name of the option contains a space.
  - validate, site - a message about an entry has the line of its option, also if the name of the entry contains a parenthesis.
  - stacks - in a task of your own, all messages call a service by its name, and none by its position in an internal list.
