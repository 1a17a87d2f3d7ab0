import * as z from 'zod'
import { formatGuestList } from '../cluster/guests-to-move.ts'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import { Vmid } from '../shared/guest/read-guest.ts'
import type { ConfiguredGuest, NodeLiveness } from '../pve-reader.ts'
import { say } from '../say.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { nodesOffDeclaration, seemsOff, nodeName, nodeOffCheck } from '../shared/node/node-off.ts'

const Input = z.object({
  node: nodeName,
  guests: z
    .array(z.object({ vmid: Vmid, target: nodeName }))
    .min(1)
    .max(500),
})
type Input = z.infer<typeof Input>
type Left = Pick<ConfiguredGuest, 'vmid' | 'name' | 'ran'>
type Readings = {
  life: NodeLiveness
  /** Guests that were probably off when the node failed. */
  left: Left[]
}

const startedOf = ({ guests }: Input, { left }: Readings): Input['guests'] =>
  guests.filter(({ vmid }) => !left.some((guest) => guest.vmid === vmid))

/**
 * Starts the guests of a node that is off on other nodes: a user confirms once that it is off, and the check is
 * repeated for each guest.
 */
export const nodeStartElsewhere = defineRunbook<Input, Readings>({
  id: 'node-start-elsewhere',
  input: Input,
  read: async ({ node }, pve) => ({
    life: await pve.node.liveness(node),
    left: (await pve.node.configuredGuests(node))
      .filter(({ ran, template, ha }) => ran !== true && !template && !ha.managed)
      .map(({ vmid, name, ran }) => ({ vmid, name, ran })),
  }),
  stored: upgradeWithDefaults(2, { left: [] }),
  title: (input, readings) =>
    say('elsewhere.title-all', { node: input.node, count: startedOf(input, readings).length || input.guests.length }),
  checks(input, readings) {
    const { node } = input
    const { life, left } = readings
    const off = left.filter(({ ran }) => ran === false)
    const unknown = left.filter(({ ran }) => ran === null)
    return listChecks(
      // Each child run has its own warning that a missing answer is no proof.
      !seemsOff(life) && nodeOffCheck(node, life),
      startedOf(input, readings).length === 0 && block('guests', say('elsewhere.none-ran', { node })),
      off.length > 0 && inform('off-before', say('elsewhere.were-off', { node, names: formatGuestList(off) })),
      unknown.length > 0 &&
        warn('unknown-before', say('elsewhere.not-known', { node, names: formatGuestList(unknown) })),
    )
  },
  steps: () => [],
  batch: (input, readings) => ({
    runs: startedOf(input, readings).map(({ vmid, target }) => ({
      runbook: 'guest-start-elsewhere',
      input: { vmid, target, start: true },
      lanes: [`node/${target}`],
    })),
    atOnce: 2,
  }),
  impact: () => noImpact,
  confirm: ({ node }) => nodesOffDeclaration([node]).text,
  declaration: ({ node }, { life }) => nodesOffDeclaration([node], life).says,
  permissions: [{ privilege: 'Sys.Modify', on: '/' }],
})
