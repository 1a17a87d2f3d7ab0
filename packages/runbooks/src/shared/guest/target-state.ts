import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { TargetState } from '../../step.ts'

/**
 * The `targetState` of steps that remove or overwrite a guest. A restored guest may have the same configuration as
 * before.
 */
export const guestTargetState = ({ vmid, name }: Pick<GuestNow, 'vmid' | 'name'>): TargetState => ({
  says: say('engine.other-guest', { name }),
  async now(pve: PveReader) {
    const now = await pve.guest.find(vmid)
    if (!now) return null
    const { digest } = await pve.guest.config(now)
    return { is: `${now.kind} ${now.node} ${digest}`, by: (await pve.guest.lastTask(now))?.upid ?? null }
  },
})
