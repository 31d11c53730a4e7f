---
minor_changes:
  - validate - the new playbook and role check an inventory and its Compose files without hosts and without a vault password.
  - The page "Test your own roles" has a molecule scenario for a role that uses this collection.
bugfixes:
  - The archive no longer contains the Makefile and other files that work only in a checkout.
