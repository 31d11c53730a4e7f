# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Replace these values. The other files work as they are.

# A free address in the subnet of the nodes, and the name whose DNS record points to it.
public_address: 192.0.2.100
public_name: app.example.org

# The clients that can open Prometheus and Alertmanager.
admin_subnet: 198.51.100.0/24

# Your application. It serves HTTP on this port, and reads the files db_password and token in /run/secrets.
# It stores uploads in /uploads, and serves them below /files/.
app_image: registry.example.org/app:1
app_port: 8080
app_healthcheck: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:{{ app_port }}/"]
# A path that answers with 200 only if the application can log in to the database.
app_check_path: /health

# The login for app_image. For a public image, set this to [].
swarm_registries:
  - {server: registry.example.org, username: deploy, password: "{{ vault_registry_password }}"}

# Try it with https://acme-staging-v02.api.letsencrypt.org/directory first.
acme_server: https://acme-v02.api.letsencrypt.org/directory
acme_email: ops@example.org
# Your DNS provider and its variables: https://go-acme.github.io/lego/dns/
acme_dns_challenge: {provider: cloudflare}
acme_env: {CF_DNS_API_TOKEN_FILE: /run/secrets/dns_token}

# Any repository of restic that is not on these nodes.
restic_repository: s3:https://s3.example.org/backups/db
restic_env:
  AWS_ACCESS_KEY_ID: "{{ vault_s3_key_id }}"
  AWS_SECRET_ACCESS_KEY: "{{ vault_s3_key }}"

registry_mirrors: []
