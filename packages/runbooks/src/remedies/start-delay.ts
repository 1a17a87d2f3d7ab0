import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { defineRunbook, listChecks, noImpact, warn } from '../define-runbook.ts'
import { powerStep } from '../guest/power/step.ts'
import { Vmid } from '../shared/guest/read-guest.ts'
import { guestAclPath } from '../permissions.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'

const key = 'startall-onboot-delay'
/** pve-manager: PVE/NodeConfig.pm */
const longestSec = 300
const addedSec = 120

/** `vmids` are started in this order. */
const Input = z.object({ node: nodeName, vmids: z.array(Vmid).max(500).default([]) })
type Readings = { delay: number; quorate: boolean | null; guests: readonly GuestNow[] }

const readDelay = async (node: string, pve: PveReader) =>
  Number((await pve.get('/nodes/{node}/config', { node }))[key] ?? 0)

/** Makes a node wait longer for its storages at boot, and starts the guests that came too early. */
export const nodeStartDelay = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'node-start-delay',
  input: Input,
  locks: (_, { guests }) => guests.map(({ vmid }) => ({ kind: 'guest', id: String(vmid) })),
  async read({ node, vmids }, pve) {
    const found = await Promise.all([...new Set(vmids)].map((vmid) => pve.guest.find(vmid)))
    return {
      delay: await readDelay(node, pve),
      quorate: await pve.cluster.quorate(node),
      guests: found.flatMap((guest) =>
        guest?.node === node && guest.status === 'stopped' && !guest.template ? [guest] : [],
      ),
    }
  },
  title: ({ node }) => say('start-delay.title', { node }),
  checks: (_, readings) =>
    listChecks(quorateCheck(readings), readings.delay >= longestSec && warn('longest', say('start-delay.longest'))),
  steps: ({ node }, { delay, guests }) => [
    delayStep(node, delay),
    ...guests.map((guest) => ({
      ...powerStep('start', guest, { config: 'present' }),
      id: `start-${guest.vmid}`,
      branch: String(guest.vmid),
    })),
  ],
  impact: () => ({ ...noImpact, says: say('start-delay.impact') }),
  permissions: [
    { privilege: 'Sys.Modify', on: '/' },
    (_, { guests }) => guests.map((guest) => ({ path: guestAclPath(guest), privilege: 'VM.PowerMgmt' })),
  ],
})

function delayStep(node: string, before: number): Step {
  const seconds = Math.min(longestSec, before + addedSec)
  const write = (delay: number) =>
    pveshAct('PUT /nodes/{node}/config', {
      path: { node },
      parameters: { ...(delay === 0 && { delete: key }), ...(delay > 0 && { [key]: String(delay) }) },
    })
  const verifyIs = (delay: number) => async (pve: PveReader) =>
    (await readDelay(node, pve)) === delay ? null : say('config.not-so', { keys: key })
  return {
    id: 'delay',
    title: say('start-delay.step', { seconds }),
    act: write(seconds),
    change: [{ what: key, from: String(before), to: String(seconds) }],
    isAlreadyDone: async (pve) => (await readDelay(node, pve)) >= seconds,
    verify: verifyIs(seconds),
    undo: { says: say('config.undo'), act: () => write(before), verify: verifyIs(before) },
  }
}
