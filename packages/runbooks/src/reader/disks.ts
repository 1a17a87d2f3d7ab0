import type { NodeDisk } from '@steward/pve-format'
import type { DiskHistory, DiskReport, GuestData } from '@steward/verdicts/disks'

/** `isHidden`: the user may not see it, so it must not be named. */
export type DiskGuest = GuestData & { isHidden: boolean; isRunning: boolean }

export type KnownDiskHealth = {
  /** The last SMART values. */
  disks: readonly (NodeDisk & Partial<Record<'celsius' | 'badSectors' | 'powerOnHours', number | null>>)[]
  readAt: number | null
  /** By serial number, also of disks that are gone. */
  histories: ReadonlyMap<string, DiskHistory>
}

/** What Steward knows about a node's disks without asking them. */
export type DiskReader = {
  /** From the saved settings; null without any. */
  report(node: string): Promise<DiskReport | null>
  health(node: string): Promise<KnownDiskHealth>
  /** All guests of the node, with their current configurations and their last known backups. */
  guests(node: string): Promise<readonly DiskGuest[]>
}
