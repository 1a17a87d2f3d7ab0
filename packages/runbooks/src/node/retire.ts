import type * as z from 'zod'
import { block, defineRunbook, listChecks, ok } from '../define-runbook.ts'
import { say } from '../say.ts'
import { upgradeReadings } from '../stored-readings.ts'
import { drainChecks, drainRuns, DrainInput, readDrain, type DrainReadings } from './drain.ts'
import { migrationTargetsOf } from './moves.ts'
import { nodePower } from './power.ts'

type Readings = DrainReadings & {
  /** The expected readings of the shutdown after the guests have been moved. */
  shutdown: ReturnType<typeof JSON.parse>
}

/**
 * The first half of removing an online node: its guests are moved, then it is shut down. Only a node that is off can be
 * removed, and references to it are only read then.
 */
export const nodeRetire = defineRunbook<z.infer<typeof DrainInput>, Readings>({
  id: 'node-retire',
  input: DrainInput,
  async read(input, pve) {
    const [emptying, shutdown] = await Promise.all([
      readDrain(input, pve),
      nodePower.read({ node: input.node, command: 'shutdown' }, pve),
    ])
    return { ...emptying, shutdown: { ...Object(shutdown), guests: [], tasks: [] } }
  },
  resolveInput: (input, { moves }) => ({ ...input, targets: migrationTargetsOf(moves) }),
  stored: {
    version: 2,
    upgrade: (old: Readings, { version, input }) => ({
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
