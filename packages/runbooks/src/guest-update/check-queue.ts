import type { TranslatableMessage } from '@steward/contracts'
import type { PveReader } from '../pve-reader.ts'
import type { Step } from '../step.ts'
import { isPassing } from './count.ts'

const longestWaitSec = 3600
const retrySec = 60

type Check = (vmid: number, pve: PveReader) => Promise<TranslatableMessage | null>
type Attempt = { obstacle: TranslatableMessage | null; firstAt: number; at: number }
type Waiting = Pick<Step, 'verify' | 'abortReason' | 'continuesAfterFailure' | 'waitSec'>

const isFinal = ({ obstacle, firstAt, at }: Attempt): boolean => !isPassing(obstacle) || at - firstAt >= longestWaitSec

/**
 * Lets the step of a busy guest wait for it. Steps run in order, so it checks the later guests meanwhile, whose steps
 * then only report the result.
 */
export function createCheckQueue(vmids: readonly number[], check: Check): (vmid: number) => Waiting {
  const attempts = new Map<number, Attempt>()
  function isDue(vmid: number, now: number): boolean {
    const last = attempts.get(vmid)
    return !last || (!isFinal(last) && Math.abs(now - last.at) >= retrySec)
  }
  return (vmid) => ({
    async verify(pve) {
      const own = attempts.get(vmid)
      if (own && isFinal(own)) return own.obstacle
      const [next] = vmids
        .slice(vmids.indexOf(vmid))
        .filter((other) => isDue(other, pve.now()))
        .toSorted((a, b) => (attempts.get(a)?.at ?? 0) - (attempts.get(b)?.at ?? 0))
      if (next !== undefined) {
        const obstacle = await check(next, pve)
        attempts.set(next, { obstacle, firstAt: attempts.get(next)?.firstAt ?? pve.now(), at: pve.now() })
      }
      return attempts.get(vmid)?.obstacle ?? null
    },
    async abortReason() {
      const own = attempts.get(vmid)
      return own && isFinal(own) ? own.obstacle : null
    },
    continuesAfterFailure: true,
    waitSec: 2 * longestWaitSec,
  })
}
