import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { about as english } from '../apps/web/src/messages/en/pages/about.ts'
import { about as chinese } from '../apps/web/src/messages/zh-CN/pages/about.ts'
import { releaseNotes } from '../apps/web/src/pages/about/release-notes.ts'
import { writeChecksums } from './packaging/checksums.ts'
import { readRelease, type Release } from './packaging/release.ts'

/**
 * Prepares a directory of built packages for publishing: adds the node scripts and the checksums, and prints the
 * release notes. Usage: `node tools/release-files.ts FOLDER`
 */
const scripts = join(import.meta.dirname, '../deploy/lxc')

/** Returns the release notes. Without a repository, install.sh has no default download and needs a file or URL. */
export function writeReleaseFiles(folder: string, { version, stamp, repository }: Release): string {
  const downloads = repository === null ? null : `${repository}/releases/download/v${version}`
  const template = downloads === null ? '' : `'${downloads}/steward-lxc_${version}%2B${stamp}'`
  for (const name of ['install.sh', 'update.sh']) {
    const text = readFileSync(join(scripts, name), 'utf8').replace(/^release=$/m, `release=${template}`)
    writeFileSync(join(folder, name), text)
  }
  writeChecksums(folder)
  const keys = releaseNotes.find((entry) => entry.version === version)?.keys ?? []
  const lists = [english, chinese].map((texts) => keys.map((key) => `- ${texts[key]}`).join('\n'))
  const install = `In the shell of a Proxmox VE node:\n\n\`\`\`sh\ncurl -fLO ${downloads}/install.sh && sh install.sh\n\`\`\``
  return [...lists, ...(downloads === null ? [] : [install])].join('\n\n---\n\n')
}

if (import.meta.main) {
  const [, , folder] = process.argv
  if (folder === undefined) throw new Error('Specify the directory with the packages.')
  console.log(writeReleaseFiles(folder, readRelease()))
}
