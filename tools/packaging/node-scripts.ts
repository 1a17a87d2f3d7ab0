import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Release } from './release.ts'

/** Reads a script for Proxmox VE nodes, with its default download filled in. Without a repository, it has none. */
export function readNodeScript(
  name: 'install.sh' | 'update.sh',
  { version, stamp, repository }: Pick<Release, 'version' | 'stamp' | 'repository'>,
): string {
  const text = readFileSync(join(import.meta.dirname, '../../deploy/lxc', name), 'utf8')
  if (repository === null) return text
  return text
    .replace(/^release=$/m, `release='${repository}/releases/download/v${version}/steward-lxc_${version}%2B${stamp}'`)
    .replace(/^latest=$/m, `latest='${repository}/releases/latest/download'`)
}
