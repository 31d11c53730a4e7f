---
# start_interval needs Engine 25.0.
x-timing: &timing {interval: 30s, timeout: 20s, start_period: 5m, start_interval: 3s}

services:
  web:
    image: ${APP_IMAGE}
    environment: {PGHOST: db, PGUSER: postgres}
    secrets: [db_password, token]
    depends_on:
      db: {condition: service_healthy}
    # This test needs no database, or Docker would restart the application whenever the database is down.
    healthcheck:
      <<: *timing
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:${APP_PORT}/"]
    deploy:
      replicas: 1
      update_config: {order: start-first}
      rollback_config: {order: start-first}

  db:
    image: postgres:17-trixie
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
    secrets: [db_password]
    volumes: ["db:/var/lib/postgresql/data"]
    healthcheck:
      <<: *timing
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, postgres]
    stop_grace_period: 1m
    deploy:
      # A virtual IP resets connections that were idle for 15 minutes.
      endpoint_mode: dnsrr

  proxy:
    image: traefik:3.7
    command:
      - --global.checknewversion=false
      - --entrypoints.web.address=:80
      - --entrypoints.web.http.redirections.entrypoint.to=websecure
      - --entrypoints.websecure.address=:443
      - --entrypoints.websecure.transport.respondingtimeouts.readtimeout=1h
      - --providers.file.filename=/routes.yml
      - --certificatesresolvers.acme.acme.email=${ACME_EMAIL}
      - --certificatesresolvers.acme.acme.storage=/acme/acme.json
      - --certificatesresolvers.acme.acme.keytype=EC256
      - --certificatesresolvers.acme.acme.httpchallenge.entrypoint=web
    # In host mode, the application gets the address of the client in X-Forwarded-For.
    ports:
      - {published: 80, target: 80, mode: host}
      - {published: 443, target: 443, mode: host}
    configs: [{source: routes, target: /routes.yml}]
    volumes: ["certificates:/acme"]
    depends_on:
      web: {condition: service_healthy}
    # Traefik does not repeat a failed order. So it is healthy only with its certificate, and Docker replaces it after start_period.
    healthcheck:
      <<: *timing
      start_period: 15m
      test: [CMD, grep, -qF, '"${PUBLIC_NAME}"', /acme/acme.json]
    deploy:
      placement: {constraints: [node.role == manager]}
      # A new server orders a new certificate.
      labels: {meshwork.swarm.disposable: app_certificates}

configs:
  routes:
    content: |
      http:
        routers:
          web: {rule: "Host(`${PUBLIC_NAME}`)", entryPoints: [websecure], service: web, tls: {certResolver: acme}}
        services:
          web: {loadBalancer: {servers: [{url: "http://web:${APP_PORT}"}]}}

secrets:
  db_password: {environment: DB_PASSWORD}
  token: {environment: APP_TOKEN}

volumes:
  db:
  certificates:

networks:
  default:
    driver_opts: {encrypted: ""}
