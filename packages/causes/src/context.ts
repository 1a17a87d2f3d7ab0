import type { GuestKind } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'

/** Values that a pattern has captured, or the parameters of a problem. Strings are untrusted. */
export type Values = Readonly<Record<string, string | number>>

export type KnownStorage = {
  storage: string
  type: string
  state: 'available' | 'disabled' | 'unavailable' | 'unknown'
  usedPercent: number | null
  /** Its directory, its ZFS dataset, or `group/pool` for LVM-thin. */
  location: string | null
}

/** What Steward knows besides the log, as it is now. Whatever is missing is unknown. */
export type Knowledge = {
  node?: string | undefined
  vmid?: number | undefined
  /** The storage that the failed operation was writing to or opening. */
  storage?: string | undefined
  guest?: { kind: GuestKind; config: ConfigValues } | undefined
  /** The storages of the node. */
  storages?: readonly KnownStorage[] | undefined
  isQuorate?: boolean | undefined
  bridges?: readonly string[] | undefined
  freeMemoryBytes?: number | undefined
  totalMemoryBytes?: number | undefined
  cpus?: number | undefined
  /** The node's devices below `/dev/dri`. */
  gpuDevices?: readonly string[] | undefined
  /** Whether the volumes and the paths of the node that the guest uses exist, by volume ID or path. */
  exists?: Readonly<Record<string, boolean>> | undefined
  /** The parts that were read before the failure. They cannot show that its cause has gone. */
  outdated?: readonly ('guest' | 'storages' | 'bridges')[] | undefined
  /** The guest's settings that were changed since its last good start, with the earlier value (null: not set). */
  changedSettings?: Readonly<Record<string, string | null>> | undefined
}

export type Context = Knowledge & { values: Values }
