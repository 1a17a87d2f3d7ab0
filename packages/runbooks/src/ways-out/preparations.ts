import { type RunbookId, traitsOf } from '@steward/contracts'

export const preparations = [
  'shutdown',
  'unlock',
  'delete-snapshots',
  'delete-all-snapshots',
  'disarm-ha',
  'leave-ha-rule',
] as const
export type Preparation = (typeof preparations)[number]

/** The runbooks that each preparation can come before. None is a batch, or has a secret in its input. */
const prepared = {
  shutdown: ['guest-disk-move', 'guest-cloudinit-move', 'guest-delete'],
  unlock: [
    'guest-delete',
    'guest-power',
    'guest-snapshot',
    'guest-snapshot-delete',
    'guest-rollback',
    'guest-backup',
    'guest-migrate',
    'guest-disk-move',
  ],
  'delete-snapshots': ['guest-rollback'],
  /** Also those of other tools. */
  'delete-all-snapshots': ['guest-rollback'],
  'disarm-ha': ['node-power', 'node-address', 'corosync-edit'],
  'leave-ha-rule': ['guest-migrate'],
} as const satisfies Record<Preparation, readonly RunbookId[]>

export type PreparedId = (typeof prepared)[Preparation][number]
export const preparedIds: PreparedId[] = [...new Set(Object.values(prepared).flat())]

export const canPrepare = (first: Preparation, runbook: string): boolean => prepared[first].some((id) => id === runbook)

/** After an interrupted rollback, the guest's disks may be from different moments. */
export const mayFollowUnlock = (runbook: string, lock: unknown): boolean =>
  lock !== 'rollback' || traitsOf(runbook).guestData !== undefined
