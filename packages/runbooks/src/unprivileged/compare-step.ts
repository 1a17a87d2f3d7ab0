import type { TranslatableMessage } from '@steward/contracts'
import { baselineOf, describeBaseline, isEmptyBaseline } from '../guest-update/health.ts'
import { accessObstacle } from '../guest-update/access.ts'
import { judgeSample, takeSample } from '../guest-update/sample.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import type { Baseline } from '../reader/guest-update.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import type { Step } from '../step.ts'

/** What works in a running guest, as far as Steward may look. Null if it sees nothing. */
export async function readBaseline(
  guest: GuestNow,
  pve: PveReader,
): Promise<{ baseline: Baseline | null; hasDocker: boolean; wasAsked: boolean }> {
  if (guest.status !== 'running') return { baseline: null, hasDocker: false, wasAsked: false }
  const url = pve.guestUpdate.workingWebPage(guest.vmid)
  const wasAsked = (await accessObstacle(guest, pve)) === null
  const health = wasAsked ? await pve.guestUpdate.health(guest) : null
  const sample = { health, page: url === null ? null : ({ url, state: 'up' } as const) }
  const baseline = baselineOf(sample, sample)
  return {
    baseline: isEmptyBaseline(baseline) ? null : baseline,
    hasDocker: baseline.units.some((unit) => unit.startsWith('docker')),
    wasAsked,
  }
}

/** A service that is missing is the result, and no failure: the user decides between repairing it and going back. */
export function compareStep(guest: GuestNow, before: Baseline): Step {
  let works: TranslatableMessage | null = null
  return {
    id: 'compare',
    title: say('unprivileged.step-compare'),
    act: null,
    optional: true,
    waitSec: 180,
    async verify(pve) {
      const sample = await takeSample(guest, before.webPage, pve)
      const verdict = await judgeSample(guest, { before, sample, hasBooted: true }, pve)
      if (verdict.kind === 'broken') return say('unprivileged.broken', { names: listNames(verdict.lost) })
      if (verdict.kind === 'unknown')
        return verdict.undecided
          ? say('unprivileged.differs', { names: listNames(verdict.undecided) })
          : say('unprivileged.unseen')
      works = say('unprivileged.works', { services: describeBaseline(before) })
      return null
    },
    remark: async () => works,
    undo: 'nothing-to-undo',
  }
}
