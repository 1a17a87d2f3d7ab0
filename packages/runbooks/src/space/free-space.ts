import { forecastUsage, type RunCheck, type RunLock } from '@steward/contracts'
import * as z from 'zod'
import { jobResource, readEnabledJobs } from '../backup-job/resource.ts'
import { block, defineRunbook, listChecks, noImpact, inform, ok, warn } from '../define-runbook.ts'
import { node as nodeField, storage as storageField } from '../form/fields.ts'
import { powerStep } from '../guest/power/step.ts'
import { needsRestart } from '../hardware/relocate.ts'
import { subjectOfEntry } from '../resource/define-resource.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import type { GuestNow, PveReader, SpaceUsage } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { permissionsOfAction } from './action-permissions.ts'
import { stepsOfActions } from './action-steps.ts'
import type { NextBackup } from './backup-room.ts'
import { formatSpace, fullShare, percent, safeShare, shareOf } from './limits.ts'
import type { Proposal, SpaceAction } from './proposal.ts'
import { surveySpace, type Survey } from './survey.ts'
import { usedShareOf } from './thin-pool.ts'
import { metadataStep, statisticsStep, usageStep, type UsageGoal } from './usage-steps.ts'

const Input = z.object({
  node: nodeField(),
  /** Left out for the node's root disk. */
  storage: storageField().optional(),
  /** IDs from the route `readSpace`. */
  proposals: z
    .array(z.string().regex(/^[a-z\d-]{1,40}$/))
    .min(1)
    .max(100),
})
type Input = z.infer<typeof Input>

type Readings = {
  usage: SpaceUsage | null
  quorate: boolean | null
  chosen: readonly Proposal[]
  /** VMs that a failed write has paused, and that the user may resume. */
  paused: readonly GuestNow[]
  /** Containers whose writes may have failed. They are not paused, so their file systems can be damaged. */
  exposed: readonly Pick<GuestNow, 'vmid' | 'name'>[]
  /** A Backup Server frees space only in its garbage collection. */
  isDeferred: boolean
  /** `usage` is that of a root disk's whole ZFS pool. */
  isPool: boolean
  /** The `vg/lv` of a thin pool whose metadata is full. */
  fullMetadataOf: string | null
  /** A backup that has no room now, and the jobs that write here in that case. */
  blockedBackup: NextBackup | null
  blockedJobs: readonly { id: string; job: string }[]
}

const actionsOf = ({ chosen }: Readings): SpaceAction[] => chosen.flatMap(({ actions }) => actions)
const lossless = new Set<SpaceAction['kind']>([
  'grow-pool',
  'move-disks',
  'trim',
  'unreserve',
  'clean-packages',
  'remove-kernels',
])
const losesData = (readings: Readings): boolean => actionsOf(readings).some(({ kind }) => !lossless.has(kind))

