# The whole network in one container, its data in a volume.
#
#   docker-compose -f deployments/docker/docker-compose.yml up -d
#
# The API and the dashboard are on 127.0.0.1:8080. The first start builds the image.

services:
  zkp:
    image: zkp:${ZKP_TAG:-latest}
    build:
      context: ../..
      dockerfile: deployments/docker/Dockerfile
      target: zkp
      network: ${ZKP_BUILD_NETWORK:-default}
    container_name: zkp
    # Others cannot reach it: what is published is on loopback.
    command: [dev, --data-dir, /var/lib/zkp, --listen, "0.0.0.0:8080", --allow-http, --no-api-keys,
              --public-url, "http://zkp:8080"]
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["data:/var/lib/zkp"]
    mem_limit: 2g
    stop_grace_period: 30s

volumes:
  data: {name: zkp-data}
