# Usher in a container.
#   docker build -f deploy/Dockerfile -t usher .        (or podman)
#   docker run -p 127.0.0.1:3000:3000 -v usher-data:/var/lib/usher \
#     -v usher-backups:/var/lib/usher.backups usher \
#     serve --data /var/lib/usher --listen 0.0.0.0:3000 --demo
# For a live shop, see `usher init --compose` in docs/operating/platforms.md.
#
# The image installs the Debian package, whose dependencies are read from the program itself: no
# list of libraries here can be out of date.

# ./dev fetches GCC, CMake and Node.js with micromamba, because Debian's are too old.
FROM docker.io/mambaorg/micromamba:2 AS micromamba

FROM debian:12 AS tools
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ca-certificates
COPY --from=micromamba /bin/micromamba /usr/local/bin/
WORKDIR /usher
ENV PATH=/usher/build/toolchain/bin:$PATH

FROM tools AS page
COPY dev .
COPY scripts scripts
COPY deploy/packages.txt deploy/
COPY docs/openapi.yaml docs/
COPY web web
RUN ./dev page

FROM tools AS build
COPY deploy/packages.txt deploy/
RUN apt-get update \
 && sed -n -e '/^# \[build\]/,/^# \[test\]/p' -e '/^# \[package\]/,/^# \[/p' deploy/packages.txt \
  | grep -v -e '^#' -e '^$' \
  | DEBIAN_FRONTEND=noninteractive xargs apt-get install -y --no-install-recommends
# Go and etcd/raft, for nodes with peers: unpacked, not installed.
COPY dev .
COPY scripts scripts
RUN ./dev unpack-cluster
RUN ./dev compiler
COPY . .
COPY --from=page /usher/web/dist web/dist
RUN cmake --preset release -DUSHER_TESTS=OFF -DUSHER_BENCH=OFF \
 && cmake --build --preset release --target usher \
 && cpack --config build/release/CPackConfig.cmake -B build/package

FROM debian:12-slim
COPY --from=build /usher/build/package/*.deb /tmp/
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends /tmp/*.deb caddy \
 && rm -rf /var/lib/apt/lists/* /tmp/*.deb \
 && useradd --system --home-dir /var/lib/usher --create-home usher \
 && install -d -o usher -g usher -m 700 /var/lib/usher.backups /var/lib/usher.archive
COPY config/usher.toml /etc/usher/usher.toml
WORKDIR /usr/share/usher
USER usher
VOLUME /var/lib/usher /var/lib/usher.backups
EXPOSE 3000
# As long as server.shutdown_time takes, and a little more: docker stop -t 20.
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/bin/usher"]
CMD ["serve", "--config", "/etc/usher/usher.toml", "--data", "/var/lib/usher", "--listen", "0.0.0.0:3000"]