/** Carries out the ticked proposals of a storage or a root disk, and resumes the VMs that it had paused. */
export const freeSpace = defineRunbook<Input, Readings>({
  id: 'free-space',
  changes: ['disk-pools', 'backups', 'job'],
  input: Input,
  subject: ({ node, storage }) =>
    storage === undefined ? { kind: 'node', id: node } : { kind: 'storage', id: storage },
  read,
  stored: upgradeWithDefaults(4, { isPool: false, fullMetadataOf: null, blockedBackup: null, blockedJobs: [] }),
  title({ node, storage }, readings) {
    const { usage, chosen } = readings
    const ending = usage && goalOf(usage, chosen).endsSafe ? '-safe' : ''
    const limit = percent(safeShare)
    // The title is also the button, which must not hide a deletion behind its goal.
    if (storage !== undefined && ending !== '' && losesData(readings)) {
      const file = chosen.length === 1 ? chosen[0]?.title.params?.['file'] : undefined
      return typeof file === 'string'
        ? say('space.title-delete-file', { storage, limit, file })
        : say('space.title-delete', { storage, limit })
    }
    return storage === undefined
      ? say(`space.title-root${ending}`, { node, limit })
      : say(`space.title${ending}`, { storage, limit })
  },
  checks: checksOf,
  confirm: ({ node, storage }, readings) => (losesData(readings) ? (storage ?? node) : null),
  locks: (_, readings) => locksOf(readings),
  steps({ node, storage }, readings) {
    const { usage, chosen, paused, isDeferred, isPool, fullMetadataOf } = readings
    const steps = stepsOfActions(node, actionsOf(readings))
    if (!usage || isDeferred) return steps
    const place = { node, storage, poolSize: isPool ? usage.total : null }
    return [
      ...steps,
      ...(fullMetadataOf === null ? [] : [metadataStep(node, fullMetadataOf)]),
      usageStep(place, goalOf(usage, chosen)),
      ...paused.map((guest) => {
        const id = `resume-${guest.vmid}`
        // The user may have stopped it meanwhile.
        const isNeeded = async (pve: PveReader) => (await pve.guest.find(guest.vmid))?.qmp === 'io-error'
        return {
          ...powerStep('resume', guest),
          id,
          branch: id,
          isNeeded,
          remark: async () => say('space.resumed', { name: guest.name }),
        }
      }),
      statisticsStep(place, usage),
    ]
  },
  impact: (_, readings) => ({
    ...noImpact,
    ...(losesData(readings) && { data: 'lost', says: say('space.costs') }),
    ...(actionsOf(readings).some((action) => action.kind === 'move-disks' && needsRestart(action)) && {
      downtime: 'restart',
    }),
  }),
  next: (_, { exposed, blockedJobs }) => [
    ...exposed.map(
      ({ vmid, name }) => ({ title: say('fsck.title', { name }), runbook: 'container-fsck', input: { vmid } }) as const,
    ),
    ...blockedJobs.map(
      ({ id, job }) => ({ title: say('job.run-title', { job }), runbook: 'backup-job-run', input: { id } }) as const,
    ),
  ],
  // LVM refuses to enlarge metadata that it has marked as damaged.
  alternatives: ({ node }, readings) =>
    actionsOf(readings).flatMap((action) =>
      action.kind === 'grow-pool' && action.part === 'metadata'
        ? [
            {
              title: say('pool-repair.title', { node, pool: action.pool }),
              runbook: 'thin-pool-repair',
              input: { node, pool: action.pool },
            } as const,
          ]
        : [],
    ),
  permissions: [
    { privilege: 'Datastore.AllocateSpace', or: 'Sys.Modify' },
    ({ node }, readings) => actionsOf(readings).flatMap((action) => permissionsOfAction(node, action)),
  ],
})

async function read({ node, storage, proposals }: Input, pve: PveReader): Promise<Readings> {
  const survey = await surveySpace(pve, { node, storage })
  const { inventories = [], pooled = [], usage = null } = survey ?? {}
  const residents = inventories.flatMap((inventory) => inventory.residents).filter(({ disks }) => disks.length > 0)
  const paused: GuestNow[] = []
  for (const vmid of new Set(residents.flatMap((guest) => (guest.state === 'io-error' ? guest.vmid : [])))) {
    const guest = pve.may(`/vms/${vmid}`, 'VM.PowerMgmt') ? await pve.guest.find(vmid) : null
    if (guest?.qmp === 'io-error') paused.push(guest)
  }
  // Thick LVM has allocated every block beforehand.
  const hasFailedWrites = inventories.some(
    ({ kind, pool }) =>
      kind !== 'lvm' && Math.max(usage ? shareOf(usage) : 0, pool ? usedShareOf(pool.metadata) : 0) >= fullShare,
  )
  return {
    usage,
    paused,
    ...(await readBlockedBackups(pve, survey)),
    quorate: await pve.cluster.quorate(node),
    // In the order of the input, because gains move, and the plan must stay the same.
    chosen: [...new Set(proposals)].flatMap((id) => survey?.proposals.find((proposal) => proposal.id === id) ?? []),
    exposed: residents
      .filter(
        ({ kind, state, disks }) =>
          (hasFailedWrites || paused.length > 0) &&
          kind === 'lxc' &&
          state === 'running' &&
          disks.some(({ volume }) => !volume.includes('subvol-')),
      )
      .map(({ vmid, name }) => ({ vmid, name })),
    fullMetadataOf: inventories.find(({ pool }) => pool && usedShareOf(pool.metadata) >= fullShare)?.pool?.name ?? null,
    isPool: pooled.length > 0,
    isDeferred: inventories.some(({ kind }) => kind === 'pbs'),
  }
}

