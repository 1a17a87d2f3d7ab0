import type { RunCheck, RunImpact, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { pveAct, type PveAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, inform, ok, warn, type NextRun } from '../../define-runbook.ts'
import type { GuestNow, LiveTask, PveReader } from '../../pve-reader.ts'
import { say, type RunMessageKey } from '../../say.ts'
import { stopTaskAct } from '../../shared/stop-task.ts'
import type { Step } from '../../step.ts'
import { guestExistsCheck, notOwnGuestChecks } from '../../shared/guest/checks.ts'
import {
  displayName,
  requireGuest,
  readGuest,
  guestTitleParams,
  Vmid,
  type GuestReadings,
} from '../../shared/guest/read-guest.ts'

export const Upid = z
  .string()
  .regex(/^UPID:[A-Za-z0-9.-]{1,63}:[0-9A-Fa-f]{8}:[0-9A-Fa-f]{8,9}:[0-9A-Fa-f]{8}:[^:\s/]+:[^:\s]*:[^:\s]+:$/)
const Input = z.object({ vmid: Vmid, upid: Upid })
type Input = z.infer<typeof Input>

type Readings = GuestReadings & {
  node: string
  task: LiveTask | null
  /** The user has started the task, and may therefore end it without other permissions. */
  own: boolean
  /** The task is the only backup on its node, and the user may stop it through vzdump. */
  politely: boolean
  /** A migration that has copied all data and is about to switch over, or whose log cannot be read. */
  lastPhase: boolean
}

/** The type of work, which decides what remains after the task was ended. */
type Work = 'backup' | 'migration' | 'making' | 'snapshot' | 'disk' | 'shutdown' | 'other'
const works: readonly (readonly [Work, RegExp])[] = [
  ['backup', /^vzdump$/],
  ['migration', /^(qmigrate|vzmigrate|hamigrate|migrateall|bulk-migrate)$/],
  ['making', /^(qm|vz)(create|restore|clone)$/],
  ['snapshot', /^(qm|vz)(snapshot|delsnapshot|rollback)$/],
  ['disk', /^(qmmove|move_volume|resize|qmtemplate|vztemplate)$/],
  ['shutdown', /^(qm|vz)(shutdown|reboot)$/],
]
const workOf = ({ type }: Pick<LiveTask, 'type'>): Work => works.find(([, form]) => form.test(type))?.[0] ?? 'other'

/** Consoles do not lock the guest. */
const isConsole = (type: string): boolean => /proxy|shell/.test(type)
/** A job for several guests has an empty id, and a clone has its source's (docs/dev/pve-behaviour.md §4.1). */
const mayConcern = (task: LiveTask, vmid: number): boolean =>
  task.id === String(vmid) ||
  (task.id === '' && /^(vzdump|migrateall|stopall|bulk-)/.test(task.type)) ||
  /^(qm|vz)clone$/.test(task.type)

/**
 * Ends a running task that locks a guest, and reports what remains. PVE kills a worker that does not end within five
 * seconds, and it then cleans up nothing, so a backup is stopped through vzdump's own call if that is allowed
 * (docs/dev/pve-behaviour.md §4.9; pve-manager: PVE/API2/VZDump.pm).
 */
export const guestEndTask = defineRunbook<Input, Readings>({
  id: 'guest-end-task',
  input: Input,
  replaces: ['guest-power', 'guest-backup', 'guest-migrate'],
  read: readTask,
  title: ({ vmid, upid }, { guest }) =>
    say('end.title', { ...guestTitleParams(vmid, guest), type: upid.split(':')[5] ?? '?' }),
  checks: (input, readings) => listChecks(guestExistsCheck(readings), readings.guest && checksFor(input, readings)),
  steps: ({ upid }, readings) => [endStep(readings, upid), leftOvers(requireGuest(readings))],
  impact: (_, { task }) => impactOf(task),
  confirm: ({ vmid }, { guest, task, lastPhase }) =>
    task && (lastPhase || workOf(task) === 'making') ? displayName(vmid, guest) : null,
  permissions: [(_, { node, own }) => (own ? [] : [{ path: `/nodes/${node}`, privilege: 'Sys.Modify' }])],
  next: ({ vmid }, { guest, task }, remarks) => (remarks.has('end.left-lock') ? nextAfter(vmid, guest, task) : []),
})

async function readTask({ vmid, upid }: Input, pve: PveReader): Promise<Readings> {
  const readings = await readGuest(vmid, pve)
  const node = upid.split(':')[1] ?? ''
  const living = await pve.node.activeTasks(node)
  const task = living.find((other) => other.upid === upid) ?? null
  const alone = living.filter((other) => other.type === 'vzdump').length === 1
  return {
    ...readings,
    node,
    task,
    own: task?.user.split('!')[0] === pve.user,
    politely: task?.type === 'vzdump' && alone && pve.may(`/nodes/${node}`, 'Sys.Modify'),
    lastPhase: task !== null && workOf(task) === 'migration' && isLastPhase(await pve.task.log(upid)),
  }
}

/**
 * Whether a migration is in its last phase. After these lines the guest switches over to the target; a log that cannot
 * be read proves nothing.
 */
const isLastPhase = (log: readonly string[]): boolean =>
  log.length === 0 ||
  log.some((line) =>
    /no content|unable to open file|average migration speed|migration status: completed|migration finished/.test(line),
  )

function checksFor({ vmid }: Input, readings: Readings): RunCheck[] {
  const { task, politely, own, lastPhase } = readings
  if (!task) return [block('task', say('end.gone'))]
  const { type, user } = task
  if (isConsole(type) || !mayConcern(task, vmid)) return [block('task', say('end.not-of-it', { type }))]
  const work = workOf(task)
  const warning = lastPhase ? 'end.migration-last' : leaves[work]
  return listChecks(
    ok('task', say('end.lives', { type, user })),
    warning && warn('leaves', say(warning)),
    task.id === '' && warn('many', say('end.job-of-many')),
    work === 'backup' && inform('way', say(politely ? 'end.politely' : 'end.by-signal')),
    own && ok('own', say('rescue.own')),
    notOwnGuestChecks(readings),
  )
}

const leaves: Readonly<Record<Work, RunMessageKey | null>> = {
  backup: null,
  migration: 'end.migration',
  making: 'end.making',
  snapshot: 'end.snapshot',
  disk: 'end.disk',
  shutdown: 'end.shutdown',
  other: 'end.other',
}

const impactOf = (task: LiveTask | null): RunImpact => ({
  downtime: task && workOf(task) === 'migration' ? 'maybe' : 'none',
  data: 'none',
  says: say('end.costs'),
})

function endStep({ node, task, politely }: Readings, upid: string): Step {
  const isAlive = async (pve: PveReader) =>
    (await pve.node.activeTasks(node)).some((candidate) => candidate.upid === upid)
  return {
    id: 'end',
    title: say('end.step', { type: task?.type ?? '?' }),
    act: politely ? stopBackup(node) : stopTaskAct(node, upid),
    isAlreadyDone: async (pve) => !(await isAlive(pve)),
    verify: async (pve) => ((await isAlive(pve)) ? say('end.still-lives') : null),
    waitSec: 30,
    undo: { notPossible: say('end.undo') },
  }
}

/** Stops the only backup on the node; vzdump removes the lock itself. */
const stopBackup = (node: string): PveAct =>
  pveAct('POST /nodes/{node}/vzdump', { path: { node }, parameters: { stop: true }, shell: ['vzdump', '--stop', '1'] })

/** Reads what the task has left behind, after a delay, because an ended task still cleans up. */
const leftOvers = ({ vmid }: GuestNow): Step => ({
  id: 'left-overs',
  title: say('end.step-left'),
  act: null,
  undo: 'nothing-to-undo',
  optional: true,
  waitSec: 10,
  verify: (pve) => whatIsLeft(pve, vmid),
})

async function whatIsLeft(pve: PveReader, vmid: number): Promise<TranslatableMessage | null> {
  const now = await pve.guest.find(vmid)
  if (!now) return null
  if (now.lock !== null) return say('end.left-lock', { lock: now.lock })
  const open = (await pve.guest.snapshots(now)).find((snapshot) => snapshot.state !== null)
  return open ? say('end.left-snapshot', { snapshot: open.name }) : null
}

/** The next run for the lock that remains. PVE usually cleans up itself, and then nothing is left to do. */
function nextAfter(vmid: number, guest: GuestNow | null, task: LiveTask | null): NextRun[] {
  const name = guestTitleParams(vmid, guest)
  const work = task ? workOf(task) : 'other'
  if (work === 'making') return [{ runbook: 'guest-delete', input: { vmid }, title: say('delete.title', name) }]
  return work === 'backup' || work === 'migration' || work === 'snapshot' || work === 'disk'
    ? [{ runbook: 'guest-clear-lock', input: { vmid }, title: say('lock.title', name) }]
    : []
}
