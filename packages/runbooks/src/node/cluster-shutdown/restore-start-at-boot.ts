import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact } from '../../define-runbook.ts'
import { guestAclPath } from '../../permissions.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { Vmid } from '../../shared/guest/read-guest.ts'
import { startsAtBoot } from './acts.ts'
import type { GuestRef } from './readings.ts'
import { releaseStep } from './start-steps.ts'

const Input = z
  .object({ vmids: z.array(Vmid).min(1).describe('The guests') })
  .describe('Enable start at boot again where an aborted shutdown of everything has left it disabled')

/** `away`: the nodes that are still off, and have some of the guests. */
type Readings = { guests: readonly GuestRef[]; away: readonly string[] }

/** Scheduled when a shutdown of everything ends before a guest's node is back. It waits for that node. */
export const startAtBootRestore = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'start-at-boot-restore',
  input: Input,
  subject: () => ({ kind: 'cluster', id: 'start-at-boot' }),
  read: ({ vmids }, pve) => readGuests(vmids, pve),
  title: ({ vmids }) => say('cluster-shutdown.restore', { vmids: vmids.join(', ') }),
  checks: (_, { away }) =>
    listChecks(
      away.map((node) => ({ ...block(`node-${node}`, say('node-power.away', { node })), passes: true as const })),
    ),
  locks: (_, { guests }) => guests.map(({ vmid }) => ({ kind: 'guest', id: String(vmid) })),
  steps: (_, { guests }) => guests.map((guest) => ({ ...releaseStep(guest), undo: 'nothing-to-undo' })),
  impact: () => noImpact,
  isNeedless: (_, { guests, away }) => guests.length + away.length === 0,
  permissions: [
    { privilege: 'VM.Config.Options' },
    ({ vmids }) => vmids.map((vmid) => ({ path: guestAclPath({ vmid }), privilege: 'VM.Config.Options' })),
  ],
})

async function readGuests(vmids: readonly number[], pve: PveReader): Promise<Readings> {
  const nodes = await pve.cluster.nodes()
  const guests: GuestRef[] = []
  const away = new Set<string>()
  for (const vmid of vmids) {
    const found = await pve.guest.configured(vmid)
    if (!found) continue
    const guest = { vmid, kind: found.kind, node: found.node, name: found.name }
    if (!nodes.some(({ name, isMember }) => name === guest.node && isMember)) away.add(guest.node)
    else if (!(await startsAtBoot(guest, pve))) guests.push(guest)
  }
  return { guests, away: [...away] }
}