async function readBlockedBackups(
  pve: PveReader,
  survey: Survey | null,
): Promise<Pick<Readings, 'blockedBackup' | 'blockedJobs'>> {
  if (!survey?.nextBackup || survey.nextBackup.bytes <= survey.usage.free)
    return { blockedBackup: null, blockedJobs: [] }
  const jobs = pve.may('/', 'Sys.Audit') ? await readEnabledJobs(pve) : []
  const here = jobs.filter((job) => survey.inventories.some(({ storage }) => storage === job.settings['storage']))
  const named = here.map(({ id, settings }) => ({ id, job: settings['comment'] ?? id }))
  return { blockedBackup: survey.nextBackup, blockedJobs: named }
}

function goalOf(before: SpaceUsage, chosen: readonly Proposal[]): UsageGoal {
  const { gain, share } = forecastUsage(before, chosen)
  return { before, gain, endsSafe: shareOf(before) >= safeShare && share < safeShare - 0.02 }
}

function checksOf({ proposals }: Input, readings: Readings): RunCheck[] {
  const { usage, chosen, paused, exposed, isDeferred, blockedBackup, fullMetadataOf: pool } = readings
  if (!usage) return [block('active', say('space.inactive'))]
  if (chosen.length < new Set(proposals).size) return [block('proposals', say('space.outdated'))]
  // A full root disk can be why the node has lost quorum, and its own files can be deleted without.
  const needsQuorum = actionsOf(readings).some((action) => 'guest' in action || 'storage' in action)
  const growsMetadata = actionsOf(readings).some((action) => action.kind === 'grow-pool' && action.part === 'metadata')
  return listChecks(
    isDeferred ? warn('usage', say('space.note-pbs')) : forecastCheck(usage, chosen),
    blockedBackup && backupCheck(blockedBackup, usage.free + forecastUsage(usage, chosen).gain),
    pool !== null && !growsMetadata && warn('metadata', say('space.metadata-stays', { pool })),
    chosen.flatMap(({ id, onlyCopyWarning }) => (onlyCopyWarning ? [warn(id, onlyCopyWarning)] : [])),
    chosen.map(({ id, title }) => inform(`ticked-${id}`, title)),
    chosen.flatMap(({ id, detail, actions }) =>
      actions.some(({ kind }) => kind === 'set-retention') ? [inform(`job-${id}`, detail)] : [],
    ),
    paused.length > 0 && inform('paused', say('space.resumes', { names: joinGuestNames(paused) })),
    exposed.length > 0 && warn('containers', say('space.exposed', { names: joinGuestNames(exposed) })),
    needsQuorum && quorateCheck(readings),
  )
}

function backupCheck({ name, bytes }: NextBackup, free: number): RunCheck {
  const params = { name, size: formatSpace(bytes) }
  return bytes <= free
    ? ok('backup', say('space.backup-fits', params))
    : warn('backup', say('space.backup-too-large', params))
}

function forecastCheck(usage: SpaceUsage, chosen: readonly Proposal[]): RunCheck {
  const { gain, share, isExact } = forecastUsage(usage, chosen)
  const params = { size: formatSpace(gain), before: percent(shareOf(usage)), percent: percent(share) }
  const check = share < safeShare ? inform : warn
  if (gain === 0)
    return isExact
      ? check('usage', say('space.forecast-same', params))
      : warn('usage', say('space.forecast-unknown', params))
  return check('usage', say(isExact ? 'space.forecast' : 'space.forecast-least', params))
}

function locksOf(readings: Readings): RunLock[] {
  const actions = actionsOf(readings)
  const guests = [...readings.paused, ...actions.flatMap((action) => ('guest' in action ? action.guest : []))]
  const storages = actions.flatMap((action) => ('storage' in action ? action.storage : []))
  return [
    ...[...new Set(storages)].map((id): RunLock => ({ kind: 'storage', id })),
    ...[...new Set(guests.map(({ vmid }) => String(vmid)))].map((id): RunLock => ({ kind: 'guest', id })),
    ...actions.flatMap((action) => (action.kind === 'set-retention' ? subjectOfEntry(jobResource, action.job) : [])),
  ]
}
