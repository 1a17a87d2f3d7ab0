import type { TranslatableMessage } from '@steward/contracts'
import { isSameGuest, parseDisk, type ConfigValues } from '@steward/pve-format'
import { pveshAct } from '../../acts.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import type { GuestPlan } from './read.ts'

/** A guest that fails does not hold back the others. */
export const ofGuest = ({ vmid }: Pick<GuestPlan, 'vmid'>, steps: readonly (Step | false)[]): Step[] =>
  steps.flatMap((step) => (step ? { ...step, id: `${step.id}-${vmid}`, branch: `guest ${vmid}` } : []))

export const stoppedGuest = (node: string, { vmid, kind, name }: GuestPlan): GuestNow => ({
  vmid,
  kind,
  name,
  node,
  status: 'stopped',
  qmp: null,
  qemuAnswers: true,
  lock: null,
  template: false,
  uptime: 0,
  ha: { managed: false, state: null },
  memory: 0,
  tags: '',
})

/** null unless the guest under this VMID is the planned one, on this node. */
export async function readOwnConfig(pve: PveReader, node: string, guest: GuestPlan): Promise<ConfigValues | null> {
  const now = await pve.guest.find(guest.vmid)
  if (now?.node !== node || now.kind !== guest.kind) return null
  const { values } = await pve.guest.config(now)
  return isSameGuest(values, guest.identity) === false ? null : values
}

type Edit = { id: string; title: TranslatableMessage; lines: Readonly<Record<string, string>> }

export function editStep(node: string, guest: GuestPlan, { id, title, lines }: Edit): Step {
  async function verify(pve: PveReader) {
    const values = await readOwnConfig(pve, node, guest)
    // PVE reorders the options of a line.
    const firstOf = (line = '0') => parseDisk('', line).volume
    const wrong = Object.keys(lines).filter((key) => !values || firstOf(values[key]) !== firstOf(lines[key]))
    return wrong.length === 0 ? null : say('config.not-so', { keys: wrong.join(', ') })
  }
  return {
    id,
    title,
    act: pveshAct('PUT /nodes/{node}/{kind}/{vmid}/config', {
      path: { node, kind: guest.kind, vmid: guest.vmid },
      parameters: lines,
    }),
    isAlreadyDone: async (pve) => (await verify(pve)) === null,
    guard: async (pve) =>
      (await readOwnConfig(pve, node, guest)) ? null : say('rebuild.guest-changed', { name: guest.name }),
    verify,
    undo: 'nothing-to-undo',
  }
}
