# Steward as a custom app of TrueNAS: Apps, Discover Apps, the menu beside Custom App, Install via YAML.
# Before that, load the image (docs/install.md), and make a dataset for the data that belongs to the user apps (568).
services:
  steward:
    image: steward:0.23.0
    restart: unless-stopped
    user: '568:568'
    ports: ['8088:8088']
    volumes: ['/mnt/tank/steward:/data']
    read_only: true
    tmpfs: ['/tmp']
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    mem_limit: 512m
