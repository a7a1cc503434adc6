# A live shop of one node behind Caddy. `usher init --compose` writes it beside its other files.
#   docker compose up -d
#   docker compose exec usher usher doctor

services:
  usher:
    image: usher
    command: [serve, --config, /etc/usher/production.toml, --data, /var/lib/usher, --production]
    env_file: environment
    volumes:
      - ./production.toml:/etc/usher/production.toml:ro
      - data:/var/lib/usher
      - backups:/var/lib/usher.backups
      - archive:/var/lib/usher.archive
    network_mode: service:caddy # so it listens on Caddy's loopback address only
    restart: unless-stopped
    stop_grace_period: 20s # longer than server.shutdown_time

  caddy:
    image: usher # it includes Debian's Caddy
    user: caddy
    entrypoint: [caddy, run, --config, /etc/caddy/Caddyfile]
    command: []
    sysctls: {net.ipv4.ip_unprivileged_port_start: 0}
    ports: ["80:80", "443:443"]
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/var/lib/caddy
    restart: unless-stopped

volumes:
  data:
  backups:
  archive:
  certificates:
