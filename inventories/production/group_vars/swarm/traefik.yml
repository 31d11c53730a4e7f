# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
traefik_config:
  global: {checkNewVersion: false, sendAnonymousUsage: false}
  entryPoints:
    web:
      address: ":80"
      http: {redirections: {entryPoint: {to: websecure, scheme: https}}}
      transport:
        # After the stop signal, Traefik serves for this long, while the floating address moves to another node.
        lifeCycle: &stop {requestAcceptGraceTimeout: 8s}
    websecure:
      address: ":443"
      asDefault: true
      transport:
        lifeCycle: *stop
        # The time for a whole request, with its body. The default of 60 s cuts slow uploads.
        respondingTimeouts: {readTimeout: 1h}
    # The health check and the metrics. This port is not published.
    traefik:
      address: ":8080"
  providers:
    swarm: {exposedByDefault: false, network: front}
  # An HTTP challenge would reach only the node with the floating address. With DNS, the others have a certificate before they need it.
  certificatesResolvers:
    acme:
      acme:
        caServer: "{{ acme_server }}"
        email: "{{ acme_email }}"
        keyType: EC256
        storage: /acme/acme.json
        dnsChallenge: "{{ acme_dns_challenge }}"
  ping: {}
  accessLog: {}
  metrics: {prometheus: {}}
