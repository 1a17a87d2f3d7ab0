import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { about as english } from '../apps/web/src/messages/en/pages/about.ts'
import { about as chinese } from '../apps/web/src/messages/zh-CN/pages/about.ts'
import { releaseNotes } from '../apps/web/src/pages/about/release-notes.ts'
import { formatReleaseNote } from './generate/release-notes-page.ts'
import { writeChecksums } from './packaging/checksums.ts'
import { readNodeScript } from './packaging/node-scripts.ts'
import { readRelease, type Release } from './packaging/release.ts'

/**
 * Prepares a directory of built packages for publishing: adds the node scripts, the compose file and the checksums, and
 * prints the release notes. Usage: `node tools/release-files.ts FOLDER`
 */
const root = join(import.meta.dirname, '..')

/** The compose file for a computer without the sources. */
const composeFileOf = (image: string) =>
  readFileSync(join(root, 'docker-compose.yml'), 'utf8')
    .replace(/^# With STEWARD_IMAGE .*$/m, `# For another version than the latest, set STEWARD_IMAGE=${image}:VERSION.`)
    .replaceAll(/^ +build: .*\n/gm, '')
    .replaceAll(/(?<=STEWARD_IMAGE:-)[^}]+/g, `${image}:latest`)

function installInstructionsOf({ repository, image }: Release): string {
  const download = `curl -fLO ${repository}/releases/latest/download`
  const ways = {
    'Install the latest release in the shell of a Proxmox VE node': `${download}/install.sh && sh install.sh`,
    'Update it there': `${download}/update.sh && sh update.sh`,
    ...(image !== null && {
      'Install it with Docker': `mkdir steward && cd steward && ${download}/docker-compose.yml && docker compose up -d`,
      'Update it in that directory': 'docker compose pull && docker compose up -d',
    }),
  }
  return Object.entries(ways)
    .map(([title, line]) => `${title}:\n\n\`\`\`sh\n${line}\n\`\`\``)
    .join('\n\n')
}

/** Returns the release notes. Without a repository, the scripts have no default download and need a file or URL. */
export function writeReleaseFiles(folder: string, release: Release): string {
  const { version, repository, image } = release
  for (const name of ['install.sh', 'update.sh'] as const)
    writeFileSync(join(folder, name), readNodeScript(name, release))
  if (image !== null) writeFileSync(join(folder, 'docker-compose.yml'), composeFileOf(image))
  writeChecksums(folder)
  const note = releaseNotes.find((entry) => entry.version === version) ?? { version, keys: [] }
  const lists = [english, chinese].map((texts) => formatReleaseNote(note, texts))
  return [...lists, ...(repository === null ? [] : [installInstructionsOf(release)])].join('\n\n---\n\n')
}

if (import.meta.main) {
  const [, , folder] = process.argv
  if (folder === undefined) throw new Error('Specify the directory with the packages.')
  console.log(writeReleaseFiles(folder, readRelease()))
}
