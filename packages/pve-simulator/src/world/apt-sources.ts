import type { PveVersion, RepositoriesDescription } from './description.ts'

type Row = Record<string, unknown>

/** The text of each list of package sources, by path. */
export function aptSourceFilesOf(
  given: RepositoriesDescription = { noSubscription: true },
  pve: PveVersion,
): Map<string, string> {
  const nine = pve !== '8.4'
  const suite = nine ? 'trixie' : 'bookworm'
  const file = (name: string, uri: string, component: string, enabled = true, release = suite): [string, string] => [
    `/etc/apt/sources.list.d/${name}.${nine ? 'sources' : 'list'}`,
    nine
      ? `Types: deb\nURIs: ${uri}\nSuites: ${release}\nComponents: ${component}\n${enabled ? '' : 'Enabled: no\n'}`
      : `${enabled ? '' : '# '}deb ${uri} ${release} ${component}\n`,
  ]
  const ofPve = (name: string, host: string, component: string, enabled: boolean | undefined): [string, string][] =>
    enabled === undefined ? [] : [file(name, `${host}/debian/pve`, component, enabled, given.pveSuite)]
  const download = 'http://download.proxmox.com'
  return new Map([
    file('debian', 'http://deb.debian.org/debian', 'main', true, given.debianSuite),
    ...ofPve('pve-enterprise', 'https://enterprise.proxmox.com', 'pve-enterprise', given.enterprise),
    ...ofPve('proxmox', download, 'pve-no-subscription', given.noSubscription),
    ...ofPve('pve-test', download, nine ? 'pve-test' : 'pvetest', given.test),
  ])
}

/** Enables or disables an entry of a file. */
export function withRepositoryEnabled(path: string, text: string, index: number, enabled: boolean): string {
  const isList = path.endsWith('.list')
  const gap = isList ? '\n' : '\n\n'
  const parts = text.split(isList ? '\n' : /\n\s*\n/)
  const places = parts.flatMap((part, at) => (parseRepositories(path, part).length > 0 ? [at] : []))
  return parts
    .map((part, at) => {
      if (at !== places[index]) return part
      if (isList) return `${enabled ? '' : '# '}${part.replace(/^# */, '')}`
      return `${part.replace(/\n?Enabled:.*/, '').trimEnd()}\n${enabled ? '' : 'Enabled: no\n'}`
    })
    .join(gap)
}

/** The repositories of a file, as PVE lists them. */
export const parseRepositories = (path: string, text: string): Row[] =>
  path.endsWith('.list') ? text.split('\n').flatMap(fromLine) : text.split(/\n\s*\n/).flatMap(fromStanza)

function fromLine(line: string): Row[] {
  const [, off, type, key, uri, suite, components] =
    /^(# *)?(deb(?:-src)?) (?:\[signed-by=(\S+)\] )?(\S+) (\S+)(.*)$/.exec(line) ?? []
  if (!type) return []
  return [repository('list', { enabled: !off, key, types: [type], uris: [uri], suites: [suite], components })]
}

function fromStanza(stanza: string): Row[] {
  const field = (name: string) => new RegExp(`^${name}: *(.*)$`, 'm').exec(stanza)?.[1]
  const words = (name: string) => field(name)?.split(/\s+/) ?? []
  if (field('URIs') === undefined) return []
  const enabled = field('Enabled') !== 'no'
  const lists = { types: words('Types'), uris: words('URIs'), suites: words('Suites') }
  return [repository('sources', { ...lists, enabled, key: field('Signed-By'), components: field('Components') })]
}

interface Parts {
  readonly enabled: boolean
  readonly key: string | undefined
  readonly types: readonly string[]
  readonly uris: readonly (string | undefined)[]
  readonly suites: readonly (string | undefined)[]
  readonly components: string | undefined
}

const repository = (type: string, { enabled, key, types, uris, suites, components }: Parts): Row => ({
  Enabled: enabled ? 1 : 0,
  FileType: type,
  Types: types,
  URIs: uris,
  Suites: suites,
  Components: components?.trim().split(/\s+/) ?? [],
  ...(key !== undefined && { Options: [{ Key: 'Signed-By', Values: [key] }] }),
})
