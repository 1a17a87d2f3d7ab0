import type { CauseDefinition } from '../define-cause.ts'
import { cluster } from './cluster.ts'
import { guestSettings } from './guest-settings.ts'
import { guestState } from './guest-state.ts'
import { hookScripts } from './hook-scripts.ts'
import { journalCluster } from './journal-cluster.ts'
import { journalHardware } from './journal-hardware.ts'
import { journalKernel } from './journal-kernel.ts'
import { locks } from './locks.ts'
import { snapshots } from './snapshots.ts'
import { space } from './space.ts'
import { storage } from './storage.ts'
import { vmResources } from './vm-resources.ts'

/** If two entries match the same line, the earlier one wins: specific areas come first. */
export const areas: Readonly<Record<string, readonly CauseDefinition[]>> = {
  guestSettings,
  hookScripts,
  vmResources,
  locks,
  guestState,
  cluster,
  space,
  storage,
  snapshots,
  journalKernel,
  journalHardware,
  journalCluster,
}

export const catalogue: readonly CauseDefinition[] = Object.values(areas).flat()
