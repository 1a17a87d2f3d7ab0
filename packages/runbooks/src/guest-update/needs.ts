import type { RunLock } from '@steward/contracts'
import type { PermissionRule } from '../define-runbook.ts'
import { requireGuest } from '../shared/guest/read-guest.ts'
import { execPermissions } from './access.ts'
import type { SharedReadings, UpdateInput } from './readings.ts'

export const updateLocks = (by: UpdateInput['by'], readings: SharedReadings, isCritical = false): RunLock[] => [
  // A reboot of the node would interrupt the installation, and make the guest look broken.
  { kind: 'node', id: requireGuest(readings).node, shared: true },
  // A guest that others depend on is updated alone, also if several batches run.
  ...(by === 'user'
    ? []
    : [
        { kind: 'bulk' as const, id: 'guest-updates', ...(!isCritical && !readings.self && { shared: true as const }) },
      ]),
]

export const updatePermissions: readonly PermissionRule<{ vmid: number }, SharedReadings>[] = [
  { privilege: 'VM.PowerMgmt', on: ({ vmid }) => `/vms/${vmid}` },
  ({ vmid }, { guest, save }) => [
    ...execPermissions(guest),
    { path: `/vms/${vmid}`, privilege: save.kind === 'snapshot' ? 'VM.Snapshot' : 'VM.Backup' },
  ],
]
