import { maskedValue, redactSetting } from '@steward/pve-format'
import { cloudInitGroup } from './cloud-init.ts'
import { devicesGroup, networkGroup } from './device-rows.ts'
import { disksGroup } from './disk-rows.ts'
import { computeGroup, machineGroup } from './machine.ts'
import { generalGroup, startGroup, systemGroup } from './option-rows.ts'
import type { RowGroup, RowSource } from './row.ts'

/** A guest's configuration as the rows of its two tabs. */
export function describeConfig(source: RowSource): Record<'hardware' | 'options', RowGroup[]> {
  const isVm = source.guest.kind === 'qemu'
  return {
    hardware: [computeGroup, disksGroup, networkGroup, devicesGroup, ...(isVm ? [machineGroup] : [])].map((group) =>
      group(source),
    ),
    options: [generalGroup, startGroup, systemGroup, ...(isVm ? [cloudInitGroup] : [])].map((group) => group(source)),
  }
}

/** Shown elsewhere on the page, or of no use to a reader. */
const elsewhere = ['description', 'digest', 'lock', 'template', 'parent', 'lxc']

type OtherKey = { key: string; value: string }

/** The keys that have no row, which are shown as they are. */
export function otherKeys(source: RowSource): OtherKey[] {
  const groups = Object.values(describeConfig(source)).flat()
  const shown = new Set([...elsewhere, ...groups.flatMap(({ rows }) => rows.flatMap(({ keys }) => keys))])
  const others = Object.entries(source.config)
    .filter(([key]) => !shown.has(key))
    .map(([key, value]) => ({ key, value: String(value) }))
    .toSorted((a, b) => a.key.localeCompare(b.key))
  return [...others, ...rawLines(source.config['lxc'])]
}

/** PVE sends a container's `lxc.*` lines as a list of pairs, in the order in which LXC applies them. */
function rawLines(pairs: unknown): OtherKey[] {
  if (!Array.isArray(pairs)) return []
  return pairs.filter(Array.isArray).map(([key, line]: unknown[]) => ({
    key: String(key),
    value: redactSetting(String(key), String(line)) ?? maskedValue,
  }))
}
