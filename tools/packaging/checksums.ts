import { createHash } from 'node:crypto'
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export const sha256 = (content: Buffer): string => createHash('sha256').update(content).digest('hex')

/**
 * Writes SHA256SUMS for the files to publish in a directory. install.sh and update.sh read it.
 */
export function writeChecksums(folder: string): void {
  const names = globSync(['steward_*.deb', 'steward-*-linux-*.tar.gz', 'steward-lxc_*.tar.zst', '*.sh', '*.yml'], {
    cwd: folder,
  })
  const lines = names.toSorted().map((name) => `${sha256(readFileSync(join(folder, name)))}  ${name}\n`)
  writeFileSync(join(folder, 'SHA256SUMS'), lines.join(''))
}
