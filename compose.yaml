# Two Rotunda nodes with PostgreSQL and Redis. deploy/README.md explains the secrets, the first start and the proxy.
name: rotunda

# Docker's default driver never deletes a log. This one keeps 100 MB for each container.
x-logging: &logging
  driver: local
  options: { max-size: 20m, max-file: "5" }

# The keys of open secret ballots are in a volume in memory, unless ROTUNDA_BALLOT_KEYS in .env names a folder
# (deploy/README.md).
x-ballot-keys: &ballot-keys ${ROTUNDA_BALLOT_KEYS:-ballot-memory}:/var/lib/rotunda/ballots

x-restricted: &restricted
  logging: *logging
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-node: &node
  <<: *restricted
  image: rotunda:local
  pull_policy: never
  init: true
  restart: unless-stopped
  # A node needs five seconds to leave the proxy, and up to twelve to finish its requests.
  stop_grace_period: 30s
  environment:
    BALLOT_KEY_DIR: /var/lib/rotunda/ballots
    DATABASE_URL_FILE: /run/secrets/database_url
    REDIS_URL: redis://redis:6379
    TRUST_PROXY: "on"
  secrets: [database_url]
  volumes:
    - keys:/var/lib/rotunda/keys:ro
    - *ballot-keys
    - backups:/var/lib/rotunda/backups
  tmpfs: [/tmp]
  # No core dumps and no swap, because the memory contains secret votes (docs/trust/secrecy.md).
  ulimits: { core: 0 }
  mem_limit: 2g
  memswap_limit: 2g
  networks: [default, storage]
  depends_on:
    keys: { condition: service_completed_successfully }
    postgres: { condition: service_healthy }
    redis: { condition: service_healthy }

services:
  # The ports are open only to a proxy on this machine, because the nodes trust X-Forwarded-For.
  rotunda:
    <<: *node
    ports: ["127.0.0.1:4001:4000"]

  rotunda-2:
    <<: *node
    ports: ["127.0.0.1:4002:4000"]

  # A shell for backups and restores (docs/operating/operations.md). It can write the keys, and it starts no other service.
  shell:
    <<: *node
    profiles: [shell]
    entrypoint: [bash]
    working_dir: /var/lib/rotunda/backups
    restart: "no"
    healthcheck: { disable: true }
    depends_on: {}
    ports: ["127.0.0.1:4100:4100"]
    volumes:
      - keys:/var/lib/rotunda/keys
      - *ballot-keys
      - backups:/var/lib/rotunda/backups

  # Writes a backup to standard output (docs/operating/scheduled-backups.md). A log would be an unencrypted copy of it.
  backup:
    <<: *node
    profiles: [backup]
    command: [backup, "-"]
    logging: { driver: none }
    restart: "no"
    healthcheck: { disable: true }
    depends_on: {}
    volumes: []

  # Creates the keys at the first start, and then ends. The nodes can only read them.
  keys:
    <<: *restricted
    image: rotunda:local
    build: .
    entrypoint: [sh, -c, 'test -e "$$KEY_DIR/pepper" || rotunda admin make-keys']
    volumes:
      - keys:/var/lib/rotunda/keys
    network_mode: none
    healthcheck: { disable: true }

  postgres:
    # The same version as pg_dump in the Dockerfile.
    image: postgres:17-trixie
    logging: *logging
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
    secrets: [postgres_password]
    volumes:
      - postgres:/var/lib/postgresql/data
      - ./deploy/create-database.sql:/docker-entrypoint-initdb.d/create-database.sql:ro
    shm_size: 256m
    networks: [storage]
    healthcheck:
      # Over TCP, because the temporary server that creates the database listens only on a socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=postgres]
      interval: 5s
      start_period: 60s

  # Carries only copies of events between the nodes, so it stores nothing.
  redis:
    <<: *restricted
    image: redis:8
    user: redis
    restart: unless-stopped
    command: [redis-server, --save, "", --protected-mode, "no"]
    # Docker empties this volume when no container uses it. Redis cannot read it, but keeps it while both nodes are stopped.
    volumes: ["ballot-memory:/ballot-memory:ro"]
    networks: [storage]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 5s

networks:
  storage: { internal: true }

volumes:
  keys:
  ballot-memory:
    driver_opts: { type: tmpfs, device: tmpfs, o: "size=16m,mode=700,uid=1000" }
  backups:
  postgres:

secrets:
  postgres_password: { file: secrets/postgres_password }
  database_url: { file: secrets/database_url }
