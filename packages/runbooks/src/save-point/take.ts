import * as z from 'zod'
import { defineRunbook, listChecks, inform, ok, warn } from '../define-runbook.ts'
import { checkEffects, type SafetyResult } from '../effects/check.ts'
import { createSafetyContext } from '../effects/result.ts'
import { guests, number, text } from '../form/fields.ts'
import {
  takeSnapshotChecks,
  readForSnapshot,
  snapshotReadingDefaults,
  type SnapshotReadings,
} from '../guest/snapshot/snapshot.ts'
import type { PveReader, SavePointExtras } from '../pve-reader.ts'
import { timeParameter, say } from '../say.ts'
import type { WithOptional } from '../stored-readings.ts'
import type { Json } from '../text.ts'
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
import {
  daySec,
  savePointDescription,
  timeInSavePointName,
  savePointNameAt,
  type SavePoint,
} from '../shared/save-point-name.ts'
import { recordNetworks, type NetworksByNode } from './networks.ts'
import { spaceClaimsOf, spaceEffectsOf, upgradeSpaceClaim, type SpaceClaim } from './space-claims.ts'

export const maxSavePointGuests = 200

const Input = z.object({
  label: text({
    label: 'savepoint.label',
    help: 'savepoint.label-why',
    min: 1,
    max: 60,
    pattern: /^\P{Cc}*[^\p{Cc}\s]\P{Cc}*$/u,
    rule: say('savepoint.label-rule', { max: 60 }),
    empty: say('savepoint.label-empty'),
  }),
  vmids: guests({ label: 'savepoint.guests', max: maxSavePointGuests, fits: ({ template }) => !template }),
  keepDays: number({ label: 'savepoint.days', help: 'savepoint.days-why', min: 1, max: 7 }).default(3),
  keepHours: number({
    label: 'savepoint.hours',
    help: 'savepoint.hours-why',
    min: 0,
    max: 23,
    advanced: true,
  }).optional(),
  /** The name of the snapshots, chosen by Steward with the plan. */
  name: z
    .string()
    .refine((name) => timeInSavePointName(name) !== null)
    .optional(),
})
type Input = z.infer<typeof Input>

type Readings = {
  name: string
  able: readonly { vmid: number; facts: SnapshotReadings; notes: readonly StoredCheck[] }[]
  leftOut: readonly SkippedGuest[]
  /** null: not read. Such a save point predates the automatic clean-up, and is not removed. */
  claims: readonly SpaceClaim[] | null
  networks: NetworksByNode
}

/** The name contains the time, so a plan that has been open for longer than this gets a new one. */
const nameLastsSec = 15 * 60
/** A guest whose snapshot begins later than this no longer belongs to the same moment. */
const togetherWithinSec = 60

