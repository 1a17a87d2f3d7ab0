import type { ApplicationRow, GuestRow, GuestSelector, ScheduleAction, ScheduleDefinition } from '@steward/contracts'
import { suggestSnapshotName } from '@steward/pve-format'
import { browserTimeZone } from '../../format/index.ts'
import type { search } from '../../routes/index.ts'
import type { RunRequest } from '../../runs/index.ts'
import { type Timing, toCron, toTiming } from './timing.ts'

export const actionKinds = [
  'shutdown',
  'start',
  'reboot',
  'snapshot',
  'restore-test',
  'guest-updates',
  'guest-update-check',
  'application-updates',
  'node-updates',
] as const
export const targets = ['vmids', 'tag', 'pool', 'all'] as const

/** The values of the schedule form. Those that the chosen action does not use are kept. */
export type Draft = {
  kind: ScheduleAction['kind']
  target: (typeof targets)[number]
  vmids: readonly number[]
  tag: string
  pool: string
  /** null for all. */
  applications: readonly string[] | null
  keepCount: string
  keepDays: string
  /** null until the user has chosen: all nodes. */
  nodes: readonly string[] | null
  runningGuests: 'migrate' | 'shutdown'
  /** null until the user has chosen: the action's usual time. */
  timing: Timing | null
  timeZone: string
  /** Whether a new shutdown gets a second schedule that starts its guests; null until the user has chosen. */
  startsAgain: boolean | null
  startTime: string
}

const usualTimes: Readonly<Record<Draft['kind'], string>> = {
  shutdown: '0 23 * * *',
  start: '0 7 * * *',
  reboot: '0 5 * * 0',
  snapshot: '0 0 * * *',
  'restore-test': '0 11 * * *',
  'guest-updates': '30 4 * * 0',
  'guest-update-check': '0 6 * * *',
  'application-updates': '30 3 * * 0',
  'node-updates': '0 5 * * 0',
}

export const timingOf = ({ timing, kind }: Draft): Timing => timing ?? toTiming(usualTimes[kind])

export function newDraft({ action, vmids, nodes, guests, applications }: search.ScheduleSearch): Draft {
  const kind = actionKinds.find((candidate) => candidate === action) ?? 'shutdown'
  return {
    kind,
    target: kind === 'restore-test' && vmids === undefined ? 'all' : 'vmids',
    vmids: vmids?.split(',').map(Number).filter(Number.isSafeInteger) ?? [],
    tag: '',
    pool: '',
    applications: applications?.split(',') ?? null,
    keepCount: '7',
    keepDays: '',
    nodes: nodes?.split(',') ?? null,
    runningGuests: guests === 'shutdown' ? guests : 'migrate',
    timing: null,
    startsAgain: null,
    startTime: '07:00',
    timeZone: browserTimeZone(),
  }
}

export function draftOf({ action, recurrence: { cron, timeZone } }: ScheduleDefinition): Draft {
  const draft = { ...newDraft({}), kind: action.kind, timing: toTiming(cron), timeZone }
  if (action.kind === 'node-updates') return { ...draft, nodes: action.nodes, runningGuests: action.runningGuests }
  const keep = action.kind === 'snapshot' && {
    keepCount: String(action['keep-last'] ?? ''),
    keepDays: String(action.keepDays ?? ''),
  }
  const names = action.kind === 'application-updates' && { applications: action.applications }
  return {
    ...draft,
    ...keep,
    ...names,
    ...action.guests,
    target: targets.find((target) => target in action.guests) ?? 'all',
  }
}

export function selectorOf({ target, vmids, tag, pool }: Draft): GuestSelector | null {
  if (target === 'all') return { all: true }
  if (target === 'vmids') return vmids.length > 0 ? { vmids: [...vmids] } : null
  if (target === 'tag') return tag.trim() === '' ? null : { tag: tag.trim() }
  return pool.trim() === '' ? null : { pool: pool.trim() }
}

