import type { TranslatableMessage } from '@steward/contracts'
import type { SpaceUsage } from '../pve-reader.ts'
import { say } from '../say.ts'
import { isGuestDisk, type Inventory } from './inventory.ts'
import { formatSpace, percent, sum } from './limits.ts'
import { listNames } from './proposal.ts'
import { hasDiscard, takesTrim } from './proposals/guests.ts'
import { usedShareOf } from './thin-pool.ts'

/** What the bar and the proposals of a storage cannot show. */
export function notesOf(inventory: Inventory, usage: SpaceUsage): TranslatableMessage[] {
  const { kind, pool, volumes, residents, guests } = inventory
  const disks = volumes.filter(isGuestDisk)
  const promised = sum(disks.map(({ bytes }) => bytes))
  const untrimmed = residents.filter(
    (guest) => guest.kind === 'qemu' && guest.state !== 'template' && !guest.disks.every(hasDiscard),
  )
  const unread = guests.filter(({ values }) => values === null)
  return [
    pool &&
      say('space.note-pool', {
        pool: pool.name,
        data: percent(usedShareOf(pool.data)),
        metadata: percent(usedShareOf(pool.metadata)),
        free: pool.groupFree === null ? '?' : formatSpace(pool.groupFree),
      }),
    promised > usage.total && say('space.note-overcommitted', { size: formatSpace(promised) }),
    disks.length > 0 &&
      (kind === 'zfspool'
        ? inventory.datasets.size === 0
        : kind === 'lvmthin' && disks.every(({ used }) => used === null)) &&
      say('space.note-unmeasured'),
    sum(volumes.map(({ used }) => used)) > usage.used * 1.05 && say('space.note-shared'),
    (kind === 'zfspool' || inventory.zfsPool !== undefined) && say('space.note-zfs'),
    kind === 'btrfs' && residents.some(({ values }) => values?.['parent'] !== undefined) && say('space.note-btrfs'),
    kind === 'pbs' && say('space.note-pbs'),
    inventory.isPruningRefused && say('prune.refused', { storage: inventory.storage }),
    takesTrim(inventory) &&
      untrimmed.length > 0 &&
      say('space.note-discard', { names: listNames(untrimmed.map(({ name }) => name)) }),
    unread.length > 0 && say('space.note-unread', { names: listNames(unread.map(({ name }) => name)) }),
  ].flatMap((note) => note || [])
}
