import { spawnSync } from 'node:child_process'
import { installDebianPackage } from '@steward/testing/apt-get'

/** Installs ansible-core and proxmoxer, with which exported plans are run. Without them, these tests are skipped. */
const works = (command: string, ...args: string[]) => spawnSync(command, args).status === 0
const missing = () => [
  ...(works('ansible-playbook', '--version') ? [] : ['ansible-core']),
  ...(works('/usr/bin/python3', '-c', 'import proxmoxer') ? [] : ['python3-proxmoxer']),
  // proxmoxer only recommends this package, but needs it for HTTP.
  ...(works('/usr/bin/python3', '-c', 'import requests') ? [] : ['python3-requests']),
]

for (const name of missing()) installDebianPackage(name)
const left = missing()
if (left.length > 0)
  console.error(`\nCould not find or install: ${left.join(', ')}. On Debian: sudo apt-get install ${left.join(' ')}\n`)
process.exitCode = left.length > 0 ? 1 : 0
