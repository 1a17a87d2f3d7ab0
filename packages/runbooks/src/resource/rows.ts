import type { ResourceAction, ResourceRows, ResourceRow, TranslatableMessage } from '@steward/contracts'
import { compareNames } from '../form/suggest.ts'
import { say, type RunMessageKey } from '../say.ts'
import type { JsonObject, ListContext, ListView, Resource } from './define-resource.ts'
import { readEntries } from './entries.ts'

export const rowAction = (title: RunMessageKey, runbook: string, input: JsonObject): ResourceAction => ({
  title: say(title),
  runbook,
  input,
  opensForm: false,
})

/** Opens the runbook's form in the row. `input` has the values that get no field. */
export const editAction = (
  runbook: string,
  input: JsonObject,
  title: RunMessageKey = 'resource.verb-edit',
): ResourceAction => ({
  ...rowAction(title, runbook, input),
  opensForm: true,
})

/** Shares one reading among all rows of a list. */
export function oncePerList<Result>(read: (context: ListContext) => Promise<Result>): typeof read {
  const results = new WeakMap<ListContext, Promise<Result>>()
  return (context) => {
    const result = results.get(context) ?? read(context)
    results.set(context, result)
    return result
  }
}

type RowState = NonNullable<ResourceRow['state']>

export const rowState = (mark: RowState['mark'], says: TranslatableMessage, error: string | null = null): RowState => ({
  mark,
  says,
  error,
  succeededAt: null,
})

const jobMarks = {
  succeeded: 'ok',
  never: 'off',
  paused: 'off',
  running: 'busy',
  removing: 'busy',
  failed: 'critical',
  unknown: 'unknown',
} as const
export type JobState = keyof typeof jobMarks

/** The state of an entry that PVE runs on a schedule. PVE keeps a job's last error while it runs again. */
export const jobState = (state: JobState, succeededAt?: number, error?: string): ResourceRow['state'] => ({
  mark: jobMarks[state],
  says: say(`resource.state-${state}`),
  succeededAt: succeededAt || null,
  error: (state === 'failed' && error) || null,
})

/** Edit, run, and pause or resume, the most likely first. `KIND-edit` must take `enabled`. */
export function jobActions(kind: string, id: string, state: JobState): ResourceAction[] {
  const [edit, run] = [editAction(`${kind}-edit`, { id }), rowAction('resource.verb-run', `${kind}-run`, { id })]
  if (state === 'paused') return [rowAction('resource.verb-resume', `${kind}-edit`, { id, enabled: true }), edit]
  const pause = rowAction('resource.verb-pause', `${kind}-edit`, { id, enabled: false })
  return state === 'failed' ? [run, edit, pause] : [edit, run, pause]
}

const unreadRow = (): Pick<ResourceRow, 'state'> => ({
  state: rowState('unknown', say('resource.state-unread')),
})

export const absentList = ({ purpose }: ListView): ResourceRows => ({
  purpose: say(purpose),
  absent: true,
  unavailable: null,
  rules: [],
  rows: [],
})

export type ListPage = { limit?: number | undefined; filter?: string | undefined }

const matches = ({ id, name, note, meaning }: ResourceRow, filter: string): boolean =>
  [id, name, note, ...meaning.flatMap(({ params = {} }) => Object.values(params))]
    .join(' ')
    .toLowerCase()
    .includes(filter.trim().toLowerCase())

/** A list in words; null for a resource that has no list of its own. */
export async function describeList(
  resource: Resource,
  context: ListContext,
  { limit, filter = '' }: ListPage = {},
): Promise<ResourceRows | null> {
  const { kind, idKey, list, form } = resource
  if (!list) return null
  if ((await list.exists?.(context)) === false) return absentList(list)
  const entries = (await readEntries(resource, context, { scope: context.scope })).toSorted((a, b) =>
    compareNames(a.id, b.id),
  )
  const described = (filter ? entries : entries.slice(0, limit)).map(async ({ id, settings }) => ({
    id,
    settings,
    name: id,
    note: settings['comment'] ?? null,
    isOwn: false,
    meaning: [],
    guests: [],
    state: null,
    nextAt: null,
    actions: form
      ? [
          editAction(`${kind}-edit`, { [idKey]: id }),
          rowAction('resource.verb-remove', `${kind}-remove`, { [idKey]: id }),
        ]
      : [],
    ...(await (async () => list.describe({ id, settings }, context))().catch(unreadRow)),
  }))
  const rows = (await Promise.all(described)).filter((row) => matches(row, filter))
  return {
    purpose: say(list.purpose),
    ...(await list.headline?.(rows, context)),
    ...(list.columns && { columns: list.columns.flatMap((key) => (key ? say(key) : [])) }),
    ...(list.addLabel && { addLabel: say(list.addLabel) }),
    unavailable: list.whyUnavailable?.(context) ?? null,
    rules: [...(list.rules ?? [])],
    rows: rows.slice(0, limit),
    ...(limit !== undefined && { total: filter ? rows.length : entries.length }),
  }
}
