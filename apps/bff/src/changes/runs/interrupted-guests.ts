import type { GuestRow, RunReply, TaskRow } from '@steward/contracts'
import { say, type Json, type NextRun, type RunRecord, serverTraitsOf } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import type { StoredRun } from '../../data/store/tables/stored-run.ts'
import type { Viewer } from '../../users/access/actor.ts'

type RunGuest = NonNullable<RunReply['guests']>[number]
type Whereabouts = { guests: RunGuest[]; next: NextRun[] }

const stopped = new Set<RunRecord['state']>(['needs-attention', 'failed', 'partly', 'given-up'])
const interruptions = new Set(['engine.node-offline', 'engine.task-lost', 'engine.doubt'])

/** A failed migration may leave its guest on either node. */
const isInterrupted = ({ problem, steps }: RunRecord): boolean =>
  interruptions.has(problem?.key ?? '') ||
  steps.some(
    ({ state, intent }) => state === 'failed' && intent?.act.kind === 'pve' && 'target' in intent.act.parameters,
  )

/** PVE keeps the lock of a failed rollback, and then refuses a retry. */
const wasLeftLocked = ({ lock }: GuestRow, records: readonly RunRecord[]): boolean =>
  lock === 'rollback' && records.some(({ steps }) => steps.some(({ state }) => state === 'failed'))

/**
 * Where the guests of an interrupted run are, and the runs that recover them. Read from the current state each time, so
 * that each repair changes the result. null if the run was not interrupted.
 */
export function locateInterruptedGuests(
  record: RunRecord,
  children: readonly StoredRun[],
  { clusterView }: Viewer,
): Whereabouts | null {
  if (!stopped.has(record.state)) return null
  const records = [record, ...children.map((child) => child.record)]
  const named = records.flatMap(({ input, facts: readings }) => [...guestsIn(input), ...guestsIn(readings)])
  const { guests, nodes, tasks, memory } = clusterView.poller.clusterState()
  // A guest that a child run creates is only named as its subject.
  const subjects = children.flatMap(({ plan: { subject } }) => (subject.kind === 'guest' ? Number(subject.id) : []))
  const rows = [...new Set([...named.map(({ vmid }) => vmid), ...subjects])].flatMap((vmid) => {
    const row = guests.get(String(vmid))
    return (row && clusterView.view.access.row.guests(row)) ?? []
  })
  if (!records.some(isInterrupted) && !rows.some((row) => isOnOfflineNode(row) || wasLeftLocked(row, records)))
    return null
  const ran = (row: GuestRow) =>
    !records.some((candidate) => mayLackData(row, candidate)) &&
    (row.lostWithNode || named.some(({ vmid, ran: did }) => vmid === row.vmid && did))
  const migrationOf = ({ id }: GuestRow) =>
    [...tasks.values()].find(
      ({ subject, type, state, unconfirmed }) =>
        subject === id && type.endsWith('migrate') && state === 'running' && !unconfirmed,
    )
  /** The node on which the guest ran, if it does not start on its current one, which may lack a bridge or a device. */
  const homeOf = ({ id, vmid, node }: GuestRow) =>
    memory.failedToStart?.has(id)
      ? named.find(
          (guest) => guest.vmid === vmid && guest.ran && guest.node !== node && reachOf(nodes.get(guest.node)).isMember,
        )?.node
      : undefined
  return {
    guests: rows.map(toGuest),
    next: rows.flatMap((row) => repairOf(row, { ran: ran(row), migration: migrationOf(row), home: homeOf(row) })),
  }
}

/**
 * A guest that was to be removed, or whose node failed while its disks were copied. If it is on the target now, its
 * configuration was moved by hand, and the disks there may be half-written.
 */
function mayLackData({ vmid, node }: GuestRow, { runbook, input, problem, steps }: RunRecord): boolean {
  if (serverTraitsOf(runbook).abandonsGuest) return guestsIn(input).some((guest) => guest.vmid === vmid)
  return steps.some(({ proven, intent }) => {
    if (proven || intent?.act.kind !== 'pve' || problem?.key !== 'engine.node-offline') return false
    const { path, parameters, node: source } = intent.act
    const isCopied = JSON.stringify(path).includes(`/${vmid}/migrate`) && 'with-local-disks' in parameters
    return isCopied && parameters['target'] === node && problem.params?.['node'] === source
  })
}

/** Every runbook saves the guests that it has read with their VMID, and their status at that time. */
function guestsIn(value: Json): { vmid: number; ran: boolean; node: string }[] {
  if (typeof value !== 'object' || value === null) return []
  const fields = new Map<string, Json>(Object.entries(value))
  const vmid = fields.get('vmid')
  const node = fields.get('node')
  const ran = fields.get('status') === 'running'
  const own = typeof vmid === 'number' ? [{ vmid, ran, node: typeof node === 'string' ? node : '' }] : []
  return [...own, ...[...fields.values()].flatMap(guestsIn)]
}

const isOnOfflineNode = ({ unknown }: GuestRow): boolean => unknown === 'node-offline'

const toGuest = (row: GuestRow): RunGuest => ({
  vmid: row.vmid,
  name: row.name ?? row.id,
  node: row.node,
  state: stateOf(row),
})

function stateOf(row: GuestRow): RunGuest['state'] {
  if (isOnOfflineNode(row)) return 'offline'
  // The lock is in the configuration, so it is known before the new node has reported on the guest.
  if (row.lock !== null && row.lock !== 'suspended') return 'locked'
  if (row.unknown !== null) return 'unknown'
  return row.state === 'running' || row.state === 'stopped' ? row.state : 'unknown'
}

type History = { ran: boolean; migration: TaskRow | undefined; home: string | undefined }

/** HA recovers its own guests. Those on an offline node are recovered on its page, which knows their disks and backups. */
function repairOf(row: GuestRow, { ran, migration, home }: History): NextRun[] {
  const { vmid, name, state } = toGuest(row)
  // A migration whose target is gone keeps its lock until SSH gives up, which takes many minutes.
  if (state === 'locked' && migration)
    return [
      {
        runbook: 'guest-end-task',
        input: { vmid, upid: migration.id },
        title: say('end.title', { name, type: migration.type }),
      },
    ]
  if (state === 'locked') return [{ runbook: 'guest-clear-lock', input: { vmid }, title: say('lock.title', { name }) }]
  if (state !== 'stopped' || !ran || row.template || row.ha !== null) return []
  const start: NextRun = {
    runbook: 'guest-power',
    input: { vmid, action: 'start' },
    title: say('power.title-start', { name }),
  }
  if (home === undefined) return [start]
  const title = say('migrate.title', { name, target: home })
  return [{ runbook: 'guest-migrate', input: { vmid, target: home }, title }, start]
}
