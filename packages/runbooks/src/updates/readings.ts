import { reachOf } from '@steward/verdicts'
import * as z from 'zod'
import { choice, node as nodeField } from '../form/fields.ts'
import { MigrationTargets } from '../node/moves.ts'
import type { GuestNow, LiveTask, MigrationNow, UpdateNow } from '../pve-reader.ts'
import type { CephBeforeReboot } from '../node/ceph.ts'

/** A running guest of the node to update. `target` is null if it is shut down for the reboot instead of migrated. */
export type UpdateGuest = { guest: GuestNow; target: string | null; allowed: MigrationNow | null }

export type UpdateReadings = {
  online: boolean
  quorate: boolean | null
  updates: readonly UpdateNow[]
  /** A newer kernel is already installed. */
  reboot: boolean | null
  /** Steward has SSH access to the node. */
  ssh: boolean
  passengers: readonly UpdateGuest[]
  /** Guests that HA moves away and back. */
  managed: readonly GuestNow[]
  /** VMIDs of HA guests that cannot move, and are off during maintenance mode. null: not read. */
  pinned: readonly number[] | null
  /** The guest that Steward runs in stays until the node itself reboots, and starts with it. */
  own: GuestNow | null
  storages: readonly string[]
  tasks: readonly LiveTask[]
  uptime: number | null
  ceph: CephBeforeReboot | null
}

/** The choice for guests that run on a node during its update. */
export const guestHandlingField = () =>
  choice(
    [
      { value: 'migrate', label: 'update.migrate', help: 'update.migrate-why' },
      { value: 'shutdown', label: 'update.shutdown', help: 'update.shutdown-why' },
    ],
    { label: 'update.guests' },
  ).default('migrate')

export const UpdateForm = z.object({
  node: nodeField({ fits: (row) => !row.ghost && reachOf(row).isMember }),
  runningGuests: guestHandlingField(),
  targets: MigrationTargets.optional(),
})
export type UpdateInput = z.infer<typeof UpdateForm>
