import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hasPulumi, pulumiDirectory } from '@steward/testing/pulumi'

/** Installs Pulumi's PVE provider, so that a test can type-check exported programs against it. */
if (!hasPulumi()) {
  mkdirSync(pulumiDirectory, { recursive: true })
  const dependencies = { '@muhlba91/pulumi-proxmoxve': '8.6.0', '@types/node': '24' }
  writeFileSync(join(pulumiDirectory, 'package.json'), JSON.stringify({ private: true, type: 'module', dependencies }))
  // The provider's install script downloads a binary that type checking does not need.
  const install = ['install', '--ignore-scripts', '--no-audit', '--no-fund']
  spawnSync('npm', install, { cwd: pulumiDirectory, stdio: 'inherit' })
  process.exitCode = hasPulumi() ? 0 : 1
}
