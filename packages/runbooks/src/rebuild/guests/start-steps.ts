import type { TranslatableMessage } from '@steward/contracts'
import { isSameGuest } from '@steward/pve-format'
import { storagesOfData } from '../../guest/backup/full-storage.ts'
import { powerStep } from '../../guest/power/step.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { accessCheckStep } from '../../storage/config/node-checks.ts'
import { whyNotMounted } from '../storages/steps.ts'
import { readListedGuests } from './candidates.ts'
import { editStep, ofGuest, readOwnConfig, stoppedGuest } from './guest-step.ts'
import type { Needs } from './needs.ts'
import { whyFull } from './room.ts'
import { isReleased, returns, type GuestPlan } from './read.ts'
import { whySecretsLack } from './secrets.ts'

/** A bind mount whose disk is not mounted would put the guest's files on the boot disk. */
export async function whyNeedsUnmet(
  pve: PveReader,
  node: string,
  { storages, sources }: Pick<Needs, 'storages' | 'sources'>,
): Promise<TranslatableMessage | null> {
  for (const storage of storages) {
    const reason = await accessCheckStep(storage, node).verify(pve, null)
    if (reason) return reason
  }
  return whyNotMounted(pve, node, sources)
}

async function findObstacle(pve: PveReader, node: string, guest: GuestPlan): Promise<TranslatableMessage | null> {
  const own = await readOwnConfig(pve, node, guest)
  if (!own) return say('rebuild.guest-changed', { name: guest.name })
  const lack = whySecretsLack(guest.missingSecrets ?? [], own)
  if (lack) return lack
  for (const { vmid, values } of await readListedGuests(pve, [guest.name])) {
    // The list lags behind a start.
    const copy = vmid !== guest.vmid && values && isSameGuest(values, guest.identity) && (await pve.guest.find(vmid))
    if (copy && copy.status !== 'stopped') return say('rebuild.hold-copy', { vmid, node: copy.node })
  }
  // A later restore may have filled the storage, and a guest that starts there loses its writes.
  return (await whyNeedsUnmet(pve, node, guest)) ?? whyFull(pve, node, storagesOfData(own))
}

function delayStep({ vmid, name, startup: { delaySec } }: GuestPlan): Step {
  const title = say('rebuild.step-delay', { name, seconds: delaySec })
  return {
    id: 'delay',
    title,
    act: null,
    verify: async (pve) => (((await pve.guest.find(vmid))?.uptime ?? 0) >= delaySec ? null : title),
    optional: true,
    waitSec: delaySec + 5,
    undo: 'nothing-to-undo',
  }
}

export function startSteps(node: string, guests: readonly GuestPlan[]): Step[] {
  const released = guests.filter(isReleased).toSorted((a, b) => a.startup.order - b.startup.order)
  return released.flatMap((guest, index) => {
    const { name, wasRunning, startsAtBoot } = guest
    const guard = (pve: PveReader) => findObstacle(pve, node, guest)
    const atBoot = editStep(node, guest, {
      id: 'onboot',
      title: say('rebuild.step-onboot', { name }),
      lines: { onboot: '1' },
    })
    return ofGuest(guest, [
      wasRunning && { ...powerStep('start', stoppedGuest(node, guest)), id: 'guest', guard },
      startsAtBoot && (wasRunning ? atBoot : { ...atBoot, guard }),
      wasRunning && guest.startup.delaySec > 0 && index < released.length - 1 && delayStep(guest),
    ])
  })
}

/** A member gets its guests' files back with the join, and would start them at its next boot. */
export const holdSteps = (node: string, guests: readonly GuestPlan[]): Step[] =>
  guests
    .filter(
      (guest) =>
        guest.isListed && guest.startsAtBoot && !guest.restore && (!returns(guest) || guest.obstacles.length > 0),
    )
    .flatMap((guest) =>
      ofGuest(guest, [
        editStep(node, guest, {
          id: 'hold',
          title: say('rebuild.step-hold', { name: guest.name }),
          lines: { onboot: '0' },
        }),
      ]),
    )
