---
minor_changes:
  - doctor role - ``doctor_metrics_path`` writes the findings, the quorum, the expiry of certificates, free addresses and the age of backups for Prometheus.
  - The example ``inventories/production`` has Traefik with ACME at a floating address, an application with PostgreSQL, nightly backups and alerts.