/** Takes snapshots of several guests at the same time, so that all can be rolled back to that moment. */
export const savePoint = defineRunbook<Input, Readings>({
  id: 'save-point',
  changes: ['save-points'],
  input: Input,
  form: { title: 'savepoint.form' },
  subject: ({ name }) => ({ kind: 'bulk', id: name ?? 'save-point' }),
  locks: (_, { able }) => able.map(({ vmid }) => ({ kind: 'guest', id: String(vmid) })),
  async read({ vmids, name }, pve, overrides = []) {
    const context = createSafetyContext(pve)
    const judged = await checkEachGuest(vmids, pve, async (vmid) => {
      const readings = await readForSnapshot({ vmid, ...plain }, pve)
      const own = takeSnapshotChecks(plain, readings)
      const { guest } = readings
      const isPossible = guest !== null && own.every(({ level }) => level !== 'block')
      const effects = isPossible ? [{ kind: 'takes-snapshot', guest, unattended: true } as const] : []
      const safety = await checkEffects(effects, pve, { context, overrides })
      return { found: { facts: readings, safety }, checks: [...own, ...safety.checks] }
    })
    const taken = new Set(judged.flatMap(({ found }) => found?.facts.snapshots.map((snapshot) => snapshot.name) ?? []))
    const saved = judged.flatMap(({ found, reasons }) => (found && reasons.length === 0 ? [found] : []))
    return {
      name: chooseName(name, taken, pve),
      able: judged.flatMap(({ vmid, found, reasons }) =>
        // The guest's other snapshots are left out of the record, because there may be many.
        found && reasons.length === 0
          ? [{ vmid, facts: { ...found.facts, snapshots: [] }, notes: notesOf(found.safety) }]
          : [],
      ),
      leftOut: skippedGuestsOf(judged),
      claims: await spaceClaimsOf(
        saved.flatMap(({ safety }) => safety.effects),
        pve,
      ),
      networks: await recordNetworks(
        saved.flatMap(({ facts: readings }) => readings.guest?.node ?? []),
        pve,
      ),
    }
  },
  resolveInput: (input, { name }) => ({ ...input, label: input.label.trim(), name }),
  stored: {
    version: 2,
    upgrade: (old: WithOptional<Readings, 'claims' | 'networks'>) => ({
      networks: {},
      ...old,
      able: old.able.map((entry) => ({ ...entry, facts: { ...snapshotReadingDefaults, ...entry.facts } })),
      claims: old.claims?.map(upgradeSpaceClaim) ?? null,
    }),
  },
  title: ({ label }) => say('savepoint.title', { label: label.trim() }),
  checks: (input, { name, able, leftOut, networks }) =>
    listChecks(
      able.length === 0
        ? allSkippedChecks(leftOut, say('savepoint.none-able'))
        : [inform('able', say('savepoint.able', { count: able.length })), ...skippedGuestChecks(leftOut)],
      able.flatMap(({ vmid, notes }) => guestWarnings(vmid, notes)),
      able.flatMap(({ vmid, facts: readings }) =>
        readings.self ? [warn(`${vmid}/self`, say('savepoint.self-skipped'))] : [],
      ),
      pauses(able) && !input.keepHours && warn('removal', say('savepoint.removal-pauses')),
      Object.keys(networks).length > 0 &&
        ok('networks', say('savepoint.networks', { nodes: Object.keys(networks).join(', ') })),
      able.length > 0 &&
        inform('expires', say('savepoint.expires', { moment: timeParameter(pointOf(input, name).until) })),
    ),
  steps: () => [],
  effects: (_, { claims }) => (claims ? spaceEffectsOf(claims) : []),
  batch: (input, { name, able }) => ({
    atOnce: Math.max(1, able.length),
    together: { withinSec: togetherWithinSec },
    runs: able.map(({ vmid, facts: readings }) => ({
      runbook: 'guest-snapshot' as const,
      input: {
        vmid,
        name,
        description: savePointDescription(pointOf(input, name)),
        within: togetherWithinSec,
      },
      forecast: readings,
      lanes: [],
    })),
  }),
  impact: (_, { able }) => ({ downtime: pauses(able) ? 'maybe' : 'none', data: 'none', says: say('savepoint.costs') }),
  permissions: [{ privilege: 'VM.Snapshot' }],
  next: (_, { name, able }) => backAndRemove(name, able),
  alternatives: (_, { name, able }) => backAndRemove(name, able),
  cleanUp: (input, { name, able, claims }) =>
    claims
      ? {
          runbook: 'save-point-remove' as const,
          input: { name, vmids: able.map(({ vmid }) => vmid) },
          at: pointOf(input, name).until,
        }
      : null,
})

/** Warnings about storages are given once, for all guests together. */
const notesOf = ({ checks }: SafetyResult): StoredCheck[] =>
  storedChecksOfLevel(checks, 'warning').filter(
    ({ id, overridden }) => overridden || !/^(?:room|reserved|metadata|unchecked)-/.test(id),
  )

const pauses = (able: Readings['able']): boolean => able.some(({ notes }) => notes.some(({ id }) => id === 'pause'))

/** A stored save point, with all guests that were chosen for it. `record` must be a run of `save-point`. */
export function readSavePoint(record: {
  input: unknown
  facts: Json
}): ({ point: SavePoint; vmids: number[]; storages: string[] } & SavePointExtras) | null {
  const input = Input.safeParse(record.input).data
  if (!input || record.facts === null) return null
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the store has upgraded them to the current version
  const { name, able, leftOut, claims, networks } = record.facts as Readings
  return {
    point: pointOf(input, name),
    vmids: [...able, ...leftOut].map(({ vmid }) => vmid),
    storages: [...new Set(claims?.map(({ storage }) => storage))],
    networks,
    running: able.flatMap(({ vmid, facts: { guest } }) => (guest?.status === 'running' ? [vmid] : [])),
  }
}

function pointOf(
  { label, keepDays, keepHours = 0 }: Pick<Input, 'label' | 'keepDays' | 'keepHours'>,
  name: string,
): SavePoint {
  const at = timeInSavePointName(name) ?? 0
  return { name, label: label.trim(), at, until: at + keepDays * daySec + keepHours * 3600 }
}

/**
 * The snapshots leave out the memory, so that all guests are saved within seconds. The name is checked once it is
 * chosen.
 */
const plain = { name: '', description: '', memory: false }

function chooseName(name: string | undefined, taken: ReadonlySet<string>, pve: PveReader): string {
  const now = pve.now()
  const isRecent = name !== undefined && Math.abs(now - (timeInSavePointName(name) ?? 0)) <= nameLastsSec
  if (isRecent && !taken.has(name)) return name
  let at = now
  while (taken.has(savePointNameAt(at))) at += 1
  return savePointNameAt(at)
}

const backAndRemove = (name: string, able: Readings['able']) => {
  const input = { name, vmids: able.map(({ vmid }) => vmid) }
  return [
    { runbook: 'save-point-return' as const, input, title: say('savepoint.bring-back') },
    { runbook: 'save-point-remove' as const, input, title: say('savepoint.remove') },
  ]
}
