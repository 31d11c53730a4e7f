---
hosts:
  node3:
    info/membership/state: error
    info/membership/error: 'x509: certificate has expired or is not yet valid: '
    info/membership/managers: []
    info/host/clock: 1792584000.0
    info/host/clock_offset: -2592000.0
problems:
  - 'node3: when Docker started, the clock was outside of the time of the swarm certificate of this host (node id3). Correct the clock,
    then restart Docker on this host. The certificate is still valid.'
  - 'node3: the clock of this host is 30.0 days behind the clock of node1. Set the wrong clock (`chronyc makestep` or `timedatectl set-ntp
    true`). With a difference of more than one hour, the host cannot join or renew its certificate.'
