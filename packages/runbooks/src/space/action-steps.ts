import { pruneSteps } from '../backup-file/prune.ts'
import { jobResource } from '../backup-job/resource.ts'
import { relocationSteps } from '../hardware/relocate.ts'
import { entryStep } from '../resource/entry-step.ts'
import { say } from '../say.ts'
import { destroySnapshotsStep } from '../shared/zfs/destroy-snapshots.ts'
import type { Step } from '../step.ts'
import { fileStep, removedGuestStep, snapshotStep, unusedDiskStep } from './deletion-steps.ts'
import {
  coveredFilesStep,
  growPoolStep,
  journalStep,
  kernelsStep,
  packageCacheStep,
  trimStep,
  unreserveStep,
} from './node-steps.ts'
import type { SpaceAction } from './proposal.ts'

/**
 * What works without any free space comes first. Trimming comes last, because it frees no block that a snapshot still
 * holds.
 */
const order: readonly SpaceAction['kind'][] = [
  'grow-pool',
  'move-disks',
  'delete-file',
  'delete-backup',
  'prune',
  'clean-packages',
  'vacuum-journal',
  'delete-covered',
  'unreserve',
  'delete-unused',
  'delete-snapshot',
  'delete-zfs-snapshots',
  'set-retention',
  'remove-kernels',
  'trim',
]

/** The steps are numbered by kind: `file-1`, `file-2`, `trim-1`. Those of a move refer to each other by their own IDs. */
export const stepsOfActions = (node: string, actions: readonly SpaceAction[]): Step[] =>
  order.flatMap((kind) =>
    actions
      .flatMap((action) => (action.kind === kind ? stepsOfAction(node, action) : []))
      .map((step, index) => (kind === 'move-disks' ? step : { ...step, id: `${step.id}-${index + 1}` })),
  )

function stepsOfAction(node: string, action: SpaceAction): Step | Step[] {
  switch (action.kind) {
    case 'grow-pool':
      return growPoolStep(node, action)
    case 'delete-file':
      return fileStep(node, action)
    case 'delete-backup':
      return removedGuestStep(node, action)
    case 'prune':
      return pruneSteps({ node, storage: action.storage }, action.pruned).map((step) => ({ ...step, id: 'prune' }))
    case 'set-retention':
      // An Undo button would suggest that the backups come back.
      return {
        ...entryStep(
          jobResource,
          { id: action.job, from: action.options, to: { ...action.options, 'prune-backups': action.rules } },
          { id: 'update', title: say('job.update-step') },
        ),
        undo: { notPossible: say('space.job-stays') },
      }
    case 'delete-unused':
      return unusedDiskStep(action)
    case 'delete-snapshot':
      return snapshotStep(action)
    case 'delete-zfs-snapshots':
      return destroySnapshotsStep(node, action)
    case 'move-disks':
      return relocationSteps(action)
    case 'trim':
      return trimStep(action)
    case 'unreserve':
      return unreserveStep(node, action)
    case 'clean-packages':
      return packageCacheStep(node)
    case 'vacuum-journal':
      return journalStep(node)
    case 'remove-kernels':
      return kernelsStep(node, action)
    case 'delete-covered':
      return coveredFilesStep(node, action)
  }
}
