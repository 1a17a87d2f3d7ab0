import type { HistoryProblem, RunRow } from '@steward/contracts'
import { badgeKindBySeverity, formatNameList, translateRuleString } from '../../cluster/index.ts'
import { formatDuration } from '../../format/index.ts'
import { localeOf, type T } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runDisplayState, translateRunMessage } from '../../runs/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { jobNameOf } from '../backups/index.ts'
import type { EventText, RecentEvent } from '../overview/index.ts'
import type { BackupRound } from './backup-rounds.ts'
import type { Intent } from './intents.ts'

export type ActivityRow = EventText & {
  at: number
  user: string
  mark?: 'critical' | 'warn' | 'notice'
  run?: RunRow
  detail?: string
  /** Further lines, such as what has become of an outage's guests. */
  lines?: string[]
  /** The VMID of a guest whose problem is still open. */
  diagnoses?: string
  /** The texts of what the row stands for. Search finds them. */
  folded: string[]
}

export type ActivityContext = {
  t: T
  cluster: string
  /** By VMID. */
  names: ReadonlyMap<string, string | null>
  describe: (event: RecentEvent) => EventText
}

function thingOf(
  { kind, id }: { kind: string; id: string },
  params: Readonly<Record<string, unknown>>,
  { t, names }: ActivityContext,
): string {
  const given = params[kind === 'storage' ? 'storage' : 'name']
  // The name at that time comes first: the VMID may belong to another guest now.
  if (typeof given === 'string') return sanitizeInlineName(given, 40)
  if (kind === 'guest') return sanitizeInlineName(names.get(id) ?? id, 40)
  if (kind === 'node' || kind === 'storage') return sanitizeInlineName(id, 40)
  return kind === 'steward' ? 'Steward' : t('history:datacenter')
}

export function intentRow(intent: Intent, context: ActivityContext): ActivityRow {
  const { t, cluster, describe } = context
  const common = { at: intent.at, user: sanitizeInlineName(intent.user ?? '', 60) }
  if (!('run' in intent)) return { ...common, ...describe(intent), folded: [] }
  const { run, children, effects } = intent
  const { params = {} } = run.title
  const title = translateRunMessage(t, run.title)
  const created = effects.flatMap((event) =>
    'change' in event && event.change.what === 'new' ? [sanitizeInlineName(event.change.name, 40)] : [],
  )
  const settings = effects
    .filter((event) => 'version' in event && event.version.subject === run.subject.id)
    .map((event) => describe(event).text)
  // Such a title only has PVE's keys, where the settings have labels and values.
  const saysLess = run.state === 'succeeded' && settings.length > 0 && ('keys' in params || 'nic' in params)
  const thing = thingOf(run.subject, params, context)
  const guests = new Set(children.flatMap(({ subject }) => (subject.kind === 'guest' ? subject.id : [])))
  const count = Math.max(guests.size, 'name' in params ? Number(params['count'] ?? 0) : 0)
  const details = created.length > 0 ? created.filter((name) => !title.includes(name)).toSorted() : settings
  return {
    ...common,
    run,
    key: `run ${run.id}`,
    // A batch may carry the name of its first guest.
    thing: count > 1 && !title.includes(thing) ? t('overview:jobGuests', { count }) : thing,
    text: saysLess ? settings.join(t('comma')) : title,
    link: paths.run(cluster, run.id),
    detail: saysLess ? '' : details.join(t('comma')),
    folded: [
      title,
      t(`run:state-${runDisplayState(run)}`),
      run.subject.id,
      ...children.map((child) => translateRunMessage(t, child.title)),
      ...effects.map(describe).flatMap(({ thing, text }) => [thing, text]),
    ],
  }
}

export function backupRow(
  { at, storage, hasFailed, vmids, job }: BackupRound,
  { t, cluster, names }: ActivityContext,
): ActivityRow {
  const ids = [...vmids].map(String)
  const guests = ids.map((id) => names.get(id) ?? id)
  const only = ids.length === 1 ? ids[0] : undefined
  const result = hasFailed ? 'history:backupFailed' : 'history:backupDone'
  return {
    at,
    hasFailed,
    key: `backup ${storage} ${at} ${ids[0]} ${hasFailed}`,
    thing: only ? formatNameList(t, guests) : t('overview:jobGuests', { count: ids.length }),
    text: storage === null ? t(result) : t(`${result}To`, { storage: sanitizeInlineName(storage) }),
    detail: hasFailed && !only ? formatNameList(t, guests) : '',
    link: only ? paths.guest(cluster, only, 'backups') : paths.backups(cluster),
    user: job ? jobNameOf(job) : '',
    folded: guests,
  }
}

/** `isListed`: the problem still has its page, which a resolved one keeps for a day. */
export function problemRow(
  { id, rule, severity, params, at, endedAt }: HistoryProblem,
  isListed: boolean,
  context: ActivityContext,
): ActivityRow {
  const { t, cluster } = context
  const [kind = '', subject = ''] = id.slice(rule.length + 1).split('/')
  const ofSubject =
    kind === 'guest'
      ? paths.guest(cluster, subject, 'activity')
      : kind === 'node'
        ? paths.node(cluster, subject, 'activity')
        : paths.findings(cluster)
  return {
    at,
    key: `problem ${id} ${at}`,
    mark: badgeKindBySeverity[severity],
    thing: thingOf({ kind, id: subject }, params, context),
    text: translateRuleString(t, rule, 'says', params),
    detail:
      endedAt === null
        ? t('history:problemOpen')
        : t('history:problemFor', { age: formatDuration(endedAt - at, localeOf(t)) }),
    ...(kind === 'guest' && endedAt === null && context.names.has(subject) && { diagnoses: subject }),
    link: isListed ? paths.finding(cluster, id) : ofSubject,
    user: '',
    folded: [],
  }
}

/** Whether a run can be undone takes a request for each. Older ones have the button on their own page. */
const maxUndos = 3

/** The newest rows whose change has succeeded, and is the last one of its object. */
export const rowsWithUndo = (newestFirst: readonly ActivityRow[]): ActivityRow[] =>
  [...Map.groupBy(newestFirst, ({ run }) => run && `${run.subject.kind} ${run.subject.id}`).values()]
    .flatMap(([row]) => (row?.run?.state === 'succeeded' ? row : []))
    .slice(0, maxUndos)
