---
swarm:
  children:
    swarm_managers:
      hosts:
        server1: {ansible_host: 192.0.2.11}
  vars:
    ansible_user: admin
    # The DNS record of this name points to server1.
    public_name: app.example.org
    acme_email: ops@example.org
    # Your application. The path answers with 200 only if the application can log in to the database.
    app_image: registry.example.org/app:1
    app_port: 8080
    app_check_path: /health
    # For a public image, set this to [].
    swarm_registries:
      - {server: registry.example.org, username: deploy, password: "{{ vault_registry_password }}"}
    # Any repository of restic that is not on this server.
    restic_repository: s3:https://s3.example.org/backups
    restic_env: {AWS_ACCESS_KEY_ID: "{{ vault_s3_key_id }}", AWS_SECRET_ACCESS_KEY: "{{ vault_s3_key }}"}
