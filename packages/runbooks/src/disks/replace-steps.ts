import type { TranslatableMessage } from '@steward/contracts'
import {
  findDevice,
  hasFullCopy,
  membersOfPool,
  type PhysicalDisk,
  type Pool,
  type PoolMember,
} from '@steward/verdicts/disks'
import type { ManualAct } from '../acts.ts'
import { onNodes } from '../channel/manual-step.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { shellLine } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'
import { bootLoaderStep } from './boot-loader.ts'
import { describeDisk, shortName } from './describe.ts'
import { guestUseOf, hasContent, nodeUseOf, readDiskUses } from './obstacles.ts'
import { hasDamagedData, isScanning, scanOf } from './pool-state.ts'
import { readDisk, readPool } from '../shared/node/disk-layout.ts'
import { whyPoolRefuses, type BootPartitions, type ReplaceInput, type ReplaceReadings } from './replace-readings.ts'
import { requireDisk } from './target.ts'

type Replacement = ReplaceInput & { disk: PhysicalDisk; link: string; member: NonNullable<ReplaceReadings['member']> }

const resilverLimitSec = 7 * 86_400

/** Also asked while a command runs, so the partitions that this run creates are no obstacle. */
async function whyNotReplaceable(pve: PveReader, replacement: Replacement): Promise<TranslatableMessage | null> {
  const { node, pool, old, serial, member } = replacement
  const uses = await readDiskUses(pve, node)
  const disk = uses.layout.disks.find((candidate) => candidate.serial === serial)
  const found = uses.layout.pools.find(({ name }) => name === pool)
  if (!disk) return say('disks.missing', { serial })
  if (hasContent(disk, /^(?!ZFS|zfs_member$|EFI$|vfat$|BIOS boot$)./))
    return say('disks.changed', { disk: shortName(disk), serial })
  if (found && !membersOfPool(found).some(({ name }) => name === member.name))
    return say('zfs-replace.no-member', { old, pool })
  return whyPoolRefuses(replacement, found) ?? nodeUseOf(uses.layout, disk) ?? guestUseOf(uses, disk)
}

const overwrite = ({ node, disk }: Replacement, says: TranslatableMessage, lines: readonly string[]): ManualAct => ({
  kind: 'person',
  touches: [touched.node(node, 'storage')],
  effects: [{ kind: 'erases-disk', node }],
  says,
  risk: say('zfs-replace.risk', { disk: describeDisk(disk) }),
  isRisky: true,
  commands: [onNodes([node], lines)],
})

/**
 * The partitions are created by size and type. A copied table would be wrong for another sector size, and its command
 * would name the healthy disk too. sgdisk refuses to overlap an existing partition, and needs -g for an empty MBR table.
 */
function partitionStep(replacement: Replacement, { efiMib, hasBiosPartition }: BootPartitions): Step {
  const { node, serial, link } = replacement
  const bios = hasBiosPartition ? ['-a1', '-n1:24K:+1000K', '-t1:EF02'] : []
  const command = shellLine(['sgdisk', '-g', `-n2:1M:+${efiMib}M`, '-t2:EF00', '-n3:0:0', '-t3:BF01', ...bios, link])
  return {
    id: 'partition',
    title: say('zfs-replace.partition'),
    act: overwrite(replacement, say('zfs-replace.partition-says'), [command]),
    async verify(pve) {
      const found = (await readDisk(pve, node, serial))?.partitions.map(({ number, used }) => `${number} ${used}`)
      return found?.includes('2 EFI') && found.includes('3 ZFS') ? null : say('zfs-replace.no-partitions')
    },
    undo: { notPossible: say('zfs-replace.partition-undo') },
  }
}

/** Its device name is left out of the comparison, because a reboot can change it. */
const newMemberIn = (pool: Pool | null, { disk, link }: Replacement): PoolMember | undefined =>
  membersOfPool(pool ?? { vdevs: [] }).find(({ path }) => findDevice([{ ...disk, devpath: link, byId: link }], path))

