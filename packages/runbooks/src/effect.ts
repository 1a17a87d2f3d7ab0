import type { GuestKind, PlannedEffect } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import type { GuestNow } from './reader/guest.ts'

export type EffectGuest = Pick<GuestNow, 'vmid' | 'kind' | 'node' | 'name' | 'status' | 'ha'>

export type StopsNode = {
  kind: 'stops-node'
  node: string
  /** If Steward runs in a guest of this node, the run migrates it first. */
  ownGuestMoves?: boolean
  staysOff?: boolean
  /** The run stops the guests, HA and all other nodes too, so nothing is left that needs quorum or Ceph. */
  withAllNodes?: true
}

/** The node keeps running, but may drop out of the cluster. */
export type RisksVote = { kind: 'risks-vote'; node: string }

export type StopsGuest = {
  kind: 'stops-guest'
  node: string
  /** The guest to stop; null if the run itself creates it. */
  guest: EffectGuest | null
  /**
   * By default the guest stays off. `restarts`: PVE starts it again within the same call. `more-steps`: for an effect
   * of a whole run that goes on while the guest is off.
   */
  after?: 'restarts' | 'paused' | 'more-steps'
}

export type StartsGuest = {
  kind: 'starts-guest'
  node: string
  /** The guest to start; null if the run itself creates it. */
  guest: EffectGuest | null
  /**
   * The configuration that the guest starts with: its current one, that of a snapshot, or the given one. Left out if it
   * is not known.
   */
  config?: 'present' | { snapshot: string } | { values: ConfigValues }
  /** The rest of the run is useful even if the start fails, so obstacles only warn. */
  optional?: true
  /** The call sets the state of an HA resource, which is also the way out of its error state. */
  isHaRequest?: true
}

export type TakesSnapshot = {
  kind: 'takes-snapshot'
  guest: EffectGuest
  /** The snapshot is kept for days without supervision, so more free space is required. */
  unattended?: true
  /** The snapshot is one of a routine, so the plan does not forecast the case that the guest rewrites all its disks. */
  isRoutine?: true
}
export type DeletesSnapshot = {
  kind: 'deletes-snapshot'
  guest: EffectGuest
  /** Left out if the run has taken the snapshot itself, or goes on whatever the storage says. */
  name?: string
}
export type RollsBackSnapshot = {
  kind: 'rolls-back-snapshot'
  guest: EffectGuest
  name: string
  /** Newer snapshots that the run deletes before. */
  deletedFirst?: readonly string[]
  /** The run itself takes the snapshot, so there is none to check yet. */
  isTakenByRun?: true
}

export type DeletesDisks = {
  kind: 'deletes-disks'
  guest: Pick<GuestNow, 'vmid' | 'kind' | 'node' | 'name'> | null
  /**
   * `removal`: with the guest. `restore`: a backup replaces them. `undo`: the run itself has created them. `unused`: a
   * detached volume, which no backup contains.
   */
  by: 'removal' | 'restore' | 'undo' | 'unused'
  /** The configuration keys of the disks to delete; by default all. */
  keys?: readonly string[]
  /** The guest's configuration is not on its node yet, so its disks cannot be read. */
  isElsewhere?: true
  /** A volume that no guest has. */
  orphan?: { node: string; volid: string }
}

/** Copies the current content of one disk, or of all local ones to the node `target`, and deletes the source. */
export type MovesDisks = { kind: 'moves-disks'; guest: EffectGuest } & ({ key: string } | { target: string })

export type ReliesOnBackup = {
  kind: 'relies-on-backup'
  node: string
  /** The backup's volume id; null if the run itself makes the backup. */
  volid: string | null
  /** The guest whose disks are deleted before the backup is read. */
  replaces?: number
}

/** What the space is for. This decides whether a shortage blocks the plan, and which message is shown. */
export type SpaceUse =
  | 'disk'
  | 'template'
  | 'growth'
  | 'copy'
  | 'linked-copy'
  | 'file'
  | 'backup'
  | 'memory'
  /** The snapshot grows with what the guest overwrites. */
  | 'snapshot'
  | 'unattended-snapshot'
  /** The storage reserves all the space when the snapshot is taken. */
  | 'reserved-snapshot'
/** The effect of using space on a storage. `bytes` is null if the size is not known. */
export type TakesSpace = {
  kind: 'takes-space'
  node: string
  storage: string
  bytes: number | null
  use: SpaceUse
  /** The existing guest that gets a new disk there. */
  diskOf?: EffectGuest
  /** The type of the new guest that gets its disks there. */
  newGuest?: GuestKind
  /** The disk that grows. */
  grown?: { guest: EffectGuest; key: string }
}

/** Overwrites a physical disk. Its path may soon mean another disk, so such a plan is never scheduled. */
type ErasesDisk = { kind: 'erases-disk'; node: string }

export type InstallsPackages = { kind: 'installs-packages'; node: string }

/**
 * An effect of a step or a run on the cluster. Each kind has its safety checks in this directory, and every plan that
 * has the effect gets them.
 */
export type Effect =
  | StopsNode
  | RisksVote
  | StopsGuest
  | StartsGuest
  | TakesSnapshot
  | DeletesSnapshot
  | RollsBackSnapshot
  | DeletesDisks
  | MovesDisks
  | ReliesOnBackup
  | TakesSpace
  | InstallsPackages
  | ErasesDisk

export const takesSpace = (
  { node, storage }: { node: string; storage: string },
  use: SpaceUse,
  bytes: number | null,
): TakesSpace => ({ kind: 'takes-space', node, storage, use, bytes })

export function toPlannedEffect(effect: Effect): PlannedEffect {
  const { kind } = effect
  if ('guest' in effect) return { kind, id: effect.guest && String(effect.guest.vmid) }
  if ('volid' in effect) return { kind, id: effect.volid }
  return { kind, id: 'storage' in effect ? `${effect.node}/${effect.storage}` : effect.node }
}
