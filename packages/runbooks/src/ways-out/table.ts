import { anyField, field, form, instead, page, type Offers } from './builders.ts'
import { backUp, bringBackAnyway, checkForUpdates, endLock, leaveHaRule, otherNode } from './offers.ts'
import { access } from './tables/access.ts'
import { attachments } from './tables/attachments.ts'
import { backups } from './tables/backups.ts'
import { cluster } from './tables/cluster.ts'
import { guests } from './tables/guests.ts'
import { newGuests } from './tables/new-guests.ts'
import { storage } from './tables/storage.ts'

const byMessage = { ...access, ...attachments, ...backups, ...cluster, ...guests, ...newGuests, ...storage }

/** For checks whose message comes from a reading, so that the compiler does not know it. */
const byGroup = {
  input: [anyField],
  'guest-device': [otherNode, field('path', 'bridge', 'device'), page('guest-hardware')],
  'guest-agent': [page('guest-hardware')],
  'guest-updates': [page('guest-updates')],
  applications: [checkForUpdates, page('guest-updates')],
  'other-guests': [page('guests')],
  'node-disks': [page('node-disks')],
  'no-snapshot': [backUp, page('guest-hardware')],
  'newer-snapshots': [bringBackAnyway],
  'retire-storage': [
    form('way.retire-storage', 'storage-retire', ({ input }) => ({ storage: String(input['storage']) })),
  ],
  'guest-backups': [page('guest-backups')],
  firewall: [instead('way.add-rule'), page('firewall')],
  'left-over-lock': [endLock],
  'ha-rule': [leaveHaRule],
  'disable-user': [instead('way.disable-user')],
  'network-changed': [instead('way.put-back')],
} satisfies Record<string, Offers>

export const waysOut = { ...byMessage, ...byGroup }

/** The messages that may block a plan. */
export type BlockKey = keyof typeof byMessage
export type BlockGroup = keyof typeof byGroup
