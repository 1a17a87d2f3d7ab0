import type { RunCheck } from '@steward/contracts'
import { parseVmidList } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, ok, warn, type Permission } from '../define-runbook.ts'
import { takesSpace } from '../effect.ts'
import type { ListedGuest, PveReader } from '../pve-reader.ts'
import { withEdits } from '../resource/entries.ts'
import { missingEntryCheck, readResource, type EntryReadings } from '../resource/operations.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { stopTaskAct } from '../shared/stop-task.ts'
import type { Step } from '../step.ts'
import { type Json } from '../text.ts'
import {
  aclStorageOf,
  fleecingPermissions,
  isRootOnlyOption,
  JobId,
  jobName,
  optionsOf,
  readDefaults,
  selectedGuests,
  storedJobReadings,
  toJobCall,
  withDefaults,
  type Options,
} from './job.ts'
import { deletionChecks, mayDelete, previewRetention, retentionChecks, type GuestRetention } from './preview.ts'
import { jobResource } from './resource.ts'
import { readSubvolumes, subvolumeChecks, type SubvolumeReadings } from './subvolumes.ts'

const Input = z.object({ id: JobId })
type Input = z.infer<typeof Input>
type NodeBackup = {
  node: string
  guests: readonly ListedGuest[]
  obstacle: 'offline' | 'storage' | null
  /** Another backup is running there. */
  isBusy: boolean
  /** From the node's vzdump.conf; null if it could not be read. */
  defaults?: Options | null
}
type Readings = EntryReadings &
  SubvolumeReadings & {
    nodes: readonly NodeBackup[]
    unknown: readonly number[]
    retention: readonly GuestRetention[] | null
  }

/**
 * These options say when and for whom a job runs, and `stop` would kill a running backup. vzdump gets all the others,
 * and the guests that the plan names.
 */
const scheduling = Object.fromEntries(
  'enabled schedule starttime dow repeat-missed comment all exclude pool vmid node stop'
    .split(' ')
    .map((key) => [key, null]),
)

const ready = ({ nodes }: Readings) => nodes.filter(({ obstacle }) => obstacle === null)
const optionsOn = ({ defaults }: NodeBackup, readings: Readings) => withDefaults(optionsOf(readings), defaults)
/** undefined if neither the job nor a readable vzdump.conf has one. */
const modeOn = (backup: NodeBackup, readings: Readings) => optionsOn(backup, readings)['mode']
const namesOf = (guests: readonly ListedGuest[]) => guests.map(({ name }) => name).join(', ')
const retentionOf = ({ retention }: Readings, guests: readonly ListedGuest[]) =>
  retention?.filter(({ vmid }) => guests.some((guest) => guest.vmid === vmid)) ?? []

/** Runs a backup job now, with its own options, one node after the other. */
export const backupJobRun = defineRunbook<Input, Readings>({
  id: 'backup-job-run',
  changes: ['backups', 'job'],
  input: Input,
  // The job can be edited while it runs.
  subject: ({ id }) => ({ kind: 'cluster', id: `backup ${id}` }),
  async read({ id }, pve) {
    const [readings, all, nodes] = await Promise.all([
      readResource(jobResource, id, pve),
      pve.backup.guests(),
      pve.cluster.nodes(),
    ])
    const options = optionsOf(readings)
    const byNode = [...Map.groupBy(selectedGuests(options, all), ({ node }) => node)]
    const backups = await Promise.all(
      byNode.map(async ([node, guests]): Promise<NodeBackup> => {
        if (!nodes.some(({ name, isMember }) => name === node && isMember))
          return { node, guests, obstacle: 'offline', isBusy: false }
        const [storages, tasks, defaults] = await Promise.all([
          pve.storage.on(node),
          pve.node.activeTasks(node),
          readDefaults(options, node, pve),
        ])
        const { storage, script } = withDefaults(options, defaults)
        // A hook script may wake the storage.
        const isUsable =
          storage === undefined ||
          script !== undefined ||
          storages.some(
            (candidate) => candidate.storage === storage && candidate.active && candidate.content.includes('backup'),
          )
        return {
          node,
          guests,
          obstacle: isUsable ? null : 'storage',
          isBusy: tasks.some(({ type }) => type === 'vzdump'),
          defaults,
        }
      }),
    )
    const guests = backups.flatMap((backup) => (backup.obstacle ? [] : backup.guests))
    const [retention = null] = (await previewRetention(pve, [{ options, guests, at: pve.now() }])) ?? []
    const unknown = parseVmidList(options['vmid']).filter((vmid) => !all.some((guest) => guest.vmid === vmid))
    const running = guests.filter(({ isRunning }) => isRunning)
    return { ...readings, ...(await readSubvolumes(options, running, pve)), nodes: backups, unknown, retention }
  },
  stored: {
    version: 2,
    upgrade: (old: Readings & Parameters<typeof storedJobReadings.added>[0], { input }) => ({
      ...old,
      ...input,
      ...storedJobReadings.added(old),
    }),
  },
  title: (input, readings) => say('job.run-title', { job: jobName(input, readings) }),
  checks: (input, readings) =>
    readings.entry ? [quorateCheck(readings), ...nodeChecks(readings)] : [missingEntryCheck(jobResource, input.id)],
  steps: (_, readings) => ready(readings).map((backup) => backupStep(backup, readings)),
  impact(_, readings) {
    const modes = ready(readings)
      .filter(({ guests }) => guests.some(({ isRunning }) => isRunning))
      .map((backup) => modeOn(backup, readings))
    return {
      downtime: modes.includes('stop') ? 'restart' : modes.every((mode) => mode === 'snapshot') ? 'none' : 'maybe',
      data: mayDelete(readings.retention) ? 'old-backups' : 'none',
      says: say('job.run-costs'),
    }
  },
  confirm: (input, readings) => (mayDelete(readings.retention) ? jobName(input, readings) : null),
  permissions: [{ privilege: 'Sys.Audit', on: '/' }, { privilege: 'VM.Backup' }, permissionsOf],
})

