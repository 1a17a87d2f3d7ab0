import type { RunCheck } from '@steward/contracts'
import { isVersionAtLeast } from '@steward/pve-format'
import * as z from 'zod'
import { pveAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, warn } from '../../define-runbook.ts'
import type { Effect } from '../../effect.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, PveReader, ReplicationNow, SnapshotNow } from '../../pve-reader.ts'
import { readJobContext, replicationPermission } from '../../replication/resource.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { powerStep } from '../power/step.ts'
import { editableGuestChecks } from '../../shared/guest/checks.ts'
import { retryAfterCleanUp } from '../../shared/guest/lock-file.ts'
import { displayName, nameWithVmid, requireGuest, Vmid } from '../../shared/guest/read-guest.ts'
import { guestTargetState } from '../../shared/guest/target-state.ts'
import {
  noTemplateSnapshotChecks,
  readSnapshots,
  snapshotExistsCheck,
  SnapshotName,
  expectedTasksOf,
  cliToolOf,
  snapshotReadingDefaults,
  type SnapshotReadings,
} from './snapshot.ts'

const Input = z.object({ vmid: Vmid, name: SnapshotName, start: z.boolean().default(false) })
type Input = z.infer<typeof Input>

export type RollbackReadings = SnapshotReadings & {
  /** HA decides whether the guest runs. null: not read, and the steps do not go through HA. */
  byHa: boolean | null
  replication: { jobs: readonly Pick<ReplicationNow, 'id' | 'target'>[]; mayStart: boolean } | null
  /** Since PVE 9.3, a rollback that stops or starts the guest needs VM.PowerMgmt. */
  checksPower?: boolean
}

/** The readings of a rollback that version 1 may lack. */
export const rollbackReadingDefaults = {
  ...snapshotReadingDefaults,
  byHa: null,
  replication: null,
} satisfies Partial<RollbackReadings>

export async function readRollback(vmid: number, pve: PveReader): Promise<RollbackReadings> {
  const readings = await readSnapshots(vmid, pve)
  const { guest, quorate } = readings
  if (!guest) return { ...rollbackReadingDefaults, ...readings }
  // Without quorum, PVE waits ten seconds for a lock before it refuses to list the jobs.
  const jobs = quorate === true ? await pve.guest.replication(guest) : []
  const isPve8 = jobs.length > 0 && (await readJobContext(vmid, pve)).isPve8
  const { path, privilege } = replicationPermission(vmid, isPve8)
  const version = await pve.node.version(guest.node)
  return {
    ...readings,
    checksPower: version !== null && isVersionAtLeast(version, '9.3'),
    byHa: guest.ha.managed && guest.ha.state !== 'ignored',
    replication: {
      jobs: jobs.map(({ id, target }) => ({ id, target })),
      mayStart: pve.may(path, privilege),
    },
  }
}

export const rollbackChecks = ({ name }: { name: string }, readings: RollbackReadings): RunCheck[] =>
  listChecks(
    editableGuestChecks(readings),
    noTemplateSnapshotChecks(readings),
    snapshotExistsCheck(readings, name),
    readings.snapshots.some((snapshot) => snapshot.name === name && snapshot.state !== null) &&
      block('unfinished', say('savepoint.unfinished')),
    readings.byHa && holdsMemory(readings.snapshots, name) && warn('ha-memory', say('snapshot.ha-memory')),
    replicationChecks(readings),
  )

function replicationChecks({ replication }: RollbackReadings): RunCheck[] {
  if (!replication || replication.mayStart || replication.jobs.length === 0) return []
  const targets = replication.jobs.map(({ target }) => target).join(', ')
  return [warn('replication', say('snapshot.replicates-later', { targets }))]
}

/** All later changes are lost, so the plan shows the last backup and needs a typed confirmation. */
export const guestRollback = defineRunbook<Input, RollbackReadings>({
  id: 'guest-rollback',
  input: Input,
  read: ({ vmid }, pve) => readRollback(vmid, pve),
  stored: upgradeWithDefaults(2, rollbackReadingDefaults),
  title: ({ vmid, name }, { guest }) =>
    say('snapshot.title-rollback', { name: nameWithVmid(vmid, guest), vmid, snapshot: name }),
  checks: rollbackChecks,
  steps: rollbackSteps,
  impact: (input, readings) => ({
    downtime: readings.guest?.status !== 'running' ? 'none' : runsAfter(input, readings) ? 'restart' : 'off',
    data: 'lost',
    says: say('snapshot.rollback-costs'),
  }),
  confirm: ({ vmid }, { guest }) => displayName(vmid, guest),
  permissions: [
    { privilege: 'VM.Snapshot.Rollback', or: 'VM.Snapshot', on: guestAclPath },
    // `start` is checked inside the method (qemu-server: src/PVE/API2/Qemu.pm, rollback).
    (input, readings) =>
      input.start ||
      (readings.checksPower && runsAfter(input, readings) !== (readings.guest?.status !== 'stopped')) ||
      (readings.byHa && (runsAfter(input, readings) || (readings.guest && isWantedByHa(readings.guest))))
        ? [{ path: `/vms/${input.vmid}`, privilege: 'VM.PowerMgmt' }]
        : [],
  ],
})

