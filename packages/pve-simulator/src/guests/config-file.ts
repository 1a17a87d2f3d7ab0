import type { Config, Guest } from '../world/guest.ts'

/** Notes are comments, with colons and everything but ASCII encoded. Raw `lxc.*` lines come last. */
const linesOf = ({ description, lxc, ...settings }: Config): string[] => [
  ...(description ? String(description).trimEnd().split('\n') : []).map(
    (line) => `#${line.replaceAll(/[^ -$&-9;-~]+/g, (text) => encodeURIComponent(text.toWellFormed()))}`,
  ),
  ...Object.entries(settings)
    .map(([key, value]) => `${key}: ${value}`)
    .toSorted(),
  ...(lxc === undefined ? [] : String(lxc).split('\n')),
]

/** A guest's file in /etc/pve, with its pending changes and snapshots. */
export function renderGuestConfigFile(guest: Guest): string {
  const removed = [...guest.pendingDelete].join(',')
  const pending = linesOf({ ...guest.pending, ...(removed && { delete: removed }) })
  return [
    ...linesOf({ ...guest.config, ...(guest.parent && { parent: guest.parent }) }),
    ...(pending.length > 0 ? ['', guest.type === 'lxc' ? '[pve:pending]' : '[PENDING]', ...pending] : []),
    ...guest.snapshots.flatMap(({ name, config, description, snaptime, parent }) => [
      '',
      `[${name}]`,
      ...linesOf({ ...config, description, snaptime, ...(parent && { parent }) }),
    ]),
    '',
  ].join('\n')
}
