import type { GuestKind, TranslatableMessage } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import type { FailoverGuest, FailoverNode } from '../reader/failover.ts'
import { listNames } from '../shared/list-names.ts'

/** What stands between a guest and a node. `note` does not keep it from starting there. */
export type Obstacle = { level: 'fails' | 'doubt' | 'unknown' | 'note'; says: TranslatableMessage }

export type HaGuest = Omit<FailoverGuest, 'config'> & {
  sid: string
  /** The HA manager's state; null without one. */
  state: string | null
  /** By node; nodes without any are left out. */
  obstacles: Readonly<Record<string, readonly Obstacle[]>>
}

export type SettingsById = Readonly<Record<string, StoredSettings>>

/** Everything that decides where HA puts guests. It is stored with runs. */
export type HaCluster = {
  nodes: readonly Omit<FailoverNode, 'storages' | 'interfaces'>[]
  guests: Readonly<Record<string, HaGuest>>
  resources: SettingsById
  rules: SettingsById
  /** null once PVE has replaced groups by rules. */
  groups: SettingsById | null
  /** PVE's reasons for the rules that it does not apply. */
  ruleErrors: Readonly<Record<string, string>>
  isDisarmed: boolean
}

export const sidOf = ({ kind, vmid }: { kind: GuestKind; vmid: number }): string =>
  `${kind === 'qemu' ? 'vm' : 'ct'}:${vmid}`
export const vmidOfSid = (sid: string): number => Number(sid.split(':')[1])
export const splitPveList = (text: string | undefined): string[] => text?.split(/[\s,;]+/).filter(Boolean) ?? []

export const namesOf = (ha: HaCluster, sids: readonly string[]): string =>
  listNames(sids.map((sid) => ha.guests[sid]?.name ?? sid))

/** `enabled` is an old name of `started`. */
export const requestOf = ({ state = 'started' }: StoredSettings): string => (state === 'enabled' ? 'started' : state)

export const rulesNaming = (ha: HaCluster, sid: string): [string, StoredSettings][] =>
  Object.entries(ha.rules).filter(([, rule]) => splitPveList(rule['resources']).includes(sid))

export type HaList = 'resources' | 'rules' | 'groups'

/** The cluster after an entry has been added, edited or removed. */
export function withEntry(
  ha: HaCluster,
  list: HaList,
  { id, to }: { id: string; to: StoredSettings | null },
): HaCluster {
  const { [id]: _entry, ...others } = ha[list] ?? {}
  // PVE only saves a rule that is valid.
  const { [id]: _error, ...ruleErrors } = ha.ruleErrors
  return { ...ha, ruleErrors, [list]: to ? { ...others, [id]: to } : others }
}
