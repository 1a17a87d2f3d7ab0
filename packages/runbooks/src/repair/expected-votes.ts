import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { membershipLock } from '../cluster/create.ts'
import { block, defineRunbook, listChecks, ok, warn, type NextRun } from '../define-runbook.ts'
import type { ClusterPartition, ConfiguredGuest, NodeLiveness, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { nodesOffDeclaration, nodeName, nodeOffCheck, nodeBackReason } from '../shared/node/node-off.ts'

const Input = z.object({
  /** Any of the remaining nodes: corosync informs the others that it reaches. */
  node: nodeName,
})
type Input = z.infer<typeof Input>
type Readings = {
  side: ClusterPartition | null
  /** Members that this side cannot reach. */
  missing: readonly { node: string; life: NodeLiveness }[]
  /** The votes on this side, which become the expected number. */
  votes: number
  shared: readonly string[]
  /** All remaining nodes are in HA's maintenance mode. */
  inMaintenance: boolean | null
  /** Guests that ran on the missing nodes, and have all their disks on shared storage. */
  movable: readonly { vmid: number; node: string }[]
}

/**
 * `pvecm expected`: gives quorum to the remaining nodes. If it is done on both sides of a split, every shared disk gets
 * two writers, so each missing node must fail to answer in every possible way, and a user must confirm that it is off.
 */
export const clusterExpected = defineRunbook<Input, Readings>({
  id: 'cluster-expected',
  input: Input,
  subject: () => membershipLock,
  async read({ node }, pve) {
    const side = await pve.node.partition(node)
    if (!side) return { side, missing: [], votes: 0, shared: [], inMaintenance: null, movable: [] }
    const gone = missingFrom(side)
    const [lives, device, storages, nodes, guests] = await Promise.all([
      Promise.all(gone.map((name) => pve.node.liveness(name))),
      votesOfDevice(pve, node, side),
      pve.storage.on(node),
      pve.cluster.nodes(),
      Promise.all(gone.map((name) => pve.node.configuredGuests(name))),
    ])
    const shared = storages.filter((storage) => storage.shared).map(({ storage }) => storage)
    return {
      side: { ...side },
      missing: gone.map((name, at) => ({ node: name, life: lives[at] ?? 'silent' })),
      votes: votesOf(side) + device,
      shared,
      movable: guests
        .flat()
        .filter((guest) => isMovable(guest, shared))
        .map((guest) => ({ vmid: guest.vmid, node: guest.node })),
      inMaintenance: side.online.every((name) =>
        nodes.some((candidate) => candidate.name === name && candidate.maintenance),
      ),
    }
  },
  stored: upgradeWithDefaults(3, { inMaintenance: null, movable: [] }),
  title: (_, { side, votes }) => (side ? say('expected.title', { count: votes }) : say('expected.title-silent')),
  checks: (input, readings) =>
    readings.side ? checksFor(readings, readings.side) : [block('node', say('expected.silent', { node: input.node }))],
  steps: (input, readings) =>
    readings.side ? [expectedStep(input, readings, readings.side), watchStep(input, readings.side)] : [],
  impact: () => ({ downtime: 'none', data: 'if-alive', says: say('expected.costs') }),
  confirm: (_, { missing }) => nodesOffDeclaration(missing.map(({ node }) => node)).text,
  declaration: (_, { missing }) => nodesOffDeclaration(missing.map(({ node }) => node)).says,
  permissions: [{ privilege: 'Sys.Modify', on: '/' }],
  next: nextRuns,
})

const isMovable = ({ ran, ha, disks }: ConfiguredGuest, shared: readonly string[]): boolean =>
  ran === true &&
  !ha.managed &&
  disks !== null &&
  disks.every(({ volid, cdrom }) => cdrom || shared.some((storage) => volid.startsWith(`${storage}:`)))

/** Quorum is only the means: the guests of the missing nodes are still down, and the nodes must return or go. */
function nextRuns({ node: target }: Input, { inMaintenance, missing, movable }: Readings): NextRun[] {
  const next: NextRun[] = []
  if (inMaintenance)
    next.push({
      runbook: 'node-maintenance',
      input: { node: target, on: false },
      title: say('maintenance.title-end', { node: target }),
    })
  for (const { node } of missing) {
    const guests = movable.filter((guest) => guest.node === node).map(({ vmid }) => ({ vmid, target }))
    const title = say('elsewhere.title-all', { node, count: guests.length })
    if (guests.length > 0) next.push({ runbook: 'node-start-elsewhere', input: { node, guests }, title })
  }
  for (const { node } of missing)
    next.push({ runbook: 'node-remove', input: { node }, title: say('expected.remove', { node }) })
  return next
}

export const missingFrom = ({ members, online }: ClusterPartition): string[] =>
  members.map(({ node }) => node).filter((node) => !online.includes(node))
export const votesOf = ({ members, online }: ClusterPartition): number =>
  members.reduce((sum, { node, votes }) => sum + (online.includes(node) ? votes : 0), 0)

/**
 * A QDevice that votes counts as present, and votequorum refuses a number below the votes that are present. With an odd
 * number of nodes, the QDevice has one vote less than there are nodes (pve-cluster: src/PVE/CLI/pvecm.pm).
 */
export async function votesOfDevice(pve: PveReader, node: string, { members }: ClusterPartition): Promise<number> {
  const device = await (await pve.at({ node })).cluster.qdevice()
  if (device?.state !== 'Connected') return 0
  return members.length % 2 === 0 ? 1 : members.length - 1
}

function checksFor({ missing, votes, shared, inMaintenance }: Readings, side: ClusterPartition): RunCheck[] {
  if (side.quorate) return [block('quorum', say('expected.quorate'))]
  if (missing.length === 0) return [block('members', say('expected.complete'))]
  const total = side.members.reduce((sum, member) => sum + member.votes, 0)
  const gone = missing.map(({ node }) => node)
  const recovered = side.ha.filter(({ node }) => gone.includes(node)).map(({ sid }) => sid)
  const guarded = side.ha.filter(({ node }) => !gone.includes(node)).map(({ sid }) => sid)
  return listChecks(
    ok('side', say('expected.side', { nodes: side.online.join(', '), count: votes, total })),
    missing.map(({ node, life }) => ({ ...nodeOffCheck(node, life), id: `off-${node}` })),
    shared.length > 0 && warn('shared', say('expected.shared', { storages: shared.join(', ') })),
    recovered.length > 0 &&
      warn(
        'ha',
        say(inMaintenance ? 'expected.ha-waits' : 'expected.ha', {
          names: recovered.join(', '),
          count: recovered.length,
        }),
      ),
    guarded.length > 0 && warn('watchdog', say('expected.watchdog', { names: guarded.join(', ') })),
  )
}

export function expectedStep(
  { node }: Input,
  { missing, votes }: Pick<Readings, 'missing' | 'votes'>,
  planned: ClusterPartition,
): Step {
  const gone = missing.map((other) => other.node)
  const decides = async (pve: PveReader) => (await pve.node.partition(node))?.quorate === true
  return {
    id: 'expected',
    title: say('expected.step', { count: votes }),
    act: {
      kind: 'shell',
      node,
      command: { name: 'pvecm-expected', votes },
      risk: say('risk.runs-twice', { nodes: gone.join(', '), count: gone.length }),
    },
    isAlreadyDone: decides,
    guard: async (pve) => (await nodeBackReason(pve, gone)) ?? (await sameSide(pve, node, planned)),
    verify: async (pve) => ((await decides(pve)) ? null : say('expected.still-none')),
    undo: { notPossible: say('expected.undo') },
  }
}

/** Nodes that come back now count again; until then, one more failure loses quorum again. */
function watchStep({ node }: Input, { online }: ClusterPartition): Step {
  return {
    id: 'watch',
    title: say('expected.watch'),
    act: null,
    verify: async (pve) => ((await pve.node.partition(node))?.quorate ? null : say('expected.still-none')),
    undo: 'nothing-to-undo',
    remark: () => Promise.resolve(say('expected.after', { nodes: online.join(', ') })),
  }
}

/** The expected votes depend on the nodes that are online, and are wrong if one has left or returned since. */
async function sameSide(pve: PveReader, node: string, planned: ClusterPartition): Promise<TranslatableMessage | null> {
  const now = await pve.node.partition(node)
  if (!now) return say('expected.silent', { node })
  return now.online.toSorted().join() === planned.online.toSorted().join() ? null : say('expected.changed')
}
