import type { GuestKind, TranslatableMessage } from '@steward/contracts'
import { isSettingEnabled } from '@steward/pve-format'
import { pveshAct } from '../../acts.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import type { Output } from '../../text.ts'

/** `vmid` may only be known when the step runs; until then, `plannedVmid` stands for it. */
type Subject = { kind: GuestKind; node: string; vmid: () => number; plannedVmid: number | Output<'vmid'> }

/** Turns off the flag with which PVE refuses to remove a guest. */
export function unprotectStep({ kind, node, vmid, plannedVmid }: Subject, title: TranslatableMessage): Step {
  const isFree = async (pve: PveReader) =>
    !isSettingEnabled((await pve.guest.config({ kind, node, vmid: vmid() })).values, 'protection')
  return {
    id: 'unprotect',
    title,
    act: pveshAct('PUT /nodes/{node}/{kind}/{vmid}/config', {
      path: { node, kind, vmid: plannedVmid },
      parameters: { delete: 'protection' },
    }),
    isAlreadyDone: isFree,
    verify: async (pve) => ((await isFree(pve)) ? null : say('template.changed', { option: 'protection' })),
    undo: 'nothing-to-undo',
  }
}
