# `npx -y pnpm@12 package:home-assistant` adds the name of the build to the version.
name: Steward
version: 0.23.0
slug: steward
description: Looks after Proxmox VE clusters
arch: [amd64, aarch64]
ports:
  8088/tcp: 8088
ports_description:
  8088/tcp: Web page
webui: https://[HOST]:[PORT:8088]
# Home Assistant stops Steward while it copies the data, so that the database in the backup is complete.
backup: cold
