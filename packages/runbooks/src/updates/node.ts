import type { RunCheck } from '@steward/contracts'
import { block, defineRunbook, listChecks, inform, warn } from '../define-runbook.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import { findHaMoves, findMoves, migrationTargetsOf } from '../node/moves.ts'
import { nodeAclPath } from '../permissions.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { WithOptional } from '../stored-readings.ts'
import { cephChecks, cephLocks, readCephBefore, upgradeCeph } from '../node/ceph.ts'
import { UpdateForm, type UpdateReadings, type UpdateInput } from './readings.ts'
import { updateSteps } from './steps.ts'

/** Updates the packages of one node: its guests are moved meanwhile, or are off during the reboot. */
export const nodeUpdate = defineRunbook<UpdateInput, UpdateReadings>({
  id: 'node-update',
  changes: ['packages'],
  input: UpdateForm,
  form: { title: 'update.form-node' },
  read: readUpdate,
  resolveInput: (input, { passengers: movingGuests }) => ({
    ...input,
    targets: migrationTargetsOf(movingGuests.map(({ guest: { vmid }, target }) => ({ vmid, target }))),
  }),
  stored: {
    version: 2,
    upgrade: (old: WithOptional<UpdateReadings, 'pinned' | 'ceph'>) => ({
      pinned: null,
      ...old,
      ceph: upgradeCeph(old.ceph),
    }),
  },
  title: ({ node }) => say('update.title-node', { node }),
  checks: checksOf,
  locks: (_, { ceph }) => cephLocks(ceph),
  steps: updateSteps,
  impact: (_, { passengers: movingGuests }) => {
    const stops = movingGuests.some(({ guest, target }) => target === null || guest.kind === 'lxc')
    return { downtime: stops ? 'restart' : 'maybe', data: 'none', says: say('update.costs') }
  },
  // PVE does not migrate all local disks that have snapshots, so a save point could make such a guest stay.
  savePointGuests: (_, { passengers: movingGuests }) =>
    movingGuests.flatMap(({ guest, target, allowed }) =>
      target === null || allowed?.localDisks.length === 0 ? [guest.vmid] : [],
    ),
  confirm: ({ node }) => node,
  cancelNotice: ({ node }, hasSent) =>
    hasSent('mode') && !hasSent('mode-end') ? say('update.cancelled-in-maintenance', { node }) : null,
  alternatives: ({ node }, _, remarks) =>
    remarks.has('update.cancelled-in-maintenance')
      ? [{ runbook: 'node-maintenance', input: { node, on: false }, title: say('maintenance.title-end', { node }) }]
      : [],
  permissions: [
    { privilege: 'Sys.Modify', on: nodeAclPath, beforeReading: true },
    ({ node }, { passengers: movingGuests }) => [
      { path: `/nodes/${node}`, privilege: 'Sys.PowerMgmt' },
      ...movingGuests.map(({ guest: { vmid }, target }) => ({
        path: `/vms/${vmid}`,
        privilege: target === null ? 'VM.PowerMgmt' : 'VM.Migrate',
      })),
    ],
  ],
})

async function readUpdate(
  { node: name, runningGuests: away, targets }: UpdateInput,
  pve: PveReader,
): Promise<UpdateReadings> {
  const nodes = await pve.cluster.nodes()
  const online = nodes.some((node) => node.name === name && node.isMember)
  const [quorate, updates, reboot, running, tasks, uptime] = await Promise.all([
    pve.cluster.quorate(),
    online ? pve.node.updates(name) : [],
    online ? pve.node.rebootNeeded(name) : null,
    online ? pve.node.guests(name).then((all) => all.filter(({ status }) => status === 'running')) : [],
    online ? pve.node.activeTasks(name) : [],
    online ? pve.node.uptime(name) : null,
  ])
  const others = nodes.filter((node) => node.name !== name && node.isMember && !node.maintenance)
  const byHa = away === 'migrate' && others.length > 0
  const own = running.find(({ vmid }) => vmid === pve.self.vmid) ?? null
  const { moving: managed, staying } = await findHaMoves(
    running.filter(({ ha }) => byHa && ha.managed),
    others,
    pve,
  )
  const left = running.filter((guest) => !managed.includes(guest))
  const movable = left.filter((guest) => !staying.some(({ vmid }) => vmid === guest.vmid))
  const moves = away === 'migrate' ? await findMoves(movable, others, pve, targets) : []
  const targetOf = (guest: GuestNow) => moves.find(({ vmid }) => vmid === guest.vmid)?.target ?? null
  const movingGuests = await Promise.all(
    left
      .filter((guest) => guest !== own || targetOf(guest) !== null)
      .map(async (guest) => {
        const target = targetOf(guest)
        const allowed = target !== null && guest.kind === 'qemu' ? await pve.guest.migration(guest, target) : null
        return { guest: { ...guest }, target, allowed }
      }),
  )
  return {
    online,
    quorate,
    updates,
    reboot,
    ssh: online && (await pve.node.runCommand({ name: 'packages-state' }, name)) !== null,
    passengers: movingGuests,
    managed,
    pinned: managed.length > 0 ? staying.map(({ vmid }) => vmid) : [],
    own: own !== null && targetOf(own) === null && !managed.includes(own) ? own : null,
    storages: (await pve.storage.on(name)).filter(({ active }) => active).map(({ storage }) => storage),
    tasks: tasks.filter(({ type }) => !/proxy|shell/.test(type)),
    uptime,
    ceph: online ? await readCephBefore(name, pve) : null,
  }
}

function checksOf({ node, runningGuests }: UpdateInput, readings: UpdateReadings): RunCheck[] {
  const { online, quorate, updates, reboot, ssh, passengers: movingGuests, managed, tasks } = readings
  if (!online) return [block('node', say('node-power.away', { node }))]
  if (updates.length === 0 && reboot === false) return [block('packages', say('update.none', { node }))]
  const staying = movingGuests.filter(({ target }) => target === null).map(({ guest }) => guest)
  const pinned = staying.filter(({ vmid }) => readings.pinned?.includes(vmid))
  const stopping = staying.filter((guest) => !pinned.includes(guest))
  const moving = [...movingGuests.filter(({ target }) => target !== null).map(({ guest }) => guest), ...managed]
  return listChecks(
    quorateCheck({ quorate }),
    updates.length > 0
      ? inform('packages', say('update.packages', { node, count: updates.length }))
      : inform('packages', say('update.only-reboot', { node })),
    !ssh && warn('ssh', say('update.by-hand', { node })),
    moving.length > 0 && inform('moves', say('update.moves', { count: moving.length, names: joinGuestNames(moving) })),
    stopping.length > 0 &&
      warn(
        'stops',
        say(runningGuests === 'migrate' ? 'update.stays' : 'update.stops', {
          count: stopping.length,
          names: joinGuestNames(stopping),
        }),
      ),
    pinned.length > 0 && warn('pinned', say('update.pinned', { names: joinGuestNames(pinned) })),
    cephChecks(readings.ceph),
    tasks.map(({ upid, type, user }) => ({
      ...warn(`task-${upid}`, say('update.task', { context: 'node', node, type, user })),
      passes: true as const,
    })),
  )
}

/** Sorts nodes for an update. The one that runs Steward comes last, because the run stops while it is off. */
export const ownNodeLast = (nodes: readonly string[], own: string | null): string[] =>
  nodes.toSorted((a, b) => Number(a === own) - Number(b === own) || (a < b ? -1 : 1))
