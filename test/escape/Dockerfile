# The image zkp-worker with an attacker in it (preload.cpp). test/e2e/network_of_containers.py builds and runs it.
ARG TAG=latest
FROM debian:bookworm-slim AS builder
RUN apt-get update && apt-get install -y --no-install-recommends g++ libc6-dev linux-libc-dev && \
    rm -rf /var/lib/apt/lists/*
COPY attempts.h attempts.cpp preload.cpp /src/test/escape/
RUN g++ -std=c++23 -shared -fPIC -I /src -o /zkp-escape.so /src/test/escape/attempts.cpp /src/test/escape/preload.cpp

FROM zkp-worker:${TAG}
COPY --from=builder /zkp-escape.so /usr/local/lib/
ENV LD_PRELOAD=/usr/local/lib/zkp-escape.so
