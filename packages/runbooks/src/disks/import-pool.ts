import { isForeignPoolError } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, inform, listChecks, noImpact, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { accessCheckStep } from '../storage/config/node-checks.ts'
import { describeDisk } from './describe.ts'
import {
  candidateDisks,
  devicesOfDisks,
  forcedImportChecks,
  forcedImportDeclaration,
  importStep,
  readSharing,
  type DiskSharing,
} from './import-step.ts'
import { readDiskUses } from './obstacles.ts'
import { PoolInput } from './pool-state.ts'
import { diskLocks, diskPermissions } from './target.ts'

const Input = PoolInput.extend({
  force: z.boolean().optional().describe('Another system used the pool last. Set for you if PVE says so.'),
}).describe('Import a ZFS pool that is missing on a node')
type Input = z.infer<typeof Input>

type Readings = {
  isPresent: boolean
  disks: string[]
  devices: string[]
  /** null if the import is not forced. */
  sharing: DiskSharing | null
  storages: string[]
  /** What PVE has written to the pool's directories meanwhile, and so to the root disk. */
  stranded: { storage: string; count: number }[]
}

async function read({ node, pool, force = false }: Input, pve: PveReader): Promise<Readings> {
  const uses = await readDiskUses(pve, node)
  const isPresent = uses.layout.pools.some(({ name }) => name === pool)
  const disks = candidateDisks(uses, pool)
  const rows = (await pve.storage.on(node)).filter(
    (row) =>
      row.zfsPool === pool || uses.layout.storages.some((other) => other.id === row.storage && other.pool === pool),
  )
  const { storage: ofPool } = rows.find(({ kind }) => kind === 'zfspool') ?? {}
  const error = isPresent || ofPool === undefined ? null : await pve.storage.whyInactive({ node, storage: ofPool })
  const stranded: Readings['stranded'] = []
  for (const { storage } of isPresent ? [] : rows.filter(({ kind }) => kind === 'dir')) {
    const count = (await pve.space.volumes({ node, storage }).catch(nullIfUnreadable))?.length
    if (count) stranded.push({ storage, count })
  }
  const isForced = force || isForeignPoolError(error)
  return {
    isPresent,
    disks: disks.map(describeDisk),
    devices: devicesOfDisks(uses, disks),
    sharing: isForced ? await readSharing(pve, node, uses, disks) : null,
    storages: rows.map(({ storage }) => storage).toSorted(),
    stranded,
  }
}

/** The rules and plans judge by the last poll, which must have caught up when the result is shown. */
const usableStep = (node: string, storages: readonly string[]): Step => ({
  id: 'usable',
  title: say('space.statistics'),
  act: null,
  optional: true,
  waitSec: 60,
  async verify(pve) {
    const rows = await pve.storage.on(node)
    return rows.every(({ storage, active }) => active || !storages.includes(storage))
      ? null
      : say('space.statistics-late')
  },
  undo: 'nothing-to-undo',
})

/** PVE has no call for it, and only the user sends a command that can destroy a pool. */
export const zfsPoolImport = defineRunbook<Input, Readings>({
  id: 'zfs-pool-import',
  changes: ['disks', 'disk-pools', 'storage'],
  input: Input,
  read,
  title: ({ node, pool }) => say('zfs-import.title', { node, pool }),
  checks({ node, pool }, { isPresent, disks, devices, sharing, storages, stranded }) {
    if (isPresent) return [block('pool', say('zfs-import.present', { node, pool }))]
    // The root pool of another installation would be mounted over this one's.
    if (pool.startsWith('rpool')) return [block('pool', say('zfs-import.root', { pool }))]
    if (devices.length === 0) return [block('disks', say('zfs-import.no-disks', { node, pool }))]
    return listChecks(
      inform('disks', say('zfs-import.disks', { pool, disks: disks.join(', ') })),
      storages.length > 0 && inform('storages', say('zfs-import.storages', { storages: storages.join(', ') })),
      sharing && forcedImportChecks(sharing),
      stranded.map((files) => warn(`hidden-${files.storage}`, say('zfs-import.hides', files))),
    )
  },
  confirm: ({ pool }, { sharing }) => (sharing ? pool : null),
  declaration: ({ pool }, { sharing }) => sharing && forcedImportDeclaration(pool),
  locks: ({ node, pool }) => diskLocks(node, [pool]),
  steps: (input, { devices, sharing, storages }) => [
    importStep(input, devices, sharing !== null),
    ...storages.map((storage) => ({ ...accessCheckStep(storage, input.node), id: `check-${storage}` })),
    ...(storages.length > 0 ? [usableStep(input.node, storages)] : []),
  ],
  impact: () => noImpact,
  alternatives: ({ node, pool }, { sharing }) =>
    sharing
      ? []
      : [{ title: say('zfs-import.by-force'), runbook: 'zfs-pool-import', input: { node, pool, force: true } }],
  permissions: diskPermissions,
})
