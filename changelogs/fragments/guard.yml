---
major_changes:
  - >-
    firewall - the guard restores the rules of Docker within 5 s after a reload or flush of the firewall. Published ports answer and
    containers reach the outside without a run, and without a restart of Docker.
breaking_changes:
  - >-
    firewall - if a flush removes a limit that another program had in ``DOCKER-USER``, the guard keeps this port closed, and the run fails.
    Load the rule again, or run ``systemctl kill --signal HUP meshwork-swarm-guard`` on the host to open the port.
  - >-
    firewall - the guard also restores a rule of Docker that you delete, and the policy ``DROP`` of ``FORWARD`` that a flush has reset.
    To close a port, add a rule to ``DOCKER-USER``. To keep the policy ``ACCEPT``, set it once more after the flush, or set
    ``ip-forward-no-drop`` in ``engine_daemon``.
