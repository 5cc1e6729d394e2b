# Three servers in containers. Put the `raftarium` program for Linux beside this file, then:
#
#   echo "RAFTARIUM_SECRET=$(openssl rand -hex 16)" > .env
#   docker compose run --rm s1 init --dir /data
#   docker compose up
#
# Run `init` only once. It founds the cluster, and no service runs it, so a server that loses its volume can't found a second one.
# The page is at http://127.0.0.1:7001/. Its password is the secret, with any user name.

x-server: &server
  image: debian:stable-slim
  entrypoint: [raftarium]
  environment:
    RAFTARIUM_SECRET: ${RAFTARIUM_SECRET:?the servers need a secret}
  restart: unless-stopped

x-program: &program ./raftarium:/usr/local/bin/raftarium:ro

services:
  s1:
    <<: *server
    command: serve S1 --dir /data --listen 0.0.0.0:7001 --advertise s1:7001
    ports: ["127.0.0.1:7001:7001"]
    volumes: [*program, "s1:/data"]
  s2:
    <<: *server
    command: serve S2 --dir /data --listen 0.0.0.0:7001 --advertise s2:7001 --join s1:7001
    ports: ["127.0.0.1:7002:7001"]
    volumes: [*program, "s2:/data"]
  s3:
    <<: *server
    command: serve S3 --dir /data --listen 0.0.0.0:7001 --advertise s3:7001 --join s1:7001
    ports: ["127.0.0.1:7003:7001"]
    volumes: [*program, "s3:/data"]

volumes:
  s1:
  s2:
  s3:
