import type { RunCheck } from '@steward/contracts'
import type * as z from 'zod'
import { block, defineRunbook, listChecks, inform, vmidsOf, type ChildRun } from '../define-runbook.ts'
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
import { savePointOf } from '../shared/save-point-name.ts'
import { changedNetworks, changedNetworkCheck, suggestNetworkRevert, type ChangedNetwork } from './networks.ts'
import { SavePointInput } from './remove.ts'

type Input = z.infer<typeof SavePointInput>

/** A guest that can be rolled back. `newer`: later save points, which have to be removed first. */
type EligibleGuest = {
  vmid: number
  facts: RollbackReadings
  runs: boolean
  /** Whether the guest was running at the save point. */
  ran: boolean | null
  newer: readonly string[]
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
  changes: ['save-points'],
  input: SavePointInput,
  subject: ({ name }) => ({ kind: 'bulk', id: name }),
  locks: (_, { able }) => able.map(({ vmid }) => ({ kind: 'guest', id: String(vmid) })),
  async read({ name, vmids }, pve, overrides = []) {
    const { networks, running } = await pve.cluster.savedWith(name)
    const context = createSafetyContext(pve)
    const checked = await checkEachGuest(vmids, pve, (vmid) =>
      checkGuest({ vmid, name, ran: running.includes(vmid), overrides }, context),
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
        const { facts: readings, newer, notes } = found
        return [
          {
            vmid,
            facts: readings,
            newer,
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

type GuestToCheck = { vmid: number; name: string; ran: boolean; overrides: readonly string[] }

async function checkGuest({ vmid, name, ran, overrides }: GuestToCheck, context: SafetyContext) {
  const { pve } = context
  const readings = await readRollback(vmid, pve)
  const own = readings.snapshots.find((snapshot) => snapshot.name === name)
  const point = own ? savePointOf(own) : null
  const later = readings.snapshots.filter((snapshot) => own && (snapshot.takenAt ?? 0) > (own.takenAt ?? 0))
  // Snapshots that users took are never removed: such a guest is left out, with the reason.
  const canDeleteNewer =
    later.length > 0 && later.every((snapshot) => savePointOf(snapshot) !== null && !savePointOf(snapshot)?.isKept)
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
  const checks = [...against, ...rollbackChecks({ name }, without)]
  const start = ran || readings.guest?.status === 'running'
  const steps = checks.some(({ level }) => level === 'block') ? [] : rollbackSteps({ vmid, name, start }, without)
  const effects = steps
    .flatMap((step) => step.effects ?? [])
    .map((effect) => (effect.kind === 'rolls-back-snapshot' ? { ...effect, deletedFirst: newer } : effect))
  const safety = await checkEffects(effects, pve, { context, overrides })
  return {
    found: { facts: without, newer, point, notes: storedChecksOfLevel(safety.checks, 'warning') },
    checks: [...checks, ...safety.checks],
  }
}

function checksOf(_: Input, { able, leftOut, networks }: Readings): RunCheck[] {
  return listChecks(
    able.length === 0
      ? allSkippedChecks(leftOut, say('savepoint.none-there'))
      : [inform('able', say('savepoint.returns', { count: able.length })), ...skippedGuestChecks(leftOut)],
    networks.map(changedNetworkCheck),
    able.flatMap((entry) => guestWarnings(entry.vmid, [...lossesOf(entry), ...entry.notes])),
  )
}

const lossesOf = ({ newer, runs, ran }: EligibleGuest): StoredCheck[] => [
  ...(runs ? [{ id: 'runs', says: say('savepoint.restarts') }] : []),
  ...(ran && !runs ? [{ id: 'starts', says: say('savepoint.starts') }] : []),
  ...(newer.length > 0 ? [{ id: 'newer', says: say('savepoint.newer-removed', { snapshots: newer.join(', ') }) }] : []),
]

function childRunsFor(
  name: string,
  { vmid, facts: readings, runs, ran, newer, needsCheck }: EligibleGuest,
): ChildRun[] {
  // The newest first: some storages merge a removed snapshot into the next one.
  const removed = newer.toSorted().toReversed()
  const idOf = (snapshot: string) => `${vmid}/${snapshot}`
  return [
    ...removed.map((snapshot, at) => ({
      id: idOf(snapshot),
      runbook: 'guest-snapshot-delete' as const,
      input: { vmid, name: snapshot, ...(needsCheck && at === 0 && { forRollbackTo: name }) },
      after: removed.slice(Math.max(0, at - 1), at).map(idOf),
    })),
    {
      id: String(vmid),
      runbook: 'guest-rollback' as const,
      input: { vmid, name, start: runs || ran === true },
      after: removed.slice(-1).map(idOf),
      forecast: readings,
    },
  ]
}
