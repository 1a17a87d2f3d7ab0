import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, inform, offering, warn, vmidsOf, type ChildRun } from '../define-runbook.ts'
import { checkEffects } from '../effects/check.ts'
import { createSafetyContext, type SafetyContext } from '../effects/result.ts'
import { rollsBackToNewestOnly } from '../effects/rollback.ts'
import {
  readRollback,
  rollbackChecks,
  rollbackSteps,
  rollbackReadingDefaults,
  type RollbackReadings,
} from '../guest/snapshot/rollback.ts'
import { deletionsBeforeRollback, namesOfForeign, readNewerForeignSnapshots } from '../guest/snapshot/foreign.ts'
import { isScheduledSnapshot } from '../guest/snapshot/rotate.ts'
import { deleteStep } from '../guest/snapshot/snapshot.ts'
import type { SnapshotNow } from '../pve-reader.ts'
import { snapshotsNewerThan } from '../shared/guest/newest-snapshot.ts'
import { timeParameter, say } from '../say.ts'
import type { WithOptional } from '../stored-readings.ts'
import {
  checkEachGuest,
  skippedGuestsOf,
  storedChecksOfLevel,
  skippedGuestChecks,
  allSkippedChecks,
  guestWarnings,
  type SkippedGuest,
  type StoredCheck,
} from './each-guest.ts'
import { describeFailedReturn } from './failed-return.ts'
import { savePointOf } from '../shared/save-point-name.ts'
import { changedNetworks, changedNetworkCheck, suggestNetworkRevert, type ChangedNetwork } from './networks.ts'
import { SavePointInput } from './remove.ts'

const Input = SavePointInput.extend({
  deleteNewer: z
    .boolean()
    .optional()
    .describe('Also deletes the newer snapshots of users and other tools, where they prevent the rollback.'),
})
type Input = z.infer<typeof Input>

/** A guest that can be rolled back. `newer`: PVE's snapshots that have to be deleted first. */
type EligibleGuest = {
  vmid: number
  facts: RollbackReadings
  runs: boolean
  /** Whether the guest was running at the save point. */
  ran: boolean | null
  newer: readonly string[]
  /** Those as the user knows them, and the snapshots of other tools. Earlier releases did not store these. */
  labels?: readonly string[]
  foreign?: readonly string[]
  /** Snapshots of other tools could not be listed, so the user must rule them out before `newer` are removed. */
  needsCheck?: true
  /** Warnings of the safety checks. */
  notes: readonly StoredCheck[]
}
type Readings = {
  label: string | null
  at: number | null
  able: readonly EligibleGuest[]
  leftOut: readonly SkippedGuest[]
  networks: readonly ChangedNetwork[]
}

/** Rolls all guests of a save point back to it, and starts those that were running then or are running now. */
export const savePointRollback = defineRunbook<Input, Readings>({
  id: 'save-point-return',
  traits: { describePartialFailure: describeFailedReturn },
  changes: ['save-points'],
  input: Input,
  subject: ({ name }) => ({ kind: 'bulk', id: name }),
  locks: (_, { able }) => able.map(({ vmid }) => ({ kind: 'guest', id: String(vmid) })),
  async read({ name, vmids, deleteNewer = false }, pve, overrides = []) {
    const { networks, running } = await pve.cluster.savedWith(name)
    const context = createSafetyContext(pve)
    const checked = await checkEachGuest(vmids, pve, (vmid) =>
      checkGuest({ vmid, name, ran: running.includes(vmid), overrides, deleteNewer }, context),
    )
    const points = checked.flatMap(({ found }) => found?.point ?? [])
    const takenAt = checked.flatMap(
      ({ found }) => found?.facts.snapshots.find((snapshot) => snapshot.name === name)?.takenAt ?? [],
    )
    return {
      label: points[0]?.label ?? null,
      // The name has the time of the plan, and the snapshots were taken a little later.
      at: takenAt.length > 0 ? Math.min(...takenAt) : (points[0]?.at ?? null),
      able: checked.flatMap(({ vmid, found, reasons }) => {
        if (!found || reasons.length > 0) return []
        const { facts: readings, newer, labels, foreign, notes } = found
        return [
          {
            vmid,
            facts: readings,
            newer,
            labels,
            ...(foreign.length > 0 && { foreign }),
            notes,
            ...(notes.some(({ says }) => says.key === 'safety.zfs-other-tools') && { needsCheck: true as const }),
            runs: readings.guest?.status === 'running',
            ran: running.includes(vmid),
          },
        ]
      }),
      leftOut: skippedGuestsOf(checked),
      networks: await changedNetworks(networks, pve),
    }
  },
  stored: {
    version: 2,
    upgrade: (old: WithOptional<Readings, 'networks'>) => ({
      networks: [],
      ...old,
      able: old.able.map((entry: WithOptional<EligibleGuest, 'ran' | 'notes'>) => ({
        ran: null,
        notes: [],
        ...entry,
        facts: { ...rollbackReadingDefaults, ...entry.facts },
      })),
    }),
  },
  title: ({ name }, { label }) => say('savepoint.title-return', { label: label ?? name }),
  checks: checksOf,
  steps: () => [],
  batch: ({ name }, { able }) => ({ atOnce: 4, runs: able.flatMap((entry) => childRunsFor(name, entry)) }),
  remainder: (input, left) => ({ runbook: 'save-point-return', input: { ...input, vmids: vmidsOf(left) } }),
  impact: (_, { able, at }) => ({
    downtime: able.some(({ runs }) => runs) ? 'restart' : 'none',
    data: 'lost',
    says: say('savepoint.return-costs', { moment: timeParameter(at) }),
  }),
  permissions: [{ privilege: 'VM.Snapshot.Rollback', or: 'VM.Snapshot' }],
  confirm: (_, { label }) => label,
  next: (_, { networks }) => networks.map(suggestNetworkRevert),
  alternatives: (_, { networks }) => networks.map(suggestNetworkRevert),
})

