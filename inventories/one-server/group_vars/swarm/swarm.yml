---
# This file works as it is. Your values are in hosts.yml.

swarm_stacks:
  - name: app
    # in AWX, inventory_dir is a temporary folder: use the path in your project
    files: ["{{ inventory_dir }}/compose.yml"]
    env:
      PUBLIC_NAME: "{{ public_name }}"
      ACME_EMAIL: "{{ acme_email }}"
      APP_IMAGE: "{{ app_image }}"
      APP_PORT: "{{ app_port }}"
      APP_HEALTH_PATH: "{{ app_health_path }}"
      APP_TOKEN: "{{ vault_app_token }}"
      DB_PASSWORD: "{{ vault_db_password }}"
    # The image is that of the last deploy, unless the run has -e app_image=.
    keep_env: [APP_IMAGE]
    on_failure: rollback_all

swarm_checks:
  - service: app_web
    port: "{{ app_port }}"
    path: "{{ app_check_path }}"
    headers: {Host: "{{ public_name }}", X-Forwarded-Proto: https}
    timeout: 20
  - service: app_proxy
    port: 443
    scheme: https
    path: "{{ app_check_path }}"
    headers: {Host: "{{ public_name }}"}
    validate_certs: true
    timeout: 20

swarm_backups:
  - name: db
    service: app_db
    database: postgres
    # On a new server, site restores the last snapshot before the database starts.
    restore_on_create: true
    repository: "{{ restic_repository }}"
    password: "{{ vault_restic_password }}"
    env: "{{ restic_env }}"
    schedule: "03:00"
    test_schedule: Sun 05:00
    keep: {last: 3, daily: 7, weekly: 4, monthly: 6}

# Docker's own choice, 10.0.0.0/8, overlaps the private network of many providers.
swarm_settings:
  default_addr_pool: [10.230.0.0/16]

host_prune_days: 14
