import type { GuestPackageDescription, GuestSystemDescription } from '../world/description-system.ts'
import type { Guest } from '../world/guest.ts'

type Manager = 'apt' | 'dnf' | 'zypper' | 'apk' | 'pacman'
interface Distribution {
  readonly id: string
  readonly name: string
  readonly version: string
  readonly manager?: Manager
}

const distributions: Record<NonNullable<GuestSystemDescription['os']>, Distribution> = {
  'debian-13': { id: 'debian', name: 'Debian GNU/Linux', version: '13', manager: 'apt' },
  'debian-12': { id: 'debian', name: 'Debian GNU/Linux', version: '12', manager: 'apt' },
  ubuntu: { id: 'ubuntu', name: 'Ubuntu', version: '24.04', manager: 'apt' },
  rocky: { id: 'rocky', name: 'Rocky Linux', version: '9.6', manager: 'dnf' },
  opensuse: { id: 'opensuse-leap', name: 'openSUSE Leap', version: '15.6', manager: 'zypper' },
  alpine: { id: 'alpine', name: 'Alpine Linux', version: '3.22.1', manager: 'apk' },
  arch: { id: 'arch', name: 'Arch Linux', version: '', manager: 'pacman' },
  'home-assistant': { id: 'haos', name: 'Home Assistant OS', version: '16.2' },
  busybox: { id: 'buildroot', name: 'Buildroot', version: '2025.02' },
  windows: { id: 'mswindows', name: 'Microsoft Windows', version: '11' },
}

export function distributionOf({ system, config }: Guest): Distribution {
  const type = String(config.ostype ?? '')
  const usual = type.startsWith('win') ? 'windows' : type === 'alpine' || type === 'ubuntu' ? type : 'debian-13'
  return distributions[system.os ?? usual]
}

interface Changes {
  readonly packages: readonly GuestPackageDescription[]
  readonly removals: readonly string[]
  readonly held: readonly string[]
}
type Sections = { plan: string[] } & Record<string, string[]>

const headed = (heading: string, lines: string[]) => (lines.length === 0 ? [] : [heading, ...lines])
const installed = ({ packages, removals }: Changes) => [
  ...packages.flatMap(({ name, from }) => (from ? [`${name} ${from}`] : [])),
  ...removals.map((name) => `${name} 1.0-1`),
]
const solvable = ({ name, from, to }: GuestPackageDescription) =>
  `<solvable name="${name}" edition="${to}" arch="x86_64"${from ? ` edition-old="${from}"` : ''}>`

/** The sections of the update script's report, as each package manager words them. */
const formats: Record<Manager, (changes: Changes, distribution: Distribution) => Sections> = {
  apt: ({ packages, removals, held }, { id, version }) => ({
    plan: [
      ...packages.map(({ name, from, to, security }) => {
        const origin =
          id === 'ubuntu'
            ? `Ubuntu:${version}/noble-${security ? 'security' : 'updates'}`
            : `Debian${security ? '-Security' : ''}:${version}/stable${security ? '-security' : ''}`
        return `Inst ${name} ${from ? `[${from}] ` : ''}(${to} ${origin} [amd64])`
      }),
      ...removals.map((name) => `Remv ${name}`),
    ],
    held: headed(
      'The following packages have been kept back:',
      held.map((name) => `  ${name}`),
    ),
  }),
  dnf(changes) {
    const row = (name: string, version = '1.0-1') => ` ${name} x86_64 ${version} baseos 120 k`
    const rows = (isNew: boolean) =>
      changes.packages.filter(({ from }) => (from === undefined) === isNew).map(({ name, to }) => row(name, to))
    const others = (names: readonly string[]) => names.map((name) => row(name))
    return {
      plan: headed(' Package Architecture Version Repository Size', [
        ...headed('Upgrading:', rows(false)),
        ...headed('Installing dependencies:', rows(true)),
        ...headed('Removing dependent packages:', others(changes.removals)),
        ...headed('Skipping packages with broken dependencies:', others(changes.held)),
      ]),
      installed: installed(changes),
      security: changes.packages.filter(({ security }) => security).map(({ name }) => `${name}.x86_64`),
    }
  },
  zypper: ({ packages, removals, held }) => ({
    plan: [
      ...headed('<to-upgrade>', packages.map(solvable)),
      ...headed(
        '<to-remove>',
        removals.map((name) => solvable({ name, to: '1.0-1' })),
      ),
    ],
    held: [...held],
    security: headed('<to-upgrade>', packages.filter(({ security }) => security).map(solvable)),
  }),
  apk: ({ packages, removals, held }) => ({
    plan: [
      ...packages.map(({ name, from, to }) =>
        from ? `Upgrading ${name} (${from} -> ${to})` : `Installing ${name} (${to})`,
      ),
      ...removals.map((name) => `Purging ${name} (1.0-r0)`),
    ],
    held: held.map((name) => `${name}-1.0-r0 < 1.1-r0`),
  }),
  pacman: (changes) => ({
    // pacman only removes what a new package replaces.
    plan: changes.packages.map(({ name, from, to }) => `${name} ${to} ${from ? '' : changes.removals.join(' ')}`),
    held: [...changes.held],
    installed: installed(changes),
  }),
}

export function planSections(guest: Guest): Sections {
  const distribution = distributionOf(guest)
  const { packages = [], removals = [], held = [] } = guest.system
  return formats[distribution.manager ?? 'apt']({ packages, removals, held }, distribution)
}
