import type { GuestKind, TranslatableMessage } from '@steward/contracts'
import { isSettingEnabled } from '@steward/pve-format'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { pveshAct } from '../../template/calls.ts'
import type { ActText } from '../../text.ts'

/** `vmid` and `configPath` may only be known when the step runs. */
type Subject = { kind: GuestKind; node: string; vmid: () => number; configPath: ActText }

/** Turns off the flag with which PVE refuses to remove a guest. */
export function unprotectStep({ kind, node, vmid, configPath }: Subject, title: TranslatableMessage): Step {
  const isFree = async (pve: PveReader) =>
    !isSettingEnabled((await pve.guest.config({ kind, node, vmid: vmid() })).values, 'protection')
  return {
    id: 'unprotect',
    title,
    act: pveshAct('PUT', configPath, { node, parameters: { delete: 'protection' } }),
    isAlreadyDone: isFree,
    verify: async (pve) => ((await isFree(pve)) ? null : say('template.changed', { option: 'protection' })),
    undo: 'nothing-to-undo',
  }
}
