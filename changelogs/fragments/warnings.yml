---
minor_changes:
  - Ten warnings are gone that asked for no action, such as the one about an even number of managers. The playbook ``preflight`` still names that.
  - firewall - each note, such as ``Any client can reach``, is printed once with its hosts, at the end of the role or the playbook.
