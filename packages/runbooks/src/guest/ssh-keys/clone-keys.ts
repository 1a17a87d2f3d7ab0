import * as z from 'zod'
import { receiptPermission } from '../../channel/receipt.ts'
import { defineRunbook, noImpact } from '../../define-runbook.ts'
import type { RunRecord } from '../../engine/record.ts'
import * as field from '../../form/fields.ts'
import { refinementError } from '../../form/form.ts'
import { say } from '../../say.ts'
import { joinGuestNames, Vmid } from '../../shared/guest/read-guest.ts'
import { containerKeysStep, runningContainers, type Container } from './container-step.ts'

export const CloneKeysInput = z.object({
  node: field.node(),
  guests: z
    .array(z.object({ vmid: Vmid.describe('The VMID of the clone'), name: z.string().max(253).describe('Its name') }))
    .min(1)
    .max(50)
    .describe('The clones. Those that do not run on the node are left out'),
  keys: field.sshKeys(),
  keepHostKeys: field.toggle({ label: 'clone.keep-host-keys' }).optional(),
})

/** Gives new container clones on one node the user's keys, and host keys of their own. */
export const containerCloneKeys = defineRunbook<z.infer<typeof CloneKeysInput>, { guests: Container[] }>({
  id: 'container-clone-keys',
  traits: { sshKeysIn },
  input: CloneKeysInput.refine(
    ({ keys, keepHostKeys }) => keys.length > 0 || !keepHostKeys,
    refinementError(say('rule.wrong'), 'keys'),
  ),
  locks: ({ node }) => [{ kind: 'node', id: node, shared: true }],
  async read({ node, guests }, pve) {
    // No clone exists while its batch is planned. Later, one that has failed must not keep the key from the others.
    const running = await runningContainers(node, guests, pve)
    return { guests: running.length > 0 ? running : guests }
  },
  title: ({ guests }) => say('ssh-key.title-clones', { names: joinGuestNames(guests) }),
  checks: () => [],
  steps: ({ node, keys, keepHostKeys }, { guests }) => [
    containerKeysStep({ node, guests, keys, user: 'root', renewsHostKeys: !keepHostKeys }),
  ],
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.Syslog' }, ({ node }) => [receiptPermission(node)]],
})

const Keys = CloneKeysInput.pick({ keys: true })
const Served = CloneKeysInput.pick({ guests: true })

function sshKeysIn({ state, input, facts }: RunRecord, vmid: number): string[] | null {
  const isServed = Served.safeParse(facts).data?.guests.some((guest) => guest.vmid === vmid)
  return state === 'succeeded' && isServed ? (Keys.safeParse(input).data?.keys ?? null) : null
}
