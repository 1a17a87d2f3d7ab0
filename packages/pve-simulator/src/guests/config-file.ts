import { unescape } from 'node:querystring'
import type { Config, Guest } from '../world/guest.ts'

const environmentKey = 'lxc.environment.runtime: '

/** Notes are comments, with colons and everything but ASCII encoded. The environment and raw `lxc.*` lines come last. */
export const configLines = ({ description, lxc, env, ...settings }: Config): string[] => [
  ...(description ? String(description).trimEnd().split('\n') : []).map(
    (line) => `#${line.replaceAll(/[^ -$&-9;-~]+/g, (text) => encodeURIComponent(text.toWellFormed()))}`,
  ),
  ...Object.entries(settings)
    .map(([key, value]) => `${key}: ${value}`)
    .toSorted(),
  ...(env === undefined ? [] : String(env).split('\0')).map((variable) => `${environmentKey}${variable}`),
  ...(lxc === undefined ? [] : String(lxc).split('\n')),
]

/** A guest's file in /etc/pve, with its pending changes and snapshots. */
export function renderGuestConfigFile(guest: Guest): string {
  const removed = [...guest.pendingDelete].join(',')
  const pending = configLines({ ...guest.pending, ...(removed && { delete: removed }) })
  return [
    ...configLines({ ...guest.config, ...(guest.parent && { parent: guest.parent }) }),
    ...(pending.length > 0 ? ['', guest.type === 'lxc' ? '[pve:pending]' : '[PENDING]', ...pending] : []),
    ...guest.snapshots.flatMap(({ name, config, description, snaptime, parent }) => [
      '',
      `[${name}]`,
      ...configLines({ ...config, description, snaptime, ...(parent && { parent }) }),
    ]),
    '',
  ].join('\n')
}

/** The API sends these as strings, even if they look like numbers. */
const textKeys = { qemu: /^(?:name|tags|memory|agent|cipassword)$/, lxc: /^(?:hostname|tags)$/ }

function parseSection(type: Guest['type'], lines: readonly string[]): Config {
  const notes = lines.flatMap((line) => (line.startsWith('#') ? `${unescape(line.slice(1))}\n` : []))
  const raw = lines.filter((line) => line.startsWith('lxc.') && !line.startsWith(environmentKey))
  const env = lines.flatMap((line) => (line.startsWith(environmentKey) ? line.slice(environmentKey.length) : []))
  const config: Config = {
    ...(notes.length > 0 && { description: notes.join('') }),
    ...(env.length > 0 && { env: env.join('\0') }),
    ...(raw.length > 0 && { lxc: raw.join('\n') }),
  }
  for (const [, key = '', value = ''] of lines.join('\n').matchAll(/^([a-z][\w-]*): *(.*)$/gm))
    config[key] = /^\d+$/.test(value) && !textKeys[type].test(key) ? Number(value) : value
  return config
}

/** The reverse of `renderGuestConfigFile`. Like PVE, it skips the lines that it cannot parse. */
export function applyGuestConfigFile(guest: Guest, text: string): void {
  const [main = '', ...sections] = text.split(/^\[/m)
  const { parent: current, ...settings } = parseSection(guest.type, main.split('\n'))
  Object.assign(guest, { config: settings, parent: current, pending: {}, pendingDelete: new Set(), snapshots: [] })
  for (const section of sections) {
    const [head = '', ...lines] = section.split('\n')
    const name = head.replace(/\]\s*$/, '')
    const { description = '', snaptime = 0, parent, delete: removed, ...config } = parseSection(guest.type, lines)
    if (/^(?:pve:)?pending$/i.test(name)) {
      guest.pending = config
      guest.pendingDelete = new Set(removed?.toString().split(','))
    } else
      guest.snapshots.push({
        name,
        config,
        description: String(description),
        snaptime: Number(snaptime),
        parent: parent?.toString(),
        vmstate: 'vmstate' in config,
        snapstate: undefined,
        system: guest.system,
      })
  }
}