/** undefined for a text that is neither empty nor a number in the range. */
function limitOf(text: string, max: number): number | null | undefined {
  if (text.trim() === '') return null
  return Number.isInteger(Number(text)) && Number(text) >= 1 && Number(text) <= max ? Number(text) : undefined
}

export type Missing = 'guests' | 'nodes' | 'applications' | 'keep' | 'time'

function actionOf(draft: Draft, allNodes: readonly string[]): ScheduleAction | Missing {
  const { kind, runningGuests } = draft
  const nodes = [...(draft.nodes ?? allNodes)]
  if (kind === 'node-updates') return nodes.length > 0 ? { kind, nodes, runningGuests } : 'nodes'
  const guests = selectorOf(draft)
  if (!guests) return 'guests'
  if (kind === 'application-updates')
    return draft.applications?.length === 0
      ? 'applications'
      : { kind, guests, applications: draft.applications && [...draft.applications] }
  if (kind !== 'snapshot') return { kind, guests }
  const [keepCount, keepDays] = [limitOf(draft.keepCount, 1000), limitOf(draft.keepDays, 3650)]
  if (keepCount === undefined || keepDays === undefined || (keepCount === null && keepDays === null)) return 'keep'
  return { kind, guests, 'keep-last': keepCount, keepDays }
}

export function definitionOf(draft: Draft, allNodes: readonly string[]): ScheduleDefinition | Missing {
  const action = actionOf(draft, allNodes)
  const cron = toCron(timingOf(draft))
  if (typeof action === 'string') return action
  return cron === null ? 'time' : { action, recurrence: { cron, timeZone: draft.timeZone } }
}

function isSelected({ vmid, tags, pool, template }: GuestRow, selector: GuestSelector): boolean {
  if (template) return false
  if ('vmids' in selector) return selector.vmids.includes(vmid)
  return 'tag' in selector ? tags.includes(selector.tag) : 'all' in selector || pool === selector.pool
}

export const selectedVmids = (rows: readonly GuestRow[], selector: GuestSelector): number[] =>
  rows.flatMap((guest) => (isSelected(guest, selector) ? guest.vmid : []))

/**
 * The same change as an ordinary plan, which can be started now or later; null if nothing matches. `updatable`: the
 * applications in the action's guests.
 */
export function onceRequestOf(
  action: ScheduleAction,
  rows: readonly GuestRow[],
  updatable: readonly Pick<ApplicationRow, 'vmid' | 'name'>[],
): RunRequest | null {
  if (action.kind === 'application-updates') {
    const applications = updatable.flatMap(({ vmid, name }) =>
      (action.applications?.includes(name) ?? true) ? { vmid, name } : [],
    )
    return applications.length > 0 ? { runbook: 'guests-update', input: { vmids: [], applications } } : null
  }
  if (action.kind === 'node-updates')
    return { runbook: 'cluster-update', input: { nodes: action.nodes, runningGuests: action.runningGuests } }
  const { kind, guests } = action
  const vmids = selectedVmids(rows, guests)
  if (vmids.length === 0) return null
  if (kind === 'guest-updates') return { runbook: 'guests-update', input: { vmids } }
  if (kind === 'guest-update-check') return { runbook: kind, input: { vmids } }
  const runs = vmids.map((vmid): RunRequest => {
    if (kind === 'restore-test') return { runbook: kind, input: { vmid } }
    if (kind === 'snapshot')
      return { runbook: 'guest-snapshot', input: { vmid, name: suggestSnapshotName(new Date()) } }
    return { runbook: 'guest-power', input: { vmid, action: kind } }
  })
  return runs.length > 1 ? { runbook: 'many', input: { runs } } : (runs[0] ?? null)
}

export const toggled = <Item>(items: readonly Item[], item: Item): Item[] =>
  items.includes(item) ? items.filter((candidate) => candidate !== item) : [...items, item]
