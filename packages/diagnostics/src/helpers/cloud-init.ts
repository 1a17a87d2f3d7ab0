import type { RuleInput, GuestConfig } from '../engine/rule-input.ts'
import { parseProperty, type Disk, type GuestNetworkCard } from '@steward/pve-format'
import { memoizeByObject } from '@steward/verdicts/memoize'
import { disksOf, networkCardsOf } from './guest-config.ts'
import { vmsWithConfig, type GuestWithConfig } from './inspected-guests.ts'

export type CloudInitVm = GuestWithConfig & { drive: Disk }

/** The VMs that have a cloud-init drive. Without one, cloud-init settings have no effect. */
export const cloudInitVmsOf = (facts: Pick<RuleInput, 'guests' | 'guestConfigs'>) => withDrive(vmsWithConfig(facts))
const withDrive = memoizeByObject((machines: readonly GuestWithConfig[]): readonly CloudInitVm[] =>
  machines.flatMap((item) => {
    const drive = cloudInitDriveOf(item.config)
    return drive ? [{ ...item, drive }] : []
  }),
)
/** The cloud-init drive of a VM; null if there is none. */
export const cloudInitDriveOf = memoizeByObject(
  (config: GuestConfig): Disk | null => disksOf(config).find(({ role }) => role === 'cloudinit') ?? null,
)

/**
 * The custom snippets in `cicustom`, by section. Each replaces the section that PVE would generate, so the settings for
 * that section have no effect.
 */
export function customSnippetsOf({ values }: GuestConfig): Readonly<Record<string, string>> {
  const text = values['cicustom']
  return text === undefined ? noParts : parseProperty(text).options
}
const noParts: Readonly<Record<string, string>> = {}

export type IpConfig = {
  key: string
  index: string
  ip: string | null
  gw: string | null
  ip6: string | null
  gw6: string | null
  net: GuestNetworkCard | undefined
}

/** Parses a VM's `ipconfigN` settings, such as "ip=192.0.2.7/24,gw=192.0.2.1", and pairs each with its interface. */
export const ipConfigsOf = memoizeByObject((config: GuestConfig): readonly IpConfig[] => {
  const nets = new Map(networkCardsOf(config).map((net) => [net.key, net]))
  return Object.entries(config.values).flatMap(([key, raw]) => {
    const index = /^ipconfig(\d+)$/.exec(key)?.[1]
    if (index === undefined) return []
    const { ip, gw, ip6, gw6 } = parseProperty(raw).options
    return [
      { key, index, ip: ip ?? null, gw: gw ?? null, ip6: ip6 ?? null, gw6: gw6 ?? null, net: nets.get(`net${index}`) },
    ]
  })
})

/** VMs whose network configuration PVE generates from the settings. */
export const vmsWithGeneratedNetwork = (facts: Pick<RuleInput, 'guests' | 'guestConfigs'>) =>
  networked(cloudInitVmsOf(facts))
const networked = memoizeByObject((machines: readonly CloudInitVm[]) =>
  machines
    .filter(({ config }) => customSnippetsOf(config)['network'] === undefined)
    .map((item) => ({ ...item, ipConfigs: ipConfigsOf(item.config) })),
)
