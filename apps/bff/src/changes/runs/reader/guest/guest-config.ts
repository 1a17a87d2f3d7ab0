import type { PveApi } from '@steward/pve-client'
import type { ConfigValues } from '@steward/pve-format'
import { linesAtNextStart, type ConfigNow, type GuestNow } from '@steward/runbooks'

type Place = Pick<GuestNow, 'kind' | 'node' | 'vmid'>

/** A guest's configuration with its pending changes. */
export const readConfig = async (api: PveApi, guest: Place): Promise<ConfigNow> => (await readWhole(api, guest)).config

/** The configuration of the next start. A container's `lxc.mount.entry` has one entry per line. */
export async function readNextStartConfig(api: PveApi, guest: Place): Promise<ConfigValues> {
  const { config, raw } = await readWhole(api, guest)
  const entries = valuesOf(raw, 'lxc.mount.entry')
  return { ...linesAtNextStart(config), ...(entries.length > 0 && { 'lxc.mount.entry': entries.join('\n') }) }
}

export const readLxcValues = async (api: PveApi, guest: Place, key: string): Promise<string[]> =>
  valuesOf((await readWhole(api, guest)).raw, key)

const valuesOf = (raw: readonly string[][], wanted: string): string[] =>
  raw.flatMap(([key, value = '']) => (key === wanted ? [value] : []))

async function readWhole(api: PveApi, guest: Place): Promise<{ config: ConfigNow; raw: readonly string[][] }> {
  const at = { node: guest.node, vmid: guest.vmid }
  const [current, changes] = await Promise.all([
    api.call(guest.kind === 'qemu' ? 'qemuConfig' : 'lxcConfig', { ...at, current: true }),
    api.call(guest.kind === 'qemu' ? 'qemuPending' : 'lxcPending', at),
  ])
  const values = stringifyConfigValues(current.data)
  const pending = Object.fromEntries(
    changes.data.flatMap((row): [string, string | null][] =>
      row.pending !== undefined ? [[row.key, row.pending]] : row.delete === undefined ? [] : [[row.key, null]],
    ),
  )
  return { config: { digest: values['digest'] ?? '', values, pending }, raw: current.data.lxc ?? [] }
}

export const stringifyConfigValues = (config: object): Record<string, string> =>
  Object.fromEntries(
    Object.entries(config).flatMap(([key, value]) => (typeof value === 'string' ? [[key, value] as const] : [])),
  )
