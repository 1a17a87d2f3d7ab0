import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, inform, ok, warn, type Batch } from '../define-runbook.ts'
import { Vmid } from '../shared/guest/read-guest.ts'
import type { PveReader } from '../pve-reader.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import {
  findHaMoves,
  findMoves,
  migrationRuns,
  unmovableGuestChecks,
  MigrationTargets,
  migrationTargetsOf,
  type GuestMove,
} from './moves.ts'

export type DrainReadings = {
  online: boolean
  quorate: boolean | null
  moves: readonly GuestMove[]
  /** Guests that HA moves. */
  managed: readonly string[]
  /** Whether Steward itself runs on the node. */
  self: boolean
}

export const DrainInput = z.object({ node: nodeName, targets: MigrationTargets.optional() })
type Input = z.infer<typeof DrainInput>

/** Moves all guests off a node: by migration, or by HA's maintenance mode. */
export const nodeDrain = defineRunbook<Input, DrainReadings>({
  id: 'node-empty',
  input: DrainInput,
  read: readDrain,
  resolveInput: (input, { moves }) => ({ ...input, targets: migrationTargetsOf(moves) }),
  title: ({ node }) => say('empty.title', { node }),
  checks: ({ node }, readings) => drainChecks(node, readings),
  steps: () => [],
  batch: ({ node }, readings) => ({ runs: drainRuns(node, readings), atOnce: 2 }),
  impact: () => ({ downtime: 'maybe', data: 'none', says: null }),
  permissions: [{ privilege: 'VM.Migrate' }],
  next: ({ node }, { moves, managed }) => {
    const vmids = moves.flatMap(({ vmid, target }) => (target === null ? [] : [vmid]))
    return [
      {
        runbook: 'node-refill' as const,
        input: { node, vmids, ha: managed.length > 0 },
        title: say('refill.title', { node }),
      },
    ]
  },
})

export async function readDrain({ node: name, targets }: Input, pve: PveReader): Promise<DrainReadings> {
  const [nodes, quorate] = await Promise.all([pve.cluster.nodes(), pve.cluster.quorate()])
  const online = nodes.some((node) => node.name === name && node.isMember)
  const guests = online ? await pve.node.guests(name) : []
  const others = nodes.filter((node) => node.name !== name && node.isMember && !node.maintenance)
  const [managed, own] = [guests.filter(({ ha }) => ha.managed), guests.filter(({ ha }) => !ha.managed)]
  const { moving, staying } = await findHaMoves(managed, others, pve)
  return {
    online,
    quorate,
    moves: [...(await findMoves(own, others, pve, targets)), ...staying],
    managed: moving.map((guest) => guest.name),
    self: pve.self.node === name,
  }
}

export function drainChecks(node: string, { online, quorate, moves, managed, self }: DrainReadings): RunCheck[] {
  if (!online) return [block('node', say('node-power.away', { node }))]
  const able = moves.filter(({ target }) => target !== null)
  return listChecks(
    quorateCheck({ quorate }),
    able.length === 0 && managed.length === 0 && block('guests', say('empty.none', { node })),
    managed.length > 0 && inform('ha', say('maintenance.moves', { count: managed.length, names: managed.join(', ') })),
    unmovableGuestChecks(moves),
    self && warn('self', say('empty.self', { node })),
  )
}

export const drainRuns = (node: string, { moves, managed }: DrainReadings): Batch['runs'] => [
  ...(managed.length > 0 ? [{ id: 'ha', runbook: 'node-maintenance' as const, input: { node, on: true } }] : []),
  ...migrationRuns(moves),
]

const BackInput = z.object({ node: nodeName, vmids: z.array(Vmid).max(500), ha: z.boolean() })
type BackReadings = { online: boolean; moves: readonly GuestMove[] }

/** Moves guests back that were moved off a node. */
export const nodeRefill = defineRunbook<z.infer<typeof BackInput>, BackReadings>({
  id: 'node-refill',
  input: BackInput,
  async read({ node, vmids }, pve) {
    const there = (await pve.cluster.nodes()).filter(({ name }) => name === node)
    const now = await Promise.all(vmids.map((vmid) => pve.guest.find(vmid)))
    const away = now.filter((guest) => guest !== null && guest.node !== node).filter((guest) => guest !== null)
    return { online: there.some(({ isMember }) => isMember), moves: await findMoves(away, there, pve) }
  },
  title: ({ node }) => say('refill.title', { node }),
  checks: ({ node, ha }, { online, moves }) =>
    online
      ? listChecks(
          ok('node', say('node-power.online', { node })),
          !ha && moves.every(({ target }) => target === null) && block('guests', say('refill.none', { node })),
          unmovableGuestChecks(moves),
        )
      : [block('node', say('node-power.away', { node }))],
  steps: () => [],
  batch: ({ node, ha }, { moves }) => ({
    runs: [
      ...(ha ? [{ id: 'ha', runbook: 'node-maintenance' as const, input: { node, on: false } }] : []),
      ...migrationRuns(moves),
    ],
    atOnce: 2,
  }),
  impact: () => ({ downtime: 'maybe', data: 'none', says: null }),
  permissions: [{ privilege: 'VM.Migrate' }],
})
