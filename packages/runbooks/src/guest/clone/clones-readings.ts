import type { VmidReferences } from '../../pve-reader.ts'
import type { AddressReadings } from './addresses.ts'
import type { CloneReadings } from './clone.ts'
import type { ClonesRequest as Wanted } from './clones-form.ts'
import { hasUnsharableDisk, linkedStorages } from './linked.ts'
import type { ForbiddenVmid } from './vmid.ts'
import type { CloneFixes } from './inherited-faults.ts'
import type { Placement } from './placement.ts'

export type Readings = CloneReadings & {
  vmids: readonly number[]
  /** Only read if the user has chosen the first VMID. */
  references?: VmidReferences
  /** The first of the chosen VMIDs that the datacenter forbids. */
  forbidden?: ForbiddenVmid
  /** The storages of the source's node. */
  storages: Readonly<Record<string, { shared: boolean; linkable: boolean; qcow2: boolean | null }>>
  addresses: AddressReadings
  /** DNS servers of the node, if the clones inherit them. */
  dns: readonly string[] | null
  /** The tags of the clones, in PVE's format. */
  tags: string | null
  placement: Placement
  fixes: CloneFixes
  /** The clones' names that other guests have already, as when a script runs twice. */
  takenNames?: readonly string[]
  /** The clones are containers, which get keys or host keys after their start. Missing in the runs of earlier releases. */
  addsKeysInside?: true
}

export const isFull = ({ copy, storage }: Wanted, { guest, config, storages }: Readings): boolean =>
  copy === 'full' ||
  storage !== undefined ||
  !guest?.template ||
  hasUnsharableDisk(config) ||
  !linkedStorages(config).every((storage) => storages[storage]?.linkable ?? false)
