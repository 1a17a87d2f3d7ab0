# The folder rootfs is made by `npx -y pnpm@12 package:home-assistant`.
FROM node:26.15.1-trixie-slim
ENV NODE_ENV=production \
    STEWARD_HOST=0.0.0.0 \
    STEWARD_PORT=8088 \
    STEWARD_DATA_DIR=/data
COPY rootfs /
COPY start.sh /start.sh
RUN ln -s /app/steward.mjs /usr/local/bin/steward
WORKDIR /app
HEALTHCHECK --interval=30s --timeout=5s --start-period=20s --retries=3 \
  CMD ["node", "health-check.mjs"]
CMD ["sh", "/start.sh"]