/**
 * Whether a snapshot includes the memory. If so, the guest continues from that moment after a rollback; otherwise it is
 * off.
 */
const holdsMemory = (snapshots: readonly SnapshotNow[], name: string): boolean =>
  snapshots.some((snapshot) => snapshot.name === name && snapshot.memory)
const runsAfter = ({ name, start }: Input, { snapshots }: RollbackReadings): boolean =>
  start || holdsMemory(snapshots, name)
const isWantedByHa = ({ status, ha }: GuestNow): boolean => status === 'running' || ha.state === 'started'

/**
 * PVE stops the guest for a rollback without informing HA, which then tries to start it against the lock until the
 * resource is in its error state (pve-ha-manager: src/PVE/HA/LRM.pm).
 */
export function rollbackSteps(input: Input, readings: RollbackReadings): Step[] {
  const guest = requireGuest(readings)
  const { name } = input
  const { byHa, replication } = readings
  const starts = { config: { snapshot: name }, optional: true } as const
  const startsItself: Effect[] =
    !byHa && runsAfter(input, readings) ? [{ kind: 'starts-guest', node: guest.node, guest, ...starts }] : []
  return [
    ...(byHa && isWantedByHa(guest) ? [stopByHa(guest)] : []),
    rollbackStep(guest, { name, start: input.start && !byHa }, startsItself),
    ...(byHa && runsAfter(input, readings) ? [withHaState(powerStep('start', guest, starts), guest, 'started')] : []),
    ...(replication?.mayStart ? replication.jobs.map((job) => replicateStep(guest, job)) : []),
  ]
}

function stopByHa(guest: GuestNow): Step {
  const start = powerStep('start', guest)
  return {
    ...withHaState(powerStep('stop', guest), guest, 'stopped'),
    undo: {
      says: start.title,
      act: () => start.act,
      effects: () => start.effects ?? [],
      verify: (pve, before) => start.verify(pve, before),
    },
  }
}

/** The guest's state alone does not show that HA has taken the request. */
function withHaState(step: Step, { vmid }: GuestNow, wanted: 'started' | 'stopped'): Step {
  const stateOf = async (pve: PveReader) => (await pve.guest.find(vmid))?.ha.state ?? '?'
  return {
    ...step,
    isAlreadyDone: async (pve) => (await step.isAlreadyDone?.(pve)) === true && (await stateOf(pve)) === wanted,
    async verify(pve, before) {
      const problem = await step.verify(pve, before)
      const state = await stateOf(pve)
      return problem ?? (state === wanted ? null : say('snapshot.ha-not-yet', { state }))
    },
  }
}

function rollbackStep(guest: GuestNow, { name, start }: Omit<Input, 'vmid'>, more: readonly Effect[]): Step {
  return {
    id: 'rollback',
    title: say('snapshot.step-rollback'),
    act: pveAct('POST /nodes/{node}/{kind}/{vmid}/snapshot/{snapname}/rollback', {
      path: { ...guest, snapname: name },
      parameters: start ? { start: true } : {},
      shell: [cliToolOf(guest), 'rollback', String(guest.vmid), name, ...(start ? ['--start', '1'] : [])],
      task: expectedTasksOf(guest, 'qmrollback', 'vzrollback'),
    }),
    effects: [{ kind: 'rolls-back-snapshot', guest, name }, ...more],
    neverRepeat: say('snapshot.once-rollback'),
    targetState: guestTargetState(guest),
    retry: retryAfterCleanUp(guest),
    async verify(pve) {
      const now = await pve.guest.find(guest.vmid)
      if (!now || now.lock === 'rollback') return say('snapshot.rollback-unfinished')
      if ((await pve.guest.config(now)).values['parent'] !== name) return say('snapshot.rollback-unfinished')
      return start && now.status !== 'running' ? say('clone.not-running') : null
    },
    // PVE starts the guest in a separate task.
    ...(start && { waitSec: 60 }),
    undo: { notPossible: say('snapshot.undo-rollback') },
  }
}

/**
 * A rollback deletes the newer snapshots of the replication. Until it has run again, PVE refuses to delete the snapshot
 * that was rolled back to (pve-guest-common: src/PVE/AbstractConfig.pm).
 */
function replicateStep(guest: GuestNow, { id, target }: Pick<ReplicationNow, 'id' | 'target'>): Step {
  const syncedAt = async (pve: PveReader) =>
    (await pve.guest.replication(guest)).find((job) => job.id === id)?.syncedAt ?? 0
  return {
    id: `replicate-${id}`,
    title: say('snapshot.step-replicate', { target }),
    act: pveAct('POST /nodes/{node}/replication/{id}/schedule_now', {
      path: { node: guest.node, id },
      shell: ['pvesr', 'schedule-now', id],
    }),
    isAlreadyDone: async () => false,
    capture: syncedAt,
    verify: async (pve, before) =>
      (await syncedAt(pve)) > Number(before) ? null : say('snapshot.not-replicated', { target }),
    // PVE starts due jobs once a minute.
    waitSec: 600,
    optional: true,
    undo: 'nothing-to-undo',
  }
}