/** Never with -f: zpool then refuses a disk that holds a file system or belongs to another pool. */
function replaceStep(replacement: Replacement, device: string): Step {
  const { node, pool, old, serial, member } = replacement
  const hasJoined = async (pve: PveReader) => newMemberIn(await readPool(pve, node, pool), replacement) !== undefined
  return {
    id: 'replace',
    title: say('zfs-replace.step', { pool }),
    act: overwrite(replacement, say('zfs-replace.says'), [shellLine(['zpool', 'replace', pool, member.name, device])]),
    change: [{ what: pool, from: old, to: serial }],
    isAlreadyDone: hasJoined,
    verify: async (pve) => ((await hasJoined(pve)) ? null : say('zfs-replace.not-joined', { pool })),
    undo: { notPossible: say('zfs-replace.undo') },
  }
}

/** With damaged data, a resilver can repeat without end (openzfs/zfs#10580), so its end alone proves nothing. */
function resilverStep(replacement: Replacement): Step {
  const { node, pool, old, member } = replacement
  let last: Pool | null = null
  let highestPercent = 0
  // For some seconds after the command, the pool still shows its last scrub.
  const resilver = () => (scanOf(last)?.kind === 'resilver' ? scanOf(last) : null)
  const progress = () => say('zfs-replace.progress', { percent: resilver()?.percent ?? 0 })
  function failure(): TranslatableMessage | null {
    const added = newMemberIn(last, replacement)
    if (added?.state !== 'ONLINE') return say('zfs-replace.new-failed', { pool })
    const hasRestarted = (resilver()?.percent ?? 0) < highestPercent / 2
    if ((!resilver() && added.isResilvering) || (isScanning(last, 'resilver') && !hasRestarted)) return null
    if (hasDamagedData(last) || resilver()?.errors) return say('zfs.damaged', { pool })
    return added.hasErrors ? say('zfs-replace.new-failed', { pool }) : null
  }
  return {
    id: 'resilver',
    title: say('zfs-replace.resilver'),
    act: null,
    async verify(pve) {
      last = await readPool(pve, node, pool)
      highestPercent = Math.max(highestPercent, resilver()?.percent ?? 0)
      const added = newMemberIn(last, replacement)
      if (!last || !added || !hasFullCopy(added) || !scanOf(last) || isScanning(last, 'resilver')) return progress()
      const isOldAttached = membersOfPool(last).some(
        ({ name, path }) => name === member.name || (member.isPresent && path === member.path),
      )
      return failure() ?? (isOldAttached ? say('zfs-replace.old-attached', { old }) : null)
    },
    waitSec: resilverLimitSec,
    abortReason: async () => (last ? failure() : null),
    progress: () => (isScanning(last, 'resilver') ? progress() : say('zfs-replace.old-attached', { old })),
    remark: async () => (member.isPresent && !member.hasOtherData ? say('zfs-replace.unplug', { old }) : null),
    undo: 'nothing-to-undo',
  }
}

export function replacementSteps(input: ReplaceInput, { target, link, member, boot }: ReplaceReadings): Step[] {
  if (!link || !member) throw new TypeError('steps were requested without both disks')
  const replacement = { ...input, disk: requireDisk(target), link, member }
  const disk = describeDisk(replacement.disk)
  const writes = boot?.loader
    ? [
        partitionStep(replacement, boot),
        // A new partition may begin where a former one has left its signature.
        bootLoaderStep({ node: input.node, disk, partition: `${link}-part2`, loader: boot.loader, format: 'always' }),
        replaceStep(replacement, `${link}-part3`),
      ]
    : [replaceStep(replacement, link)]
  return [
    ...writes.map((step): Step => ({ ...step, guard: (pve) => whyNotReplaceable(pve, replacement) })),
    resilverStep(replacement),
  ]
}