type GuestToCheck = { vmid: number; name: string; ran: boolean; overrides: readonly string[]; deleteNewer: boolean }

/** Whether Steward would delete the snapshot in time anyway. */
function isTemporary(snapshot: SnapshotNow): boolean {
  const point = savePointOf(snapshot)
  return point ? !point.isKept : isScheduledSnapshot(snapshot)
}

async function checkGuest({ vmid, name, ran, overrides, deleteNewer }: GuestToCheck, context: SafetyContext) {
  const { pve } = context
  const readings = await readRollback(vmid, pve)
  const own = readings.snapshots.find((snapshot) => snapshot.name === name)
  const point = own ? savePointOf(own) : null
  const later = snapshotsNewerThan(name, readings.snapshots).flatMap(
    (other) => readings.snapshots.find((snapshot) => snapshot.name === other) ?? [],
  )
  // Snapshots that users took or kept are only deleted on request: otherwise the guest is left out, with the reason.
  const canDeleteNewer = later.length > 0 && (deleteNewer || later.every(isTemporary))
  const snapshotsToDelete =
    canDeleteNewer && readings.guest && (await rollsBackToNewestOnly(readings.guest, name, context)) ? later : []
  const without = {
    ...readings,
    snapshots: readings.snapshots.filter((snapshot) => !snapshotsToDelete.includes(snapshot)),
  }
  const against: RunCheck[] = listChecks(
    own && !point && block('foreign', say('savepoint.foreign', { snapshot: name })),
    // Steward would return to that moment too, and forget this change in the middle of it.
    readings.self && block('self', say('savepoint.self')),
  )
  const newer = snapshotsToDelete.map((snapshot) => snapshot.name)
  const labels = snapshotsToDelete.map((snapshot) => savePointOf(snapshot)?.label ?? snapshot.name)
  const ofOthers =
    deleteNewer && own && readings.guest ? await readNewerForeignSnapshots(readings.guest, name, pve) : null
  const foreign = namesOfForeign(ofOthers?.datasets ?? [])
  const checks = [...against, ...rollbackChecks({ name }, without)]
  const start = ran || readings.guest?.status === 'running'
  const steps = checks.some(({ level }) => level === 'block') ? [] : rollbackSteps({ vmid, name, start }, without)
  const effects = [
    // A hold on one of them would stop the run after the others are gone.
    ...newer.flatMap((snapshot) =>
      readings.guest ? (deleteStep(readings.guest, { name: snapshot, force: false }).effects ?? []) : [],
    ),
    ...steps.flatMap((step) => step.effects ?? []),
  ].map((effect) =>
    effect.kind === 'rolls-back-snapshot' ? { ...effect, deletedFirst: [...newer, ...foreign] } : effect,
  )
  const safety = await checkEffects(effects, pve, { context, overrides })
  const notes = storedChecksOfLevel(safety.checks, 'warning')
  return {
    found: { facts: without, newer, labels, foreign, point, notes },
    checks: listChecks(
      checks,
      ofOthers?.held && block('held', say('safety.zfs-held', { snapshot: ofOthers.held })),
      safety.checks,
    ),
  }
}

const hasNewerSnapshots = ({ reasons }: SkippedGuest): boolean =>
  reasons.some(({ says }) => says.key === 'snapshot.not-newest' || says.key === 'safety.zfs-newer')

function checksOf(_: Input, { able, leftOut, networks }: Readings): RunCheck[] {
  const behind = leftOut.filter(hasNewerSnapshots).length
  const staying = say('savepoint.newer-stay', { count: behind })
  return listChecks(
    able.length > 0
      ? listChecks(
          inform('able', say('savepoint.returns', { count: able.length })),
          behind > 0 && { ...warn('newer', staying), ...offering('newer-snapshots') },
          skippedGuestChecks(leftOut),
        )
      : behind > 0
        ? [block('able', staying, 'newer-snapshots'), ...skippedGuestChecks(leftOut)]
        : allSkippedChecks(leftOut, say('savepoint.none-there')),
    networks.map(changedNetworkCheck),
    able.flatMap((entry) => guestWarnings(entry.vmid, [...lossesOf(entry), ...entry.notes])),
  )
}

const lossesOf = ({ newer, labels = newer, runs, ran }: EligibleGuest): StoredCheck[] => [
  ...(runs ? [{ id: 'runs', says: say('savepoint.restarts') }] : []),
  ...(ran && !runs ? [{ id: 'starts', says: say('savepoint.starts') }] : []),
  ...(newer.length > 0
    ? [{ id: 'newer', says: say('savepoint.newer-removed', { snapshots: labels.join(', ') }) }]
    : []),
]

function childRunsFor(name: string, entry: EligibleGuest): ChildRun[] {
  const { vmid, facts: readings, runs, ran, labels, foreign = [], needsCheck = false } = entry
  // Earlier releases stored only save points here, whose names sort by time.
  const newer = labels ? entry.newer : entry.newer.toSorted().toReversed()
  const ids = [...(foreign.length > 0 ? ['other tools'] : []), ...newer].map((snapshot) => `${vmid}/${snapshot}`)
  const deletions = deletionsBeforeRollback({ vmid, name }, { newer, foreign, needsZfsCheck: needsCheck })
  return [
    ...deletions.map((run, at) => ({ ...run, id: ids[at] ?? '', after: ids.slice(Math.max(0, at - 1), at) })),
    {
      id: String(vmid),
      runbook: 'guest-rollback' as const,
      input: { vmid, name, start: runs || ran === true },
      after: ids.slice(-1),
      forecast: readings,
    },
  ]
}
