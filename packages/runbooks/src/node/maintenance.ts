import type { TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, inform, ok } from '../define-runbook.ts'
import { nodeAclPath } from '../permissions.ts'
import type { GuestNow, NodeNow, PveReader } from '../pve-reader.ts'
import { nodeName, nodeFailedReason } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { findHaMoves, unmovableGuestChecks, type GuestMove } from './moves.ts'

const Input = z.object({ node: nodeName, on: z.boolean() })
type Input = z.infer<typeof Input>
type Readings = {
  node: NodeNow | null
  quorate: boolean | null
  /** Guests that HA moves off the node. */
  guests: readonly GuestNow[]
  /** HA guests that cannot be moved. */
  staying: readonly GuestMove[]
  /** Guests that HA moves back. */
  returning: readonly GuestNow[]
}

/**
 * HA's own maintenance mode: HA moves its guests off the node, and back when the mode ends
 * (docs/dev/pve-behaviour.md §4.15).
 */
export const nodeMaintenance = defineRunbook<Input, Readings>({
  id: 'node-maintenance',
  input: Input,
  async read({ node: name, on }, pve) {
    const [nodes, quorate] = await Promise.all([pve.cluster.nodes(), pve.cluster.quorate()])
    const node = nodes.find((candidate) => candidate.name === name) ?? null
    const readings = { node: node && { ...node }, quorate, guests: [], staying: [], returning: [] }
    if (!node?.isMember) return readings
    if (!on) {
      const { manager_status: status } = await pve.get('/cluster/ha/status/manager_status')
      const vmids = Object.entries(status?.service_status ?? {}).flatMap(([sid, service]) =>
        service.maintenance_node === name ? [Number(sid.split(':')[1])] : [],
      )
      const away = await Promise.all(vmids.toSorted((a, b) => a - b).map((vmid) => pve.guest.find(vmid)))
      return { ...readings, returning: away.filter((guest) => guest !== null) }
    }
    const managed = (await pve.node.guests(name)).filter(({ ha }) => ha.managed)
    const others = nodes.filter((candidate) => candidate !== node && candidate.isMember && !candidate.maintenance)
    const { moving, staying } = await findHaMoves(managed, others, pve)
    return { ...readings, guests: moving, staying }
  },
  stored: upgradeWithDefaults(2, { staying: [], returning: [] }),
  title: ({ node, on }) => say(on ? 'maintenance.title' : 'maintenance.title-end', { node }),
  checks: ({ node: name }, { node, quorate, guests, staying, returning }) => [
    node?.isMember
      ? ok('node', say('node-power.online', { node: name }))
      : block('node', say(node ? 'node-power.away' : 'node-power.missing', { node: name })),
    quorateCheck({ quorate }),
    ...[guests, returning].flatMap((moved) =>
      moved.length > 0 ? [inform('ha', say('maintenance.moves', { count: moved.length, names: namesOf(moved) }))] : [],
    ),
    ...unmovableGuestChecks(staying),
  ],
  steps: (input, { guests, returning }) => [
    maintenanceModeStep(input),
    ...(input.on ? [awaitHaMovedAwayStep(input, guests)] : []),
    ...(returning.length > 0 ? [awaitHaMovedBackStep(input.node, returning)] : []),
  ],
  impact: (_, { guests, returning }) => ({
    downtime: [...guests, ...returning].some(({ kind, status }) => kind === 'lxc' && status === 'running')
      ? 'restart'
      : 'none',
    data: 'none',
    says: null,
  }),
  permissions: [{ privilege: 'Sys.Modify', on: nodeAclPath }],
})

export function maintenanceModeStep({ node, on }: Input): Step {
  const isAsRequested = async (pve: PveReader) =>
    (await pve.get('/cluster/ha/status/current')).some(
      ({ id, status }) => id === `lrm:${node}` && status?.includes('maintenance'),
    ) === on
  return {
    id: 'mode',
    title: say(on ? 'maintenance.step' : 'maintenance.step-end', { node }),
    act: { kind: 'shell', node, command: { name: 'ha-maintenance', node, on } },
    isAlreadyDone: isAsRequested,
    verify: async (pve) => ((await isAsRequested(pve)) ? null : say('maintenance.not-yet', { node })),
    abortReason: async (pve) =>
      (await pve.node.liveness(node)) === 'online' ? null : say('engine.node-offline', { node }),
    waitSec: 60,
    undo: { notPossible: say(on ? 'maintenance.undo' : 'maintenance.undo-end') },
  }
}

/** HA moves one guest after another, with all of its memory. */
const moveSec = 3600

/** A guest is listed on its new node before its migration has ended, and a container is only started there afterwards. */
const isInUse = (guest: GuestNow): boolean =>
  guest.status === 'running' && guest.lock !== 'migrate' && (guest.ha.state ?? 'started') === 'started'

/** Waits until each guest that was running is in use again, on a node that `fits`. */
function arrivalOf(
  guests: readonly GuestNow[],
  fits: (node: string) => boolean,
): Pick<Step, 'act' | 'verify' | 'abortReason' | 'waitSec' | 'undo'> {
  const running = guests.filter(({ status }) => status === 'running')
  const read = async (pve: PveReader) =>
    (await Promise.all(running.map(({ vmid }) => pve.guest.find(vmid)))).filter((guest) => guest !== null)
  return {
    act: null,
    async verify(pve) {
      // A guest that a user has stopped meanwhile is not started again.
      const wanted = (await read(pve)).filter(
        ({ ha }) => ha.managed && !['stopped', 'disabled'].includes(ha.state ?? ''),
      )
      const left = wanted.filter(({ node }) => !fits(node))
      if (left.length > 0) return say('maintenance.left', { names: namesOf(left) })
      const starting = wanted.filter((guest) => !isInUse(guest))
      return starting.length === 0 ? null : say('maintenance.starting', { names: namesOf(starting) })
    },
    async abortReason(pve) {
      const failed = (await read(pve)).filter(({ ha }) => ha.state === 'error')
      return failed.length === 0 ? null : say('maintenance.error', { names: namesOf(failed) })
    },
    waitSec: moveSec,
    undo: 'nothing-to-undo',
  }
}

const namesOf = (guests: readonly GuestNow[]): string => guests.map(({ name }) => name).join(', ')

/** Waits until HA has moved `guests` off the node. */
export function awaitHaMovedAwayStep({ node }: Input, guests: readonly GuestNow[]): Step {
  const arrival = arrivalOf(guests, (there) => there !== node)
  return {
    id: 'emptied',
    title: say('maintenance.wait', { node }),
    ...arrival,
    abortReason: async (pve) => (await whenNoTargetIsLeft(pve, node)) ?? (await arrival.abortReason?.(pve)) ?? null,
  }
}

/** HA would keep the guests where they are until another node is back. */
async function whenNoTargetIsLeft(pve: PveReader, node: string): Promise<TranslatableMessage | null> {
  const others = (await pve.cluster.nodes()).filter(({ name }) => name !== node)
  const [first] = others
  return first && others.every(({ isMember }) => !isMember) ? nodeFailedReason(pve, first.name) : null
}

/** Waits until HA has moved `guests` back to the node after maintenance mode has ended. */
export function awaitHaMovedBackStep(node: string, guests: readonly GuestNow[]): Step {
  const arrival = arrivalOf(guests, (there) => there === node)
  return {
    id: 'returned',
    title: say('maintenance.wait-end', { node }),
    ...arrival,
    abortReason: async (pve) => (await nodeFailedReason(pve, node)) ?? (await arrival.abortReason?.(pve)) ?? null,
  }
}
