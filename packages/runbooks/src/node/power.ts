import { propertiesOf, type RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { advise, block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import { nodeAclPath } from '../permissions.ts'
import type { GuestNow, LiveTask, PveReader, NodeNow } from '../pve-reader.ts'
import { PveUnreachable } from '../reader/errors.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import { type Json } from '../text.ts'
import { hasBootedSince } from './boot.ts'
import { startsAtBoot } from './cluster-shutdown/acts.ts'
import { cephChecks, cephLocks, cephSteps, readCephBefore, upgradeCeph, type CephBeforeReboot } from './ceph.ts'
import { readShutdownPolicy, type ShutdownPolicy } from '../shared/node/shutdown-policy.ts'

const Input = z.object({
  node: z.string().regex(/^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/),
  command: z.enum(['reboot', 'shutdown']),
  /** The node was emptied for this: a guest that has arrived since stops the run. */
  empty: z.literal(true).optional(),
})
type Input = z.infer<typeof Input>
type Readings = {
  node: NodeNow | null
  guests: readonly GuestNow[]
  tasks: readonly LiveTask[]
  policy: ShutdownPolicy | null
  /** The user may see every guest. */
  allSeen: boolean
  uptime: number | null
  /** The state of Ceph; only read for a reboot. */
  ceph: CephBeforeReboot | null
  /** Set if HA is disarmed, and has running guests on the node. */
  disarmed?: 'freeze' | 'ignore'
  /** Set if no other node is online to take HA's guests. */
  isLast?: true
  /** The running guests that nothing starts after a reboot, if there are any. */
  staysOff?: readonly number[]
}

/**
 * Restarts or shuts down a node, after a forecast: guests that stop, guests that HA moves, and the effect on quorum.
 */
export const nodePower = defineRunbook<Input, Readings>({
  id: 'node-power',
  input: Input,
  async read({ node: name, command }, pve) {
    const nodes = await pve.cluster.nodes()
    const node = nodes.find((candidate) => candidate.name === name) ?? null
    if (!node?.isMember)
      return {
        node: node && { ...node },
        guests: [],
        tasks: [],
        policy: null,
        allSeen: true,
        uptime: null,
        ceph: null,
      }
    const [guests, tasks, uptime, policy] = await Promise.all([
      pve.node.guests(name),
      pve.node.activeTasks(name),
      pve.node.uptime(name),
      readShutdownPolicy(pve),
    ])
    const hasHaGuests = guests.some(({ status, ha }) => status === 'running' && ha.managed)
    const disarmed = hasHaGuests && (await pve.safety.ha())?.disarmed
    const staysOff = command === 'reboot' ? await readGuestsStayingOff(guests, pve) : []
    return {
      node: { ...node },
      ...(staysOff.length > 0 && { staysOff }),
      ...(disarmed && { disarmed }),
      ...(!hasOtherNode(nodes, name) && { isLast: true }),
      guests: [...guests],
      tasks: [...tasks],
      policy,
      uptime,
      ceph: command === 'reboot' ? await readCephBefore(name, pve) : null,
      allSeen: pve.may('/vms', 'VM.Audit'),
    }
  },
  stored: {
    version: 2,
    upgrade: (old: WithOptional<Readings, 'ceph'>) => ({ ...old, ceph: upgradeCeph(old.ceph) }),
  },
  title: ({ node, command }) => say(`node-power.title-${command}`, { node }),
  checks: (input, readings) =>
    listChecks(
      nodeCheck(input, readings),
      readings.node?.isMember && forecast(input, readings),
      cephChecks(readings.ceph),
    ),
  locks: (_, { ceph }) => cephLocks(ceph),
  steps(input, readings) {
    const { before, after } = cephSteps(input.node, readings.ceph)
    return [...before, nodePowerStep(input, readings), ...after]
  },
  impact: ({ command }, { node, guests, policy, disarmed, isLast }) => {
    const movesAway = !disarmed && haOutcome(command, { policy, node }, isLast) === 'moves'
    const stops = guests.some((guest) => guest.status === 'running' && !(guest.ha.managed && movesAway))
    return {
      downtime: !stops ? 'none' : command === 'reboot' ? 'restart' : 'off',
      data: stops ? 'unsaved-work' : 'none',
      says: stops ? say(command === 'reboot' ? 'node-power.costs-reboot' : 'node-power.costs') : null,
    }
  },
  confirm: ({ node }) => node,
  permissions: [{ privilege: 'Sys.PowerMgmt', on: nodeAclPath, beforeReading: true }],
})

async function readGuestsStayingOff(guests: readonly GuestNow[], pve: PveReader): Promise<number[]> {
  const running = guests.filter(({ status, ha }) => status === 'running' && !ha.managed)
  const starts = await Promise.all(running.map((guest) => startsAtBoot(guest, pve)))
  return running.filter((_, index) => starts[index] === false).map(({ vmid }) => vmid)
}

function nodeCheck({ node: name }: Input, { node }: Readings): RunCheck[] {
  if (!node) return [block('node', say('node-power.missing', { node: name }))]
  return [
    node.isMember
      ? ok('node', say('node-power.online', { node: name }))
      : block('node', say('node-power.away', { node: name })),
  ]
}

/**
 * With every policy except one, HA stops all its guests on the node, for a reboot too; the policies differ in who
 * starts them again. In maintenance mode the policy does not apply (pve-ha-manager: src/PVE/HA/LRM.pm,
 * shutdown_request).
 */
function haOutcome(command: Input['command'], { policy, node }: Pick<Readings, 'policy' | 'node'>, isLast = false) {
  if (isLast) return 'waits'
  if (node?.maintenance || policy === 'migrate') return 'moves'
  if (policy === null) return 'unknown'
  return policy === 'freeze' || (policy === 'conditional' && command === 'reboot') ? 'waits' : 'recovers'
}

function forecast(
  { node: name, command }: Input,
  { node, guests, tasks, policy, allSeen, disarmed, isLast, staysOff }: Readings,
): RunCheck[] {
  const running = guests.filter((guest) => guest.status === 'running')
  const stays = running.filter((guest) => disarmed || !guest.ha.managed)
  const byHa = running.filter((guest) => !stays.includes(guest))
  const manual = running.filter(({ vmid }) => staysOff?.includes(vmid))
  const busy = tasks.filter((task) => !/proxy|shell/.test(task.type))
  return listChecks(
    !allSeen && warn('unseen', say('node-power.unseen', { node: name })),
    running.length === 0 && ok('guests', say('node-power.no-guests')),
    stays.length > 0 &&
      warn('guests', say('node-power.guests-stop', { count: stays.length, names: joinGuestNames(stays) })),
    manual.length > 0 &&
      advise('stays-off', say('node-power.stays-off', { count: manual.length, names: joinGuestNames(manual) })),
    byHa.length > 0 &&
      warn(
        'ha',
        say(`node-power.ha-${haOutcome(command, { policy, node }, isLast)}`, {
          count: byHa.length,
          names: joinGuestNames(byHa),
        }),
      ),
    busy.map((task) => warn(`task-${task.upid}`, say('node-power.task', { type: task.type, user: task.user }))),
  )
}

export function nodePowerStep({ node, command, empty }: Input, { uptime }: Pick<Readings, 'uptime'>): Step {
  return {
    id: command,
    title: say(`node-power.step-${command}`),
    act: pveAct('POST /nodes/{node}/status', {
      path: { node },
      parameters: { command },
      shell: ['systemctl', command === 'reboot' ? 'reboot' : 'poweroff'],
    }),
    effects: [{ kind: 'stops-node', node, ownGuestMoves: empty === true, staysOff: command === 'shutdown' }],
    neverRepeat: say('node-power.once'),
    async guard(pve) {
      const running = empty ? (await pve.node.guests(node)).filter(({ status }) => status === 'running') : []
      return running.length === 0 ? null : say('node-power.came', { names: joinGuestNames(running) })
    },
    capture: async (pve): Promise<Json> => ({ uptime: uptime ?? 0, at: pve.now() }),
    verify: (pve, before) => (command === 'reboot' ? cameBack(pve, node, before) : isGone(pve, node, before)),
    // Allows for the firmware, for guests that shut down, and for 80 s of waiting for quorum at boot
    // (docs/dev/pve-behaviour.md §6.10).
    waitSec: 1200,
    undo: { notPossible: say(command === 'reboot' ? 'node-power.undo-reboot' : 'node-power.undo-shutdown') },
  }
}

async function cameBack(pve: PveReader, node: string, before: Json) {
  const { uptime = 0, at = 0 } = propertiesOf(before)
  const now = await pve.node.uptime(node)
  if (now === null) return say('node-power.still-away', { node })
  return now < Number(uptime) && now <= pve.now() - Number(at) + 5 ? null : say('node-power.not-yet', { node })
}

async function isGone(pve: PveReader, node: string, before: Json) {
  const stillUp = say('node-power.not-yet', { node })
  const { uptime = 0, at = pve.now() } = propertiesOf(before)
  const now = await pve.node.uptime(node)
  // Steward may have missed the time in between, or have been off with the node.
  if (now !== null)
    return hasBootedSince({ uptime: Number(uptime), at: Number(at) }, { uptime: now, at: pve.now() }) ? null : stillUp
  const nodes = await pve.cluster.nodes({ fresh: true })
  if (nodes.some(({ name, isMember }) => name === node && !isMember)) return null
  if (hasOtherNode(nodes, node)) return stillUp
  // No node is left to report it as offline. A second call distinguishes a slow node from one that is off.
  return pve.node.liveness(node).then(
    () => stillUp,
    (error: unknown) => (error instanceof PveUnreachable ? null : Promise.reject(error)),
  )
}

const hasOtherNode = (nodes: readonly NodeNow[], node: string): boolean =>
  nodes.some(({ name, isMember }) => isMember && name !== node)
