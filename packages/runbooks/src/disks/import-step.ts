import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { contentsOf, remoteDisksOf, type PhysicalDisk } from '@steward/verdicts/disks'
import { onNodes } from '../channel/manual-step.ts'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { readDisks, readPool } from '../shared/node/disk-layout.ts'
import { shellLine } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'
import { importableDisks } from './addable.ts'
import { shortName } from './describe.ts'
import type { DiskUses } from './obstacles.ts'
import type { PoolInput } from './pool-state.ts'
import { stableLinkOf } from './stable-link.ts'

/** Where ZFS may look for a pool. A disk that Steward has seen in another pool, or has replaced, is left out. */
export const candidateDisks = (uses: DiskUses, pool: string): PhysicalDisk[] =>
  importableDisks(uses).filter(({ id }) => {
    const history = uses.histories.get(id)
    return history?.pool === undefined ? !history?.replaced : history.pool === pool
  })

export const devicesOfDisks = ({ layout }: DiskUses, disks: readonly PhysicalDisk[]): string[] =>
  disks.flatMap((disk) => {
    const link = stableLinkOf(layout, disk)
    const parts = contentsOf(disk).filter(({ used }) => used === 'ZFS' || used === 'zfs_member')
    return link === null ? [] : parts.map(({ partition }) => (partition === null ? link : `${link}-part${partition}`))
  })

/** `shared`: a disk that another system can reach. `unchecked`: an online node whose disks could not be listed. */
export type DiskSharing = { shared: string | null; unchecked: string | null }

/** A disk is shared if it comes over a network, or if another node has it at the same time. */
export async function readSharing(
  pve: PveReader,
  node: string,
  { layout, histories }: Pick<DiskUses, 'layout' | 'histories'>,
  disks: readonly PhysicalDisk[],
): Promise<DiskSharing> {
  const serials = new Set(remoteDisksOf(layout.links))
  let unchecked: string | null = null
  for (const { name, isMember } of (await pve.cluster.nodes()).filter((other) => other.name !== node)) {
    const listed = isMember ? await readDisks(pve, name).catch(nullIfUnreadable) : []
    if (!listed) unchecked ??= name
    for (const { serial } of listed ?? []) if (serial !== null) serials.add(serial)
    // A disk that was moved here from a dead node was never seen in both.
    if (!isMember)
      for (const [serial, { lastSeenAt }] of (await pve.disks.health(name)).histories)
        if (lastSeenAt > (histories.get(serial)?.firstSeenAt ?? Infinity)) serials.add(serial)
  }
  const shared = disks.find(({ id }) => serials.has(id))
  return { shared: shared ? shortName(shared) : null, unchecked }
}

/** Two systems that import a pool at once destroy it, and only the owner can know that the other one is off. */
export const forcedImportChecks = ({ shared, unchecked }: DiskSharing): RunCheck[] =>
  listChecks(
    shared !== null && block('shared', say('zfs-import.shared', { disk: shared })),
    shared === null && unchecked !== null && block('shared', say('zfs-import.unchecked', { node: unchecked })),
    warn('import', say('add-existing.import-risk')),
  )

export const forcedImportDeclaration = (pool: string): TranslatableMessage => say('zfs-import.declaration', { pool })

export const importStep = ({ node, pool }: PoolInput, devices: readonly string[], isForced: boolean): Step => ({
  id: 'import',
  title: say('add-existing.import', { source: pool }),
  act: {
    kind: 'person',
    touches: [touched.node(node, 'storage')],
    noEffects: 'the data in the pool stays',
    says: say(isForced ? 'add-existing.import-says' : 'zfs-import.says'),
    ...(isForced && { risk: say('add-existing.import-risk') }),
    commands: [
      onNodes(
        [node],
        [
          shellLine([
            'zpool',
            'import',
            ...(isForced ? ['-f'] : []),
            ...devices.flatMap((device) => ['-d', device]),
            pool,
          ]),
        ],
      ),
    ],
  },
  isAlreadyDone: async (pve) => (await readPool(pve, node, pool)) !== null,
  verify: async (pve) => ((await readPool(pve, node, pool)) ? null : say('zfs.missing', { node, pool })),
  undo: { notPossible: say('add-existing.import-undo', { source: pool }) },
})
