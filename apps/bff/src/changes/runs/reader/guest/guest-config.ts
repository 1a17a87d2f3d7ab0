import type { PveApi } from '@steward/pve-client'
import type { ConfigValues } from '@steward/pve-format'
import { linesAtNextStart, type ConfigNow, type GuestNow } from '@steward/runbooks'
import type { ReaderDeps } from '../reader-context.ts'

type Place = Pick<GuestNow, 'kind' | 'node' | 'vmid'>

/** A guest's configuration with its pending changes. One call has both, and the digest. */
export async function readConfig(
  api: PveApi,
  { kind, node, vmid }: Place,
  onConfig?: ReaderDeps['onConfig'],
): Promise<ConfigNow> {
  const { data } = await api.call(kind === 'qemu' ? 'qemuPending' : 'lxcPending', { node, vmid })
  // PVE hides a container with environment variables from the reading token, which must not get it through a user.
  if (kind === 'qemu') onConfig?.(vmid, data)
  const values = Object.fromEntries(data.flatMap(({ key, value }) => (value === undefined ? [] : [[key, value]])))
  const pending = Object.fromEntries(
    data.flatMap((row): [string, string | null][] =>
      row.pending !== undefined ? [[row.key, row.pending]] : row.delete === undefined ? [] : [[row.key, null]],
    ),
  )
  return { digest: values['digest'] ?? '', values, pending }
}

/** The configuration of the next start. A container's `lxc.mount.entry` has one entry per line. */
export async function readNextStartConfig(api: PveApi, guest: Place): Promise<ConfigValues> {
  const [config, entries] = await Promise.all([readConfig(api, guest), readLxcValues(api, guest, 'lxc.mount.entry')])
  return { ...linesAtNextStart(config), ...(entries.length > 0 && { 'lxc.mount.entry': entries.join('\n') }) }
}

/** The raw `lxc.*` lines are missing from the pending configuration (pve-guest-common: src/PVE/GuestHelpers.pm). */
export async function readLxcValues(api: PveApi, { kind, node, vmid }: Place, wanted: string): Promise<string[]> {
  if (kind !== 'lxc') return []
  const { data } = await api.call('lxcConfig', { node, vmid, current: true })
  return (data.lxc ?? []).flatMap(([key, value = '']) => (key === wanted ? [value] : []))
}

export const stringifyConfigValues = (config: object): Record<string, string> =>
  Object.fromEntries(
    Object.entries(config).flatMap(([key, value]) => (typeof value === 'string' ? [[key, value] as const] : [])),
  )
