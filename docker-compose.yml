# docker compose up -d                      Steward for your own cluster (https://HOST:8088)
# docker compose --profile demo up          Steward with a simulated home lab (http://127.0.0.1:8089)
#
# With STEWARD_IMAGE set to an image, it is pulled. Otherwise the image is built from this folder.
services:
  steward:
    build: .
    image: ${STEWARD_IMAGE:-steward:0.23.0}
    restart: unless-stopped
    ports: ['8088:8088']
    volumes: ['steward-data:/data']
    read_only: true
    tmpfs: ['/tmp']
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    mem_limit: 512m
    # With these set no set-up code is asked. The token comes as a secret file, never as a variable:
    # environment:
    #   STEWARD_PVE_URL: https://192.0.2.10:8006
    #   STEWARD_PVE_FINGERPRINT: AA:BB:…
    #   STEWARD_PVE_TOKEN_FILE: /run/secrets/pve-token

  demo:
    profiles: [demo]
    build: .
    image: ${STEWARD_IMAGE:-steward:0.23.0}
    command: [node, steward.mjs, demo]
    environment:
      STEWARD_HOST: 127.0.0.1
      STEWARD_PORT: '8089'
    # Everything in the demo is simulated and listens on loopback only.
    network_mode: host
    read_only: true
    # The programs of the simulated nodes' shells are written there.
    tmpfs: ['/tmp:exec']
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    mem_limit: 768m
    healthcheck:
      test: [CMD, node, health-check.mjs]

volumes:
  steward-data:
