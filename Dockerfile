# Steward as a container: its own user, a read-only file system, one volume for the data.
# Two stages: the first builds the bundle with everything, the second holds only what runs.
# The base image is Debian 13 with an exact version of Node, never a moving tag. A release build can add the digest that
# it has fetched.

FROM node:26.15.1-trixie-slim AS build
WORKDIR /build
COPY . .
# A published image shows where its updates come from (tools/packaging/release.ts).
ARG GITHUB_SERVER_URL
ARG GITHUB_REPOSITORY
# The bundler's binary is an optional package of its own.
RUN npx -y pnpm@12.31.0 install --frozen-lockfile --filter steward --filter '@steward/tools...' --filter '@steward/cli...' \
      --filter '@steward/bff...' --filter '@steward/web...' --filter '@steward/pve-simulator...' \
 && node tools/program-folder.ts /app

FROM node:26.15.1-trixie-slim
LABEL org.opencontainers.image.title="Steward" org.opencontainers.image.licenses="MIT"
ENV NODE_ENV=production \
    STEWARD_HOST=0.0.0.0 \
    STEWARD_PORT=8088 \
    STEWARD_DATA_DIR=/data
WORKDIR /app
COPY --from=build --chown=root:root /app /app
RUN ln -s /app/steward.mjs /usr/local/bin/steward && mkdir -p /data && chown node:node /data
USER node
VOLUME /data
EXPOSE 8088
# Steward shows a certificate of its own here, which the check need not trust: it only asks whether the server serves.
HEALTHCHECK --interval=30s --timeout=5s --start-period=20s --retries=3 \
  CMD ["node", "health-check.mjs"]
CMD ["node", "steward.mjs"]
