import { existsSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import type { Installation } from '@steward/contracts'
import { shellWord } from '@steward/runbooks'
import type { Config } from './config.ts'
import { build } from './version.ts'

/** How this Steward was installed, and the commands that update and downgrade it. */
const directory = import.meta.filename.endsWith('.js')
  ? join(import.meta.dirname, '..')
  : join(import.meta.dirname, '../../..')

type Files = { has(path: string): boolean; read(path: string): string }
const realFiles: Files = { has: existsSync, read: (path) => readFileSync(path, 'utf8').trim() }

export function detectInstallationKind(program: string, files: Files = realFiles): Installation['kind'] {
  if (program === '/usr/lib/steward' && files.has('/var/lib/dpkg/info/steward.list')) {
    const host = '/run/systemd/container'
    return files.has(host) && files.read(host) === 'lxc' ? 'lxc' : 'debian'
  }
  // The bundle of a clone is in its directory `dist`.
  if ([program, join(program, '../..')].some((path) => files.has(join(path, 'pnpm-workspace.yaml')))) return 'clone'
  const isFromNpm = [`node_modules${sep}steward`, join('.cache', 'steward')].some((segment) =>
    program.includes(segment),
  )
  if (isFromNpm) return 'npm'
  // Only the container image installs to /app. Other kinds of installation may also run inside a container.
  if (program !== '/app') return 'archive'
  // Home Assistant writes an app's options to this file.
  return files.has('/data/options.json') ? 'home-assistant' : 'container'
}

/** The settings with which a user has started this server. */
export type StartupSettings = Pick<Config, 'dataDir' | 'host' | 'port'>

/** Where this program is, and where its later versions are published. */
type Origin = { program?: string; repository?: string | null; image?: string | null }

/** deploy/lxc/install.sh installs the update script at this path. */
const updateOnNode = 'sh /root/steward/update.sh'

/**
 * An ellipsis stands for a name that only the user knows. Commands that start Steward repeat its settings: without them
 * it would come up empty, or restore the data of another installation.
 */
export function updateCommandsOf(
  kind: Installation['kind'],
  { dataDir, host, port }: StartupSettings,
  { program = directory, repository = build?.repository, image = build?.image }: Origin = {},
): Pick<Installation, 'update' | 'back'> {
  const data = `--data-dir ${shellWord(dataDir)}`
  const settings = [
    data,
    ...(host === '127.0.0.1' ? [] : [`--host ${host}`]),
    ...(port === 8088 ? [] : [`--port ${port}`]),
  ]
  const byHand = (start: string, restore: string, ...install: [update: string, back: string]) => ({
    update: [install[0], [start, ...settings].join(' ')],
    back: [`${restore} ${data}`, install[1], [start, ...settings].join(' ')],
  })
  switch (kind) {
    case 'clone':
      return byHand('npx -y pnpm@12 start', 'npx -y pnpm@12 restore', 'git pull', 'git checkout …')
    case 'npm':
      return byHand('steward', 'steward restore', 'npm install -g ./steward-….tgz', 'npm install -g ./steward-….tgz')
    case 'archive': {
      const command = shellWord(join(program, 'steward'))
      const unpack = `tar -xzf steward-….tar.gz --strip-components 1 -C ${shellWord(program)}`
      return byHand(command, `${command} restore`, unpack, unpack)
    }
    case 'debian':
      return {
        update: ['apt install ./steward_….deb'],
        back: ['systemctl stop steward', 'steward restore', 'apt install --allow-downgrades ./steward_….deb'],
      }
    case 'lxc':
      return { update: [repository ? updateOnNode : `${updateOnNode} steward_….deb`], back: [`${updateOnNode} --back`] }
    case 'container':
      return {
        update: image ? ['docker compose pull', 'docker compose up -d'] : ['git pull', 'docker compose up -d --build'],
        back: [
          'docker compose stop',
          'docker compose run --rm steward steward restore',
          ...(image
            ? [`STEWARD_IMAGE=${image}:… docker compose up -d`]
            : ['git checkout …', 'docker compose up -d --build']),
        ],
      }
    // Home Assistant handles updates and downgrades in its own interface.
    case 'home-assistant':
      return { update: [], back: [] }
  }
}

/** A demo is always started by its command, also where Steward itself is a service. */
export function listenInstructionsOf(kind: Installation['kind'], isDemo: boolean): Installation['listen'] {
  const demo = isDemo ? ' demo' : ''
  switch (kind) {
    case 'clone':
      return { file: null, line: `npx -y pnpm@12${demo || ' start'} --host 0.0.0.0` }
    case 'debian':
    case 'lxc':
      if (!isDemo) return { file: '/etc/default/steward', line: 'STEWARD_HOST=0.0.0.0' }
      return { file: null, line: 'steward demo --host 0.0.0.0' }
    case 'npm':
      return { file: null, line: `steward${demo} --host 0.0.0.0` }
    case 'archive':
      return { file: null, line: `./steward/steward${demo} --host 0.0.0.0` }
    case 'container':
      return { file: 'docker-compose.yml', line: 'STEWARD_HOST: 0.0.0.0' }
    case 'home-assistant':
      return null
  }
}

const kind = detectInstallationKind(directory)
export const runsInContainerEngine: boolean = kind === 'container' || kind === 'home-assistant'
export const installationOf = (isDemo: boolean, started: StartupSettings): Installation => ({
  kind,
  // A demo keeps no data.
  ...(isDemo ? { update: [], back: [] } : updateCommandsOf(kind, started)),
  listen: listenInstructionsOf(kind, isDemo),
})

/** The command that restores a backup; the name of the file has to be added. Empty: there is no shell for it. */
export function restoreCommandLine(dataDir: string): string {
  const data = `--data-dir ${shellWord(dataDir)}`
  switch (kind) {
    case 'clone':
      return `npx -y pnpm@12 restore ${data}`
    case 'debian':
    case 'lxc':
      return 'steward restore'
    case 'home-assistant':
      return ''
    case 'container':
      return 'docker compose run --rm -v .:/backup -w /backup steward steward restore'
    case 'npm':
      return `steward restore ${data}`
    case 'archive':
      return `${shellWord(join(directory, 'steward'))} restore ${data}`
  }
}
