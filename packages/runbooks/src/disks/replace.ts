import type { RunCheck } from '@steward/contracts'
import { receiptPermission } from '../channel/receipt.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { say } from '../say.ts'
import { roundedSize } from './describe.ts'
import { readReplacement, ReplaceInput, type ReplaceReadings } from './replace-readings.ts'
import { replacementSteps } from './replace-steps.ts'
import { diskLocks, diskPermissions, replacedDiskChecks, targetChecks } from './target.ts'

/** Replaces a disk of a ZFS pool. PVE has no call for it, and only the user sends commands that overwrite a disk. */
export const zfsDiskReplace = defineRunbook<ReplaceInput, ReplaceReadings>({
  id: 'zfs-disk-replace',
  changes: ['disks', 'disk-pools'],
  input: ReplaceInput.describe('Replace a disk of a ZFS pool'),
  read: readReplacement,
  title: (input) => say('zfs-replace.title', input),
  checks: checksOf,
  locks: ({ node, pool, serial }) => diskLocks(node, [pool, serial]),
  steps: replacementSteps,
  impact: () => ({ ...noImpact, irreversible: true, says: say('zfs-replace.impact') }),
  permissions: [...diskPermissions, ({ node }, { boot }) => (boot ? [receiptPermission(node)] : [])],
})

function sizeCheck(sizeBytes: number, neededBytes: number | null): RunCheck {
  if (neededBytes === null) return warn('size', say('zfs-replace.size-unknown'))
  return sizeBytes < neededBytes
    ? block('size', say('zfs-replace.too-small', { missing: roundedSize(neededBytes - sizeBytes) }))
    : ok('size', say('zfs-replace.fits'))
}

function checksOf(input: ReplaceInput, readings: ReplaceReadings): RunCheck[] {
  const { obstacle, target, link, member, boot } = readings
  if (obstacle) return [block('pool', obstacle, 'node-disks')]
  if (!member) return [block('old', say('zfs-replace.no-member', input))]
  return listChecks(
    targetChecks(target, { mayWipe: false }),
    target.disk && sizeCheck(target.disk.sizeBytes, readings.neededBytes),
    target.disk && !link && block('link', say('zfs-replace.no-link')),
    boot &&
      (boot.loader
        ? ok('boot', say('zfs-replace.boots', { loader: boot.loader }))
        : block('boot', say('boot-disk.no-loader', input))),
    member.hasOtherData && warn('other', say('zfs-replace.other-data', input)),
    readings.failingOthers &&
      warn('others', say('zfs-replace.other-failing', { ...input, disks: readings.failingOthers })),
    replacedDiskChecks(target),
    readings.isScrubbing && warn('scrub', say('zfs-replace.cancels-scrub')),
    readings.isDamaged && warn('data', say('zfs.damaged', input)),
    readings.isNewDiskFailing && warn('health', say('disks.failing')),
  )
}
