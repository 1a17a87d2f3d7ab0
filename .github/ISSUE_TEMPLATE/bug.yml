name: Bug report
description: Steward shows something wrong, misses a problem, or fails. English and 中文 are both welcome.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Report vulnerabilities privately, as SECURITY.md describes.
  - type: textarea
    id: steps
    attributes:
      label: What happened?
      description: The steps, what you expected, and what Steward did.
    validations:
      required: true
  - type: textarea
    id: world
    attributes:
      label: World file
      description: >-
        A world file lets us run your cluster in the simulator. Download it on the page "About Steward" and drop it
        here. Names, addresses, notes and keys are replaced in it (docs/world-file.md). Issues are public, so look
        through it first.
  - type: input
    id: version
    attributes:
      label: Version of Steward
      description: From the page "About Steward", or `steward version`.
    validations:
      required: true
  - type: input
    id: pve
    attributes:
      label: Version of Proxmox VE
      description: From `pveversion`.
  - type: dropdown
    id: installation
    attributes:
      label: Installation
      options: [Container on Proxmox VE, Docker, Debian package, Archive, npm, Home Assistant, Clone, Demo]
  - type: textarea
    id: log
    attributes:
      label: Log
      description: From `journalctl -u steward` or `docker compose logs`. Remove the codes that Steward prints at its start.
      render: text
