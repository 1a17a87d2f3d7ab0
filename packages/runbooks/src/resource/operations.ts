import {
  resourceKinds,
  type ComparisonRow,
  type RunCheck,
  type RunSubject,
  type TranslatableMessage,
  type RunImpact,
} from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import type * as z from 'zod'
import { block, defineRunbook, listChecks, type Permission, type Runbook, type NextRun } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { listNames } from '../shared/list-names.ts'
import type { Step } from '../step.ts'
import { sayAbout, subjectOfEntry, type Resource } from './define-resource.ts'
import { readEntry, withEdits, type EntryChange, type SettingEdits } from './entries.ts'
import { entryStep, type EntryStepOptions } from './entry-step.ts'
import { withReview, type Review } from './review.ts'

/** `entry`: its settings, or null if it does not exist. `usedBy` is only read for a removal. */
export type EntryReadings = {
  id: string
  entry: StoredSettings | null
  quorate: boolean | null
  usedBy?: readonly string[]
  review?: Review
}

/** What one runbook adds to its resource. Checks are added; other members replace the default. */
type Operation<Input, Known, Own, Readings = Known & NoInfer<Own>> = {
  id?: string
  input: z.ZodType<Input>
  form?: Pick<NonNullable<Runbook['form']>, 'title' | 'needs'>
  /** `Runbook.stored`. `added` returns what readings of an earlier version lack; `entry` is null by default. */
  stored?: { version: number; added?(old: never): object }
  subject?(input: Input): RunSubject
  /** For a new entry whose ID is not in the input. */
  chooseId?(input: Input, pve: PveReader): Promise<string>
  read?(input: Input, pve: PveReader, known: Known): Promise<Own>
  title?(this: void, input: Input, readings: Readings): TranslatableMessage
  checks?(input: Input, readings: Readings): RunCheck[]
  /** The settings to write; by default the other fields of the input, under their own names. */
  edits?(input: Input, readings: Readings): SettingEdits
  /** For a write that needs more than the default, or further steps. */
  steps?(input: NoInfer<Input>, readings: Readings, write: (options?: EntryStepOptions) => Step): Step[]
  impact?(input: Input, readings: Readings): RunImpact
  compare?(input: Input, readings: Readings): ComparisonRow[]
  confirm?(input: Input, readings: Readings): string | null
  declaration?(input: Input, readings: Readings): TranslatableMessage | null
  next?(input: Input): readonly NextRun[]
}

export async function readResource<Context>(
  resource: Resource<Context>,
  id: string,
  pve: PveReader,
): Promise<EntryReadings & Context> {
  const [entry, quorate, context] = await Promise.all([
    readEntry(resource, id, pve),
    pve.cluster.quorate(),
    resource.read?.(id, pve),
  ])
  return Object.assign({ id, entry, quorate }, context)
}

export const missingEntryCheck = (resource: Resource, id: string): RunCheck =>
  resource.missingCheck?.(id) ?? block('exists', sayAbout(resource, 'resource.missing', id))

const inUse = (id: string, users: readonly string[] = []) =>
  users.length > 0 ? say('resource.in-use', { id, names: listNames(users) }) : null

/** The checks of every change of an entry, whichever runbook makes it. */
export function changeChecks(resource: Resource, change: EntryChange, readings: EntryReadings): RunCheck[] {
  const used = inUse(change.id, readings.usedBy)
  return listChecks(
    quorateCheck(readings),
    used && block('in-use', used),
    resource.checks?.(change, readings),
    readings.review?.checks,
  )
}

export function changePermissions(resource: Resource, change: EntryChange, readings: EntryReadings): Permission[] {
  const { on, privilege, or } = resource.privilege
  const own = on === undefined ? [] : [{ path: on.replace('{id}', change.id), privilege, ...(or && { or }) }]
  return [...own, ...(resource.permissions?.(change, readings) ?? [])]
}

/** The step for a change of an entry, with all guards of its resource. */
export const changeStep: typeof checkedStep = (resource, change, readings, options) => {
  const step = checkedStep(resource, change, readings, options)
  const { reviewer } = resource
  if (!reviewer) return step
  return withReview(step, readings.review, {
    review: (pve) => reviewer.review(change, pve),
    reviewUndo: (pve) => reviewer.review({ id: change.id, from: change.to, to: change.from }, pve),
    verify: reviewer.verify,
  })
}

