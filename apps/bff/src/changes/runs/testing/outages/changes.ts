import type { RunPlan } from '@steward/contracts'
import type { SeededRandom } from '../promises/draw.ts'
import { offeredRunbookIds, randomRequestFor, worldOf } from '../promises/offers.ts'
import { params } from '../world.ts'
import { obstaclesOf, type OutageLab, type LabRequest } from './lab.ts'
import { planJoin, removeNode } from './recover.ts'

/** A change to guests; those that involve two nodes are drawn more often. */
export async function drawGuestChange(lab: OutageLab, draw: SeededRandom): Promise<RunPlan> {
  const [truth, guests, nodes, storages] = await Promise.all([
    lab.truth(),
    lab.root.call('listGuests', { params }),
    lab.root.call('listNodes', { params }),
    lab.root.call('listStorages', { params }),
  ])
  const world = worldOf({ guests: byId(guests.rows), nodes: byId(nodes.rows), storages: byId(storages.rows) }, truth)
  return firstPossible(lab, () => {
    const runbook = draw.one(['guest-migrate', 'node-empty', draw.one(offeredRunbookIds), draw.one(offeredRunbookIds)])
    return runbook === 'node-empty'
      ? { runbook, input: { node: draw.one(truth.nodes).name } }
      : randomRequestFor(runbook, draw, world)
  })
}

/** PVE lists rows in any order, but a seed has to draw the same change each time. */
const byId = <Row extends { id: string }>(rows: readonly Row[]): Row[] =>
  rows.toSorted((a, b) => (a.id < b.id ? -1 : 1))

type DrawInput = (node: string, lab: OutageLab, draw: SeededRandom) => object | Promise<object>

const nodeChanges: Readonly<Record<string, DrawInput>> = {
  'node-power': (node) => ({ node, command: 'reboot' }),
  'node-maintenance': (node) => ({ node, on: true }),
  'node-update': (node, _, draw) => ({ node, runningGuests: draw.one(['migrate', 'shutdown']) }),
  'cluster-update': (_node, _lab, draw) => ({ runningGuests: draw.one(['migrate', 'shutdown']) }),
  async 'network-apply'(node, lab) {
    await lab.simulator.event('network-stage', { node, iface: 'vmbr9', set: { type: 'bridge', autostart: 1 } })
    return { node }
  },
  async 'corosync-edit'(node, lab) {
    const { nodes } = await lab.truth()
    return { members: nodes.map(({ name, ip }) => ({ name, votes: name === node ? 2 : 1, links: { 0: ip } })) }
  },
}

/** The runbooks that are drawn here, besides those of `offers.ts`. */
export const outageRunbookIds = ['node-empty', 'cluster-join', ...Object.keys(nodeChanges)]

/**
 * Draws a change to a node. A reboot, an update, a change of the network or of corosync.conf, or a join, after what it
 * needs has been prepared.
 */
export async function drawNodeChange(lab: OutageLab, draw: SeededRandom): Promise<RunPlan> {
  const { nodes } = await lab.truth()
  // If the only other member dies, no cluster is left to repair.
  if (nodes.length > 2 && draw.chance(0.25)) return prepareJoin(lab, draw.one(nodes).name)
  return firstPossible(lab, async () => {
    const [runbook, drawInput] = draw.one(Object.entries(nodeChanges))
    return { runbook, input: await drawInput(draw.one(nodes).name, lab, draw) }
  })
}

async function prepareJoin(lab: OutageLab, node: string): Promise<RunPlan> {
  await lab.simulator.event('node-reinstall', { node })
  await removeNode(lab, node)
  const { runbook, input } = await planJoin(lab, node)
  let obstacles = ''
  const plan = await lab.within(90, async () => {
    const made = await lab.plan(runbook, input)
    obstacles = obstaclesOf(made)
    return !made.blocked && made
  })
  if (!plan) throw new Error(`${node} cannot join: ${obstacles}`)
  // The input in a plan has no passwords.
  return { ...plan, input: Object(input) }
}

async function firstPossible(
  lab: OutageLab,
  next: () => LabRequest | null | Promise<LabRequest | null>,
): Promise<RunPlan> {
  for (let tries = 0; tries < 200; tries += 1) {
    const request = await next()
    const plan = request && (await lab.plan(request.runbook, request.input).catch(() => null))
    if (plan && !plan.blocked && plan.steps.every(({ act }) => act.kind !== 'person')) return plan
  }
  throw new Error('no change is possible in this world')
}
