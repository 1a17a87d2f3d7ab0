import type { Step } from '../../step.ts'
import { say } from '../../say.ts'
import type { Readings } from './readings.ts'

// What is different when the shutdown runs by itself on battery: nobody is there to decide, and the power goes anyway.

/** HA does not disarm while it fences a dead node, which takes longer than the battery may have. */
const maxHaWaitSec = 90
const unlimitedSec = 365 * 86_400

/** A step that fails leaves its guests to their node's own shutdown. */
export const withoutStopping = (step: Step, isAboutHa: boolean): Step => ({
  ...step,
  optional: true,
  continuesAfterFailure: true,
  ...(isAboutHa && { waitSec: Math.min(step.waitSec ?? maxHaWaitSec, maxHaWaitSec) }),
})

/** Nodes that go off while the UPS has mains power stay off. Steward cancels the run once the power has proved stable. */
export const powerCheckStep = (): Step => ({
  id: 'power-check',
  title: say('cluster-shutdown.power-check'),
  act: null,
  verify: async (pve) => (pve.safety.powerCut()?.keepsNodesOn ? say('cluster-shutdown.power-back') : null),
  waitSec: unlimitedSec,
  undo: 'nothing-to-undo',
})

/** Takes over what an unfinished shutdown still had to bring back, because the run that replaces it finds that off. */
export function inheritFrom(previous: Readings | null, now: Readings): Readings {
  if (!previous) return now
  const isNew = ({ vmid }: { vmid: number }, known: readonly { vmid: number }[]) =>
    !known.some((guest) => guest.vmid === vmid)
  const running = [...now.running, ...previous.running.filter((guest) => isNew(guest, now.running))]
  const held = [...previous.held, ...now.held.filter((guest) => isNew(guest, [...previous.held, ...running]))]
  return {
    ...now,
    running: running.map((guest) => ({
      ...guest,
      isHa: guest.isHa || previous.running.some(({ vmid, isHa }) => isHa && vmid === guest.vmid),
    })),
    held,
    ha: previous.ha ?? now.ha,
    ceph:
      typeof now.ceph === 'object' && typeof previous.ceph === 'object'
        ? { ...now.ceph, noout: previous.ceph.noout }
        : now.ceph,
  }
}
