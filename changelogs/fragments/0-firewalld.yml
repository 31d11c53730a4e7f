---
bugfixes:
  - firewall - with the default backend of firewalld 2, the first limit or encrypted network removed all rules of Docker, which closed the published
    ports. The limits are now in a table of nftables, and the next run of the role moves existing ones there.
  - firewall - the module fails if its change has removed rules of Docker, and returns them in ``lost_docker_rules``. The role repairs them, or stops the run.
minor_changes:
  - site - the plan has one line for each requested change of the firewall, and the first plan names the guard.
