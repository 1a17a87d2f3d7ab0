import { jsonPropertiesOf } from '../text.ts'
import type { RunCheck } from '@steward/contracts'
import type * as z from 'zod'
import { block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { withOverrides } from '../effects/check.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { cephRetirementChecks } from '../shared/node/ceph-removal.ts'
import { checkLeavingBackups } from '../shared/node/local-backups.ts'
import { upgradeReadings, type WithOptional } from '../stored-readings.ts'
import { drainChecks, drainRuns, DrainInput, readDrain, type DrainReadings } from './drain.ts'
import { migrationTargetsOf } from './moves.ts'
import { nodePower } from './power.ts'

type Readings = DrainReadings & {
  /** The expected readings of the shutdown after the guests have been moved. */
  shutdown: ReturnType<typeof JSON.parse>
  /** About what else leaves with the node. */
  losses: readonly Pick<RunCheck, 'id' | 'level' | 'says'>[]
}

/**
 * The first half of removing an online node: its guests are moved, then it is shut down. Only a node that is off can be
 * removed, and references to it are only read then.
 */
export const nodeRetire = defineRunbook<z.infer<typeof DrainInput>, Readings>({
  id: 'node-retire',
  input: DrainInput,
  async read(input, pve, overrides = []) {
    const [emptying, shutdown] = await Promise.all([
      readDrain(input, pve),
      nodePower.read({ node: input.node, command: 'shutdown' }, pve),
    ])
    const losses = emptying.online ? withOverrides(await checkLosses(input.node, pve), overrides) : []
    return { ...emptying, losses, shutdown: { ...jsonPropertiesOf(shutdown), guests: [], tasks: [] } }
  },
  resolveInput: (input, { moves }) => ({ ...input, targets: migrationTargetsOf(moves) }),
  stored: {
    version: 3,
    upgrade: (old: WithOptional<Readings, 'losses'>, { version, input }) => ({
      losses: [],
      ...old,
      shutdown: upgradeReadings(nodePower, old.shutdown, { version, input: { node: input.node, command: 'shutdown' } }),
    }),
  },
  title: ({ node }) => say('retire.title', { node }),
  checks: ({ node }, readings) => {
    const stay = readings.moves.filter(({ target }) => target === null).map(({ name }) => name)
    return listChecks(
      drainChecks(node, readings).filter(({ id }) => id !== 'guests'),
      stay.length > 0 && block('first', say('retire.stay', { names: stay.join(', ') })),
      readings.losses,
      ok('next', say('retire.next', { node })),
    )
  },
  steps: () => [],
  batch({ node }, readings) {
    const moves = drainRuns(node, readings)
    return {
      runs: [
        ...moves,
        {
          id: 'off',
          runbook: 'node-power',
          input: { node, command: 'shutdown', empty: true },
          after: moves.flatMap(({ id }) => id ?? []),
          forecast: readings.shutdown,
        },
      ],
      atOnce: 2,
    }
  },
  remainder: (input) => ({ runbook: 'node-retire', input }),
  impact: () => ({ downtime: 'maybe', data: 'none', says: null }),
  confirm: ({ node }) => node,
  permissions: [{ privilege: 'Sys.Modify' }],
  next: ({ node }) => [{ runbook: 'node-remove', input: { node }, title: say('remove.title', { node }) }],
})

async function checkLosses(node: string, pve: PveReader): Promise<RunCheck[]> {
  // A join through Steward locks the node; this finds one that was started in PVE.
  const isJoining = (await pve.node.activeTasks(node)).some(({ type }) => type === 'clusterjoin')
  // Two nodes need the QDevice's vote to keep quorum without one of them.
  const hasSpareQdevice = (await pve.cluster.qdevice()) !== null && (await pve.cluster.nodes()).length > 2
  return listChecks(
    isJoining && block('join', say('retire.joining', { node })),
    hasSpareQdevice && { ...warn('qdevice', say('retire.qdevice', { node })), command: 'pvecm qdevice remove' },
    cephRetirementChecks(node, await pve.safety.cephDaemons()),
    await checkLeavingBackups(node, pve),
  ).map((check): RunCheck => (check.level === 'warning' ? { ...check, advisory: true } : check))
}
