import type { T } from '../messages/index.ts'
import { cleanText } from '../ui/index.ts'

const own = ['restarted', 'available', 'gone', 'online', 'offline', 'node-offline', 'cut-off', 'silent'] as const
const ofGuests = [
  'running',
  'stopped',
  'paused',
  'suspended',
  'prelaunch',
  'migrating',
  'shutdown',
  'io-error',
  'internal-error',
  'guest-panicked',
  'unknown',
] as const

/** The label of a stored state. An unknown state is shown as PVE's raw value. */
export function historyStateLabel(state: string, t: T): string {
  const mine = own.find((other) => other === state)
  if (mine) return t(`history:state-${mine}`)
  const guests = ofGuests.find((guest) => guest === state)
  return guests ? t(`facts:guest-${guests}`) : cleanText(state, 40).plain
}