/** The mode and the storage are always sent, so that the run does what the plan shows even if vzdump.conf changes. */
function sentOptions(backup: NodeBackup, readings: Readings): Options {
  const { mode = null, storage = null } = optionsOn(backup, readings)
  return withEdits(optionsOf(readings), { ...scheduling, mode, storage })
}

/** pve-manager: PVE/API2/VZDump.pm */
function permissionsOf(_: Input, readings: Readings): Permission[] {
  const options = optionsOf(readings)
  const storages = new Set(ready(readings).flatMap((backup) => aclStorageOf(sentOptions(backup, readings)) ?? []))
  const onStorage = ['Datastore.AllocateSpace', ...('prune-backups' in options ? ['Datastore.Allocate'] : [])]
  return [
    ...ready(readings).flatMap(({ guests }) =>
      guests.map(({ vmid }) => ({ path: `/vms/${vmid}`, privilege: 'VM.Backup' })),
    ),
    ...[...storages].flatMap((storage) => onStorage.map((privilege) => ({ path: `/storage/${storage}`, privilege }))),
    ...fleecingPermissions(options['fleecing']),
    ...(['bwlimit', 'ionice', 'performance'].some((key) => key in options)
      ? [{ path: '/', privilege: 'Sys.Modify' }]
      : []),
  ]
}

function nodeChecks(readings: Readings): RunCheck[] {
  const { nodes, unknown, retention } = readings
  const count = ready(readings).flatMap(({ guests }) => guests).length
  return listChecks(
    count === 0 ? block('guests', say('job.no-guests')) : ok('guests', say('job.run-guests', { count })),
    nodes.flatMap((backup) => {
      const { node, guests, obstacle, isBusy } = backup
      const { storage = '' } = optionsOn(backup, readings)
      if (obstacle)
        return [warn(`node-${node}`, say(`job.skips-${obstacle}`, { node, storage, names: namesOf(guests) }))]
      return isBusy ? [warn(`node-${node}`, say('job.waits', { node }))] : []
    }),
    unknown.length > 0 && warn('unknown', say('job.unknown-guests', { vmids: unknown.join(', ') })),
    ready(readings).some((backup) => modeOn(backup, readings) === 'stop') && warn('mode', say('job.stops-guests')),
    ready(readings).flatMap((backup) => defaultsChecks(backup, optionsOf(readings))),
    subvolumeChecks(readings),
    count !== 0 && retentionChecks(retention),
    deletionChecks(retention ?? []),
  )
}

function defaultsChecks({ node, defaults }: NodeBackup, options: Options): RunCheck[] {
  const isComplete = 'mode' in options && ('storage' in options || 'dumpdir' in options)
  if (isComplete || defaults !== null) return []
  return [{ ...warn(`defaults-${node}`, say('job.defaults-unknown', { node })), unchecked: true }]
}

function backupStep(backup: NodeBackup, readings: Readings): Step {
  const { node, guests } = backup
  const { storage = null, script } = optionsOn(backup, readings)
  const vmids = guests.map(({ vmid }) => vmid)
  const retention = retentionOf(readings, guests)
  /** The newest backup of each guest. A storage that a hook script switches on and off cannot be listed. */
  const newest = async (pve: PveReader) => {
    if (storage === null || script !== undefined) return null
    const files = await pve.backup.files({ node, storage })
    return vmids.map((vmid) => files.find((file) => file.vmid === vmid && file.fault !== 'unfinished')?.volid ?? null)
  }
  return {
    id: `backup-${node}`,
    title: say('job.run-step', { node, names: namesOf(guests) }),
    branch: node,
    act: pveshAct('POST /nodes/{node}/vzdump', {
      path: { node },
      parameters: { vmid: vmids.join(), ...toJobCall(sentOptions(backup, readings)).values },
      lists: toJobCall(optionsOf(readings)).lists ?? [],
      asRoot: Object.keys(optionsOf(readings)).some(isRootOnlyOption),
      task: { types: ['vzdump'], id: vmids.length === 1 ? vmids.join() : '' },
    }),
    effects:
      storage === null
        ? []
        : [
            takesSpace(
              { node, storage },
              'backup',
              Math.max(0, ...retention.map((entry) => entry.lastBytes ?? 0)) || null,
            ),
          ],
    deletes: retention.flatMap(({ deleted }) => deleted),
    provenByTask: true,
    capture: newest,
    async verify(pve, before: Json) {
      const now = await newest(pve)
      const missing = guests.filter((_, at) => now && Array.isArray(before) && now[at] === before[at])
      return missing.length === 0 ? null : say('job.run-missing', { names: namesOf(missing) })
    },
    stopTask: (upid) => stopTaskAct(node, upid),
    undo: 'nothing-to-undo',
  }
}
