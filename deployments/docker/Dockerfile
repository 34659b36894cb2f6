# The images of the programs. Each is a target: zkp-coordinator, zkp-worker, zkp-api-gateway, and
# zkp, which runs the whole network in one process.
#
#   docker build -f deployments/docker/Dockerfile --target zkp-worker -t zkp-worker .
#
# `scripts/ci images` builds and checks them. Each program runs as user 10001 and writes to
# /var/lib/zkp only. Its settings are arguments or environment variables ZKP_... .

# --- the build: a changed source file does not install the packages again ----------------------------

# The compiler's cache is empty, unless `scripts/ci images --cache` replaces this stage with a folder.
FROM scratch AS ccache
WORKDIR /entries

FROM debian:bookworm-slim AS builder
WORKDIR /src
COPY scripts/setup scripts/packages.txt scripts/
RUN scripts/setup build && rm -rf /var/lib/apt/lists/*
ENV CCACHE_DIR=/ccache/entries CCACHE_MAXSIZE=1G
COPY --from=ccache / /ccache/
COPY CMakeLists.txt CMakePresets.json ./
COPY cmake cmake/
COPY api api/
COPY web web/
COPY docs docs/
COPY clients clients/
COPY include include/
COPY src src/
ENV PROGRAMS="zkp zkp-network zkp-coordinator zkp-worker zkp-api-gateway"
RUN cmake --preset release -DZKP_TESTS=OFF && cmake --build --preset release --target $PROGRAMS
# Another commit with the same sources only links again.
ARG REVISION
RUN set -e; \
    ZKP_REVISION=$REVISION cmake --build --preset release --target $PROGRAMS; \
    mkdir /out; \
    for program in $PROGRAMS; do strip -o "/out/$program" "build/release/bin/$program"; done; \
    rm -rf build
COPY deployments/docker/runtime-packages ./
RUN set -e; for program in /out/*; do ./runtime-packages "$program" >"$program.packages"; done

# --- the common base of all images ------------------------------------------------------------------

FROM debian:bookworm-slim AS runtime
RUN groupadd --gid 10001 zkp && \
    useradd --uid 10001 --gid zkp --home-dir /var/lib/zkp --no-create-home --shell /usr/sbin/nologin zkp && \
    install -d -o zkp -g zkp /var/lib/zkp
COPY --from=builder /etc/apt/sources.list.d /etc/apt/sources.list.d/
COPY deployments/docker/health /usr/local/bin/
LABEL org.opencontainers.image.licenses=MIT

# --- the images: the layers that change least come first ---------------------------------------------

FROM runtime AS zkp-coordinator
COPY --from=builder /out/zkp-coordinator.packages /usr/local/share/zkp/packages
# The compose file makes keys with openssl.
RUN apt-get update && xargs -a /usr/local/share/zkp/packages apt-get install -y --no-install-recommends openssl && \
    rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin
COPY --from=builder /out/zkp-coordinator /usr/local/bin/
USER 10001:10001
VOLUME /var/lib/zkp
EXPOSE 7000 8090 9090
HEALTHCHECK --interval=5s --timeout=5s --start-period=30s CMD ["health", "8090"]
ENTRYPOINT ["zkp-coordinator"]
ARG REVISION=unknown
LABEL org.opencontainers.image.title=zkp-coordinator \
      org.opencontainers.image.description="Coordinators elect a leader with Raft; the leader schedules proofs" \
      org.opencontainers.image.revision=$REVISION

FROM runtime AS zkp-worker
COPY --from=builder /out/zkp-worker.packages /usr/local/share/zkp/packages
RUN apt-get update && xargs -a /usr/local/share/zkp/packages apt-get install -y --no-install-recommends && \
    rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin
COPY --from=builder /out/zkp-worker /usr/local/bin/
USER 10001:10001
VOLUME /var/lib/zkp
EXPOSE 8100
HEALTHCHECK --interval=5s --timeout=5s --start-period=30s CMD ["health", "8100"]
ENTRYPOINT ["zkp-worker"]
ARG REVISION=unknown
LABEL org.opencontainers.image.title=zkp-worker \
      org.opencontainers.image.description="Makes proofs for the coordinator that leads" \
      org.opencontainers.image.revision=$REVISION

# With `zkp keys`, for operators.
FROM runtime AS zkp-api-gateway
COPY --from=builder /out/zkp-api-gateway.packages /out/zkp.packages /out/zkp-network.packages /usr/local/share/zkp/
RUN apt-get update && sort -u /usr/local/share/zkp/*.packages | \
    xargs apt-get install -y --no-install-recommends && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin
COPY --from=builder /out/zkp-api-gateway /out/zkp /out/zkp-network /usr/local/bin/
USER 10001:10001
EXPOSE 8080
HEALTHCHECK --interval=5s --timeout=5s --start-period=30s CMD ["health", "8080"]
ENTRYPOINT ["zkp-api-gateway"]
ARG REVISION=unknown
LABEL org.opencontainers.image.title=zkp-api-gateway \
      org.opencontainers.image.description="The HTTP API and the dashboard" \
      org.opencontainers.image.revision=$REVISION

FROM runtime AS zkp
COPY --from=builder /out/zkp.packages /out/zkp-network.packages /usr/local/share/zkp/
RUN apt-get update && sort -u /usr/local/share/zkp/*.packages | \
    xargs apt-get install -y --no-install-recommends && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin
COPY --from=builder /out/zkp /out/zkp-network /usr/local/bin/
USER 10001:10001
VOLUME /var/lib/zkp
EXPOSE 8080
HEALTHCHECK --interval=5s --timeout=5s --start-period=30s CMD ["health", "8080"]
ENTRYPOINT ["zkp"]
CMD ["dev", "--data-dir", "/var/lib/zkp"]
ARG REVISION=unknown
LABEL org.opencontainers.image.title=zkp \
      org.opencontainers.image.description="The whole network in one process" \
      org.opencontainers.image.revision=$REVISION
