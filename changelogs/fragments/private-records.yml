---
security_fixes:
  - A value of the vault that has a template is now hidden, too. Such a service gets a label that hides the option in later runs, so
    approve its plan again if an earlier version saved it.
  - services - the returned labels for the edge no longer show a domain from the vault. Neither do the messages of a deploy.
  - edge - the list of routes hides a domain from the vault, and a configuration with such a value has no diff.
bugfixes:
  - The edge follows a new port or health check of a route whose domain is in the vault. Changes of peers from the vault get their warnings.
  - A deploy removes a node from a backend of HAProxy if another program answers on its port.
  - During a deploy, each port of a route has the ``proxy_protocol`` of its own release, and no health check has the other host name.
  - A run no longer repeats the warnings of its plan.
minor_changes:
  - services - from ``-vvv`` on, the connection no longer prints the raw output of this module. The result of the task is shown as before.
