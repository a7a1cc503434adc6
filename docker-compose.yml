# One shop of three nodes, and nginx in front of them, on this machine:
#   docker compose up                  builds for ten minutes, once; then http://127.0.0.1:3000
#   docker compose kill node-2         the shop goes on
#   docker compose start node-2        and has it back
#   docker compose down --volumes      ends it, and removes what was sold
# docs/operating/platforms.md says what else to try, and how to run a live shop.

x-node: &node
  image: usher
  pull_policy: never # `key` builds it
  depends_on:
    key: {condition: service_completed_successfully}
  environment:
    JWT_KEY_FILE: /run/usher/jwt_key
    USHER_OPERATOR_TOKEN_FILE: /run/usher/operator_token
  networks:
    default: {aliases: [nodes]} # whom nginx asks
  restart: unless-stopped
  stop_grace_period: 20s # longer than server.shutdown_time
  healthcheck: # ready: the cluster is founded, a majority is connected, and the shards have leaders
    test:
      - CMD
      - bash
      - -c
      - |
        exec 3<>/dev/tcp/127.0.0.1/3000
        printf 'GET /readyz HTTP/1.1\r\nHost: usher\r\n\r\n' >&3
        read -r _ status _ <&3 && [ "$$status" = 200 ]
    interval: 5s
    timeout: 3s

services:
  # Makes the secrets that the nodes share, the first time: nobody else has them.
  key:
    image: usher
    build:
      context: .
      dockerfile: deploy/Dockerfile
    user: root
    network_mode: none
    entrypoint: [/bin/sh, -c]
    command:
      - |
        cd /run/usher
        for secret in jwt_key operator_token; do
          [ -s $$secret ] || od -An -v -tx1 -N32 /dev/urandom | tr -d ' \n' |
            install -o usher -m 400 /dev/stdin $$secret
        done
    volumes: ["key:/run/usher"]

  node-1:
    <<: *node
    command: [serve, --config, /etc/usher/usher.toml, --data, /var/lib/usher, --set, cluster.node=1]
    volumes: ["data-1:/var/lib/usher", "backups-1:/var/lib/usher.backups", "key:/run/usher:ro", "./deploy/compose/usher.toml:/etc/usher/usher.toml:ro"]
  node-2:
    <<: *node
    command: [serve, --config, /etc/usher/usher.toml, --data, /var/lib/usher, --set, cluster.node=2]
    volumes: ["data-2:/var/lib/usher", "backups-2:/var/lib/usher.backups", "key:/run/usher:ro", "./deploy/compose/usher.toml:/etc/usher/usher.toml:ro"]
  node-3:
    <<: *node
    command: [serve, --config, /etc/usher/usher.toml, --data, /var/lib/usher, --set, cluster.node=3]
    volumes: ["data-3:/var/lib/usher", "backups-3:/var/lib/usher.backups", "key:/run/usher:ro", "./deploy/compose/usher.toml:/etc/usher/usher.toml:ro"]

  # To grow to six nodes, start these by name and run `usher cluster add` for each.
  node-4:
    <<: *node
    profiles: [six]
    restart: on-failure # a removed node exits with 0 and stays down
    command: [serve, --config, /etc/usher/usher.toml, --data, /var/lib/usher, --set, "cluster.advertise=node-4:4100"]
    volumes: ["data-4:/var/lib/usher", "backups-4:/var/lib/usher.backups", "key:/run/usher:ro", "./deploy/compose/joining.toml:/etc/usher/usher.toml:ro"]
  node-5:
    <<: *node
    profiles: [six]
    restart: on-failure
    command: [serve, --config, /etc/usher/usher.toml, --data, /var/lib/usher, --set, "cluster.advertise=node-5:4100"]
    volumes: ["data-5:/var/lib/usher", "backups-5:/var/lib/usher.backups", "key:/run/usher:ro", "./deploy/compose/joining.toml:/etc/usher/usher.toml:ro"]
  node-6:
    <<: *node
    profiles: [six]
    restart: on-failure
    command: [serve, --config, /etc/usher/usher.toml, --data, /var/lib/usher, --set, "cluster.advertise=node-6:4100"]
    volumes: ["data-6:/var/lib/usher", "backups-6:/var/lib/usher.backups", "key:/run/usher:ro", "./deploy/compose/joining.toml:/etc/usher/usher.toml:ro"]

  nginx:
    image: nginx:stable
    # It asks for the nodes' addresses again and again, and has to be told whom.
    command:
      - sh
      - -c
      - |
        server=$$(sed -n 's/^nameserver //p' /etc/resolv.conf | head -n 1)
        echo "resolver $$server valid=1s ipv6=off;" >/tmp/resolver.conf
        exec nginx -g 'daemon off;'
    volumes: ["./deploy/compose/nginx.conf:/etc/nginx/nginx.conf:ro"]
    ports: ["127.0.0.1:${USHER_PORT:-3000}:80"]
    restart: unless-stopped

volumes:
  key:
  data-1:
  data-2:
  data-3:
  data-4:
  data-5:
  data-6:
  backups-1:
  backups-2:
  backups-3:
  backups-4:
  backups-5:
  backups-6:
