import { propertiesOf, type RunCheck, type RunPlan } from '@steward/contracts'
import { warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { withOverrides } from './check.ts'
import { checkQuorum } from './quorum.ts'

type Child = { child: { stage?: number | undefined }; plan: Pick<RunPlan, 'effects' | 'input'> }

/** A node that a child run takes down, or may cut off. */
type Outage = { node: string; position: number; stage: number | undefined; staysOff: boolean }

export const outagesOf = (children: readonly Child[]): Outage[] =>
  children.flatMap(({ child: { stage }, plan: { effects = [], input } }, position) =>
    effects.flatMap(({ kind, id: node }) =>
      node && (kind === 'stops-node' || kind === 'risks-vote')
        ? [{ node, position, stage, staysOff: propertiesOf(input).command === 'shutdown' }]
        : [],
    ),
  )

/** The other nodes that can be down during an outage: those that were shut down before it, and those beside it. */
function downDuring(own: Outage, all: readonly Outage[], atOnce: number): string[] {
  const others = all.filter(({ node, position }) => node !== own.node && position !== own.position)
  // A child run without a stage waits for none, and holds none back.
  const stagesAfter = ({ stage }: Outage) => (stage === undefined || own.stage === undefined ? 0 : stage - own.stage)
  const off = others.filter((other) => other.staysOff && (stagesAfter(other) || other.position - own.position) < 0)
  const beside = others.filter((other) => stagesAfter(other) === 0 && !off.includes(other))
  return [...nodesOf(off), ...nodesOf(beside).slice(0, atOnce - 1)]
}

const nodesOf = (outages: readonly Outage[]): string[] => [...new Set(outages.map(({ node }) => node))]

/**
 * Checks the outages of an ad-hoc batch together, because each child run is planned as if all other nodes stayed up.
 * The blocks have the override keys of the child runs, whose guards inherit them.
 */
export async function checkOutages(
  all: readonly Outage[],
  pve: PveReader,
  { atOnce, overrides = [] }: { atOnce: number; overrides?: readonly string[] | undefined },
): Promise<RunCheck[]> {
  const nodes = await pve.cluster.nodes()
  const outages = all.filter(({ node }) => nodes.some(({ name, isMember }) => name === node && isMember))
  const found = new Map<string, RunCheck>()
  for (const outage of outages) {
    const { node } = outage
    const together = downDuring(outage, outages, atOnce)
    if (together.length === 0) continue
    const { checks } = await checkQuorum(node, pve, { together })
    for (const { rules: _, ...check } of checks) {
      if (check.level === 'block') found.set(`${node}/${check.id}`, check)
      if (check.level === 'warning') found.set(check.id, { ...check, advisory: true })
    }
    // PVE asks Ceph about one daemon at a time.
    const ceph = await pve.safety.ceph(node)
    const hosts = ceph && ceph !== 'none' ? ceph.hosts.filter((host) => host === node || together.includes(host)) : []
    if (hosts.length > 1)
      found.set('ceph', { ...warn('ceph', say('safety.ceph-unknown', { node: hosts.join(', ') })), advisory: true })
  }
  return withOverrides(
    [...found].map(([id, check]) => ({ ...check, id: `${id}-together` })),
    overrides,
  )
}