/** `entryStep`, which repeats the resource's checks before a removal and before an undo. */
function checkedStep(
  resource: Resource,
  change: EntryChange,
  readings: EntryReadings,
  options: Parameters<typeof entryStep>[2],
): Step {
  const { id, from, to } = change
  const step = entryStep(resource, change, { editParameters: resource.editParameters?.(change, readings), ...options })
  const reverse = { id, from: to, to: from }
  const concernsIn = (context: unknown, checked = change) =>
    resource.checks?.(checked, context).filter(({ level }) => level !== 'ok') ?? []
  const undoObstacleIn = (context: unknown) =>
    concernsIn(context, reverse).find(({ level }) => level === 'block')?.says ?? null
  const whyNeeded = async (pve: PveReader) => inUse(id, await resource.usedBy?.(id, pve))

  const confirmed = to ? [] : concernsIn(readings).map((check) => JSON.stringify(check))

  async function beforeRemoval(pve: PveReader) {
    const isNew = concernsIn(await resource.read?.(id, pve)).some((check) => !confirmed.includes(JSON.stringify(check)))
    return (await step.guard?.(pve)) ?? (isNew ? say('put-back.changed', { id }) : whyNeeded(pve))
  }

  async function beforeUndo(pve: PveReader) {
    const context = await resource.read?.(id, pve)
    if (from) return undoObstacleIn(context)
    // An undo shows no plan, so nobody would see a warning.
    return (
      (await whyNeeded(pve)) ??
      (concernsIn(context, reverse).length > 0 ? say('resource.remove-instead', { id }) : null)
    )
  }

  const guarded = to ? step : { ...step, guard: beforeRemoval, assumes: { from, confirmed } }
  if (options.undo || typeof step.undo !== 'object' || !('act' in step.undo)) return guarded
  const notPossible = undoObstacleIn(readings)
  return { ...guarded, undo: notPossible ? { notPossible } : { ...step.undo, guard: beforeUndo } }
}

/** Form values as PVE takes them. */
export const toEdits = (values: object): SettingEdits =>
  Object.fromEntries(
    Object.entries(values).map(([key, value]) => [
      key,
      value === undefined || value === null
        ? value
        : String(typeof value === 'boolean' ? Number(value) : value) || null,
    ]),
  )

/** Builds a runbook that adds, edits or removes one entry. Its ID is `KIND-VERB`, unless the operation has another. */
export function defineOperation<Context, Input extends object, Own = unknown>(
  resource: Resource<Context>,
  verb: 'create' | 'edit' | 'remove',
  operation: Operation<Input, EntryReadings & Context, Own>,
): Runbook {
  type Readings = EntryReadings & Context & Own
  const { idKey } = resource
  const { stored, ...others } = operation
  const { on, ...privilege } = resource.privilege
  const idIn = (input: Input) => String(Reflect.get(input, idKey))
  const title = operation.title ?? ((input: Input) => sayAbout(resource, `resource.${verb}`, idIn(input)))

  function changeOf(input: Input, readings: Readings): EntryChange {
    const { id, entry } = readings
    if (verb === 'remove') return { id, from: entry, to: null }
    const from = verb === 'edit' ? entry : null
    return {
      id,
      from,
      to: withEdits(from, operation.edits?.(input, readings) ?? toEdits({ ...input, [idKey]: undefined })),
    }
  }

  return defineRunbook<Input, Readings>({
    id: `${resource.kind}-${verb}`,
    subject: (input) => subjectOfEntry(resource, idIn(input)),
    impact: () => ({ downtime: 'none', data: verb === 'remove' ? 'settings' : 'none', says: null }),
    changes: resourceKinds.filter((kind) => kind === resource.kind || resource.alsoChanges?.includes(kind)),
    compare: (input, readings) =>
      (verb === 'create') === (readings.entry === null)
        ? (resource.compare?.(changeOf(input, readings), readings) ?? readings.review?.comparison ?? [])
        : [],
    ...(resource.reviewer && { confirm: (_, { review }) => review?.confirm ?? null }),
    ...others,
    ...(stored && {
      stored: {
        version: stored.version,
        upgrade: (old, { input }) => Object.assign({ id: idIn(input), entry: null }, stored.added?.(old), old),
      },
    }),
    title,
    async read(input, pve) {
      const known = await readResource(resource, (await operation.chooseId?.(input, pve)) ?? idIn(input), pve)
      const usedBy = verb === 'remove' && known.entry && (await resource.usedBy?.(known.id, pve))
      const readings = Object.assign(known, usedBy ? { usedBy } : {}, await operation.read?.(input, pve, known))
      const review = await resource.reviewer?.review(changeOf(input, readings), pve)
      return review ? { ...readings, review } : readings
    },
    checks(input, readings) {
      const { id, entry } = readings
      if (verb !== 'create' && !entry) return [missingEntryCheck(resource, id)]
      const change = changeOf(input, readings)
      const own = operation.checks?.(input, readings) ?? []
      const isTaken = verb === 'create' && entry !== null && !own.some((check) => check.id === 'id')
      return listChecks(
        changeChecks(resource, change, readings),
        isTaken && block('id', sayAbout(resource, 'resource.taken', id)),
        own,
      )
    },
    steps(input, readings) {
      const write = (options?: EntryStepOptions) =>
        changeStep(resource, changeOf(input, readings), readings, { title: title(input, readings), ...options })
      return operation.steps?.(input, readings, write) ?? [write()]
    },
    permissions: [
      {
        ...privilege,
        ...(on !== undefined && { on: on.includes('{id}') ? (input: Input) => on.replace('{id}', idIn(input)) : on }),
      },
      (input, readings) => resource.permissions?.(changeOf(input, readings), readings) ?? [],
    ],
  })
}
