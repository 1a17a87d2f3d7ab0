import type { ComparisonRow, RunCheck, TranslatableMessage } from '@steward/contracts'
import { type StoredSettings } from '@steward/pve-format'
import type { DiskLayout, PhysicalDisk } from '@steward/verdicts/disks'
import * as z from 'zod'
import { pveshAct, type PveAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { text } from '../form/fields.ts'
import type { PveReader } from '../pve-reader.ts'
import { entryStep } from '../resource/entry-step.ts'
import { say } from '../say.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { accessCheckStep, nodeListOf } from '../storage/config/node-checks.ts'
import { findStorageConfig, storageResource } from '../storage/config/resource.ts'
import { describeDisk, roundedSize, Serial, shortName, storageNamePattern } from './describe.ts'
import { moveDiskHere, storageNameChecks } from './new-storage.ts'
import { readDiskUses } from './obstacles.ts'
import { readDisks } from '../shared/node/disk-layout.ts'
import {
  asWiped,
  diskLocks,
  diskPermissions,
  isKnownToFail,
  requireDisk,
  replacedDiskChecks,
  targetChecks,
  targetOf,
  whyNotAsPlanned,
  type Target,
} from './target.ts'
import { wipeStep } from './wipe.ts'

const Input = z.object({
  node: nodeName,
  serial: Serial.describe('The serial number of the disk, from `readDisks`'),
  storage: text({ max: 40, pattern: storageNamePattern, label: 'disks.name', rule: say('disks.name-rule') }),
  type: z.enum(['lvmthin', 'zfspool', 'dir']).default('lvmthin').describe('The type of the new storage'),
  mirror: Serial.optional().describe(
    'For `zfspool`: the serial number of a second disk of the same size. Default: none',
  ),
  wipe: z.boolean().default(false).describe('Wipes disks that have partitions first, which only root@pam may do'),
})
type Input = z.infer<typeof Input>
type Readings = {
  targets: Target[]
  quorate: boolean | null
  existing: StoredSettings | null
  /** Whether the node has a pool, volume group or mount of this name. */
  isPlaceTaken: boolean
  hasFailingDisk: boolean
  /** The node's own storages, and the free bytes of those with the same purpose. */
  local: { count: number; freeBytes: number }
}

const mib = 1024 ** 2

/** Formats one disk, or two as a ZFS mirror, and adds them as a storage. */
export const diskUse = defineRunbook<Input, Readings>({
  id: 'disk-use',
  changes: ['disks', 'disk-pools', 'storage'],
  input: Input.describe('Format an unused disk, and add it as a storage'),
  async read(input, pve) {
    const { node, storage, type } = input
    const uses = await readDiskUses(pve, node)
    const local = (await pve.storage.on(node)).filter(({ shared }) => !shared)
    const alike = local.filter(({ content }) => content.includes(type === 'dir' ? 'backup' : 'images'))
    const health = await pve.disks.health(node)
    return {
      targets: serialsOf(input).map((serial) => targetOf(uses, serial)),
      quorate: await pve.cluster.quorate(),
      existing: (await findStorageConfig(pve, storage))?.settings ?? null,
      isPlaceTaken: isPlaceTaken(input, uses.layout),
      hasFailingDisk: serialsOf(input).some((serial) => isKnownToFail(health, serial)),
      local: { count: local.length, freeBytes: alike.reduce((sum, { free }) => sum + (free ?? 0), 0) },
    }
  },
  title: ({ storage, node }) => say('disk-use.title', { storage, node }),
  checks: checksOf,
  compare: comparisonOf,
  confirm: (_, readings) =>
    toWipe(readings)
      .map(({ id }) => id)
      .join(' ') || null,
  declaration: (_, readings) => (toWipe(readings).length > 0 ? say('disk-wipe.declaration') : null),
  locks: (input) => [...diskLocks(input.node, serialsOf(input)), { kind: 'storage', id: input.storage }],
  steps: (input, readings) => [
    ...toWipe(readings).map((disk) => wipeStep(input.node, disk)),
    createStep(input, readings.targets.map(requireDisk)),
    ...(input.type === 'zfspool' && !readings.existing ? [sparseStep(input.storage)] : []),
    accessCheckStep(input.storage, input.node),
  ],
  impact: (_, readings) =>
    toWipe(readings).length > 0 ? { downtime: 'none', data: 'lost', says: say('disk-wipe.impact') } : noImpact,
  next: ({ storage, type }) =>
    type === 'dir'
      ? [{ title: say('storage-add.next-job'), runbook: 'backup-job-create', input: { storage }, ask: true }]
      : [moveDiskHere(storage)],
  // PVE cleans nothing up after a failure.
  alternatives: (input) =>
    serialsOf(input).map((serial) => ({
      title: say('disk-wipe.title', { node: input.node, serial }),
      runbook: 'disk-wipe',
      input: { node: input.node, serial },
    })),
  permissions: [...diskPermissions, storageResource.privilege],
})

const serialsOf = ({ serial, mirror }: Input): string[] => [...new Set([serial, mirror ?? serial])]
const disksIn = ({ targets }: Readings): PhysicalDisk[] => targets.flatMap(({ disk }) => disk ?? [])
const toWipe = (readings: Readings): PhysicalDisk[] => disksIn(readings).filter(({ used }) => used !== null)

function placeOf({ type, storage }: Input): StoredSettings {
  if (type === 'dir') return { type, path: `/mnt/pve/${storage}` }
  return type === 'zfspool' ? { type, pool: storage } : { type, vgname: storage, thinpool: storage }
}

function isPlaceTaken({ type, storage }: Input, { pools, groups, mounts }: DiskLayout): boolean {
  if (type === 'lvmthin') return groups.some(({ name }) => name === storage)
  const mountPoint = type === 'dir' ? `/mnt/pve/${storage}` : `/${storage}`
  return (
    mounts.some(({ path }) => path === mountPoint) || (type === 'zfspool' && pools.some(({ name }) => name === storage))
  )
}

/** Words of zpool and LVM. A pool is also mounted at /NAME, and a volume group gets /dev/NAME. */
const reservedNames = {
  zfspool:
    /^(?:mirror|raidz|draid|spare)|^(?:log|rpool|bin|boot|dev|etc|home|lib|lib64|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)$/,
  lvmthin:
    /^(?:snapshot|pvmove)|_(?:[ct]data|[crt]meta|[mr]image|mlog|pmspare|vorigin)|^(?:sd[a-z]\d*|nvme\d[\dnp]*|disk|block|mapper|net|zfs)$/,
  dir: null,
}

/** An estimate. A thin pool keeps two copies of its metadata (pve-storage: src/PVE/API2/Disks/LVMThin.pm). */
function usableBytes(type: Input['type'], size: number): number {
  if (type !== 'lvmthin') return size * (type === 'dir' ? 0.93 : 0.965)
  return size - 132 * mib - 2 * Math.min(16_384 * mib, Math.max(1024 * mib, size / 100))
}

function checksOf(input: Input, readings: Readings): RunCheck[] {
  const { node, storage, type, serial, mirror, wipe } = input
  const sizes = disksIn(readings).map(({ sizeBytes }) => sizeBytes)
  const nameChecks = storageNameChecks(input, readings.existing, placeOf(input))
  return listChecks(
    readings.quorate !== true && quorateCheck(readings),
    readings.targets.flatMap((target) => targetChecks(target, { mayWipe: wipe })),
    readings.targets.flatMap(replacedDiskChecks),
    nameChecks,
    readings.isPlaceTaken &&
      nameChecks[0]?.level !== 'block' &&
      block('place', say('disk-use.place-taken', { storage, node })),
    reservedNames[type]?.test(storage) && block('reserved', say('disk-use.reserved', { storage })),
    mirror !== undefined && (type !== 'zfspool' || mirror === serial) && block('mirror', say('disk-use.no-mirror')),
    // PVE calls zpool without -f, which then refuses a larger difference.
    Math.max(...sizes) - Math.min(...sizes) > 16 * mib && block('sizes', say('disk-use.sizes')),
    sizes.some((size) => usableBytes(type, size) < 128 * mib) && block('size', say('disk-use.too-small')),
    readings.hasFailingDisk && warn('health', say('disks.failing')),
    ok('serial', say('disk-use.serial-checked')),
  )
}

const value = (shown: string | number): TranslatableMessage[] => [say('disks.value', { value: shown })]

function comparisonOf({ type, mirror }: Input, readings: Readings): ComparisonRow[] {
  const [disk] = disksIn(readings)
  if (!disk) return []
  const { count, freeBytes } = readings.local
  const purpose = type === 'dir' ? 'backups' : 'guests'
  return [
    { label: say('disk-use.local'), before: value(count), after: value(count + 1) },
    {
      label: say(`disk-use.free-${purpose}`),
      before: value(roundedSize(freeBytes)),
      after: value(roundedSize(freeBytes + Math.max(0, usableBytes(type, disk.sizeBytes)))),
    },
    {
      label: say('disk-use.if-fails', { disk: shortName(disk) }),
      before: disk.used === null ? [say('disk-use.lose-nothing')] : [],
      after: [say(`disk-use.lose-${mirror ? 'nothing' : purpose}`)],
    },
  ]
}

function createAct({ node, type, storage: name }: Input, disks: readonly PhysicalDisk[]): PveAct {
  const device = disks.map(({ devpath }) => devpath).join()
  const task = (taskType: string) => ({ path: { node }, task: { types: [taskType], id: name } })
  const parameters = { name, device, add_storage: '1' } as const
  if (type === 'lvmthin') return pveshAct('POST /nodes/{node}/disks/lvmthin', { ...task('lvmthincreate'), parameters })
  if (type === 'dir') return pveshAct('POST /nodes/{node}/disks/directory', { ...task('dircreate'), parameters })
  return pveshAct('POST /nodes/{node}/disks/zfs', {
    ...task('zfscreate'),
    parameters: { name, devices: device, raidlevel: disks.length > 1 ? 'mirror' : 'single', add_storage: '1' },
  })
}

function createStep(input: Input, disks: readonly PhysicalDisk[]): Step {
  const { node, storage } = input
  const countFormatted = async (pve: PveReader) =>
    (await readDisks(pve, node)).filter(({ id, used }) => used !== null && serialsOf(input).includes(id)).length
  return {
    id: 'create',
    title: say('disk-use.step', { disks: disks.map(describeDisk).join(', '), storage }),
    act: createAct(input, disks),
    guard: (pve) => whyNotAsPlanned(pve, node, disks.map(asWiped)),
    async verify(pve) {
      const isAdded = nodeListOf((await findStorageConfig(pve, storage))?.settings ?? {}).includes(node)
      return isAdded && (await countFormatted(pve)) === disks.length ? null : say('disk-use.not-created', { storage })
    },
    waitSec: 60,
    isUnchanged: async (pve) => (await countFormatted(pve)) === 0,
    // PVE's call to remove a pool destroys it without looking for guests.
    undo: { notPossible: say('disk-use.undo') },
  }
}

/** PVE leaves this off, so that each VM disk would reserve its full size. */
const sparseStep = (id: string): Step =>
  entryStep(
    storageResource,
    { id, from: {}, to: { sparse: '1' } },
    { id: 'sparse', title: say('disk-use.sparse'), undo: 'nothing-to-undo' },
  )
