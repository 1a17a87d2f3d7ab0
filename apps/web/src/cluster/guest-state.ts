import type { GuestRow, UnknownReason } from '@steward/contracts'
import { guestStartVerdict, guestVerdict, type GuestFacts } from '@steward/verdicts'
import { formatPercent } from '../format/index.ts'
import type { T } from '../messages/index.ts'
import type { StatusIconName, Tone } from '../ui/index.ts'

/** How a state is displayed: icon, colour, label, and the reason if one is known. */
export type StateDisplay = { mark: StatusIconName; tone: Tone; word: string; reason: string | null }

/** Whether the guest's node is unreachable, so that any request to it would only hang. */
export const isOnUnreachableNode = ({ unknown }: Pick<GuestRow, 'unknown'>): boolean =>
  unknown === 'node-offline' || unknown === 'node-silent'

export const unknownReasonLabel = (reason: UnknownReason, t: T): string => t(`facts:why-${reason}`)

const drawn = {
  running: { mark: 'run', tone: 'plain' },
  stopped: { mark: 'stop', tone: 'plain' },
  paused: { mark: 'paused', tone: 'plain' },
  suspended: { mark: 'paused', tone: 'plain' },
  prelaunch: { mark: 'busy', tone: 'plain' },
  migrating: { mark: 'busy', tone: 'plain' },
  shutdown: { mark: 'warn', tone: 'warn' },
  'io-error': { mark: 'critical', tone: 'critical' },
  'internal-error': { mark: 'critical', tone: 'critical' },
  'guest-panicked': { mark: 'critical', tone: 'critical' },
  other: { mark: 'unknown', tone: 'unknown' },
  unknown: { mark: 'unknown', tone: 'unknown' },
} as const satisfies Record<GuestRow['state'], { mark: StatusIconName; tone: Tone }>

/** The guest or its HA service has failed, independent of the rules. Lists and the map show such guests separately. */
export const isInError = (guest: GuestRow): boolean =>
  guest.unknown === null &&
  !guest.template &&
  (drawn[guest.state].tone === 'critical' ||
    guest.frozen ||
    ['storage', 'update'].includes(guestVerdict(guest).reason ?? '') ||
    guest.ha === 'error' ||
    guest.ha === 'fence')

/** Without data from inside the guest, PVE reports the memory of its process, which may be more than the guest has. */
export function formatGuestMemory(share: number | null, t: T): string {
  if (share === null) return '?'
  return share > 1 ? t('facts:memoryOfProcess', { percent: formatPercent(share) }) : formatPercent(share)
}

/** The last known state of a guest whose current state is unknown; null if there is none. */
function lastOf({ rawState }: Pick<GuestRow, 'rawState'>): 'running' | 'stopped' | 'paused' | null {
  return rawState === 'running' || rawState === 'stopped' || rawState === 'paused' ? rawState : null
}

/** A lock and an offline node have their own labels. */
function obstacleLabel(guest: GuestFacts, t: T): string | null {
  const { reason } = guestStartVerdict(guest)
  return reason === null || reason === 'locked' || reason === 'node-offline' ? null : t(`facts:obstacle-${reason}`)
}

type Judged = GuestFacts & Pick<GuestRow, 'rawState'>

export function guestStateDisplay(guest: Judged, t: T): StateDisplay {
  const { mark, tone } = drawn[guest.state]
  const word = guest.state === 'other' && guest.rawState !== '' ? guest.rawState : t(`facts:guest-${guest.state}`)
  if (guest.unknown !== null) {
    // The last known state must not be shown as if it were current.
    const last = guest.state === 'unknown' ? lastOf(guest) : guest.state
    const said = last === null ? word : t('facts:guestWas', { state: t(`facts:guest-${last}`) })
    return { mark: 'unknown', tone: 'unknown', word: said, reason: unknownReasonLabel(guest.unknown, t) }
  }
  if (guest.template) return { mark: 'template', tone: 'plain', word: t('facts:guestTemplate'), reason: null }
  const locked = guest.lock === null ? null : t('facts:guestLocked', { lock: guest.lock })
  const obstacle = guest.state === 'stopped' ? obstacleLabel(guest, t) : null
  if (guest.state === 'stopped' && guest.offOnPurpose !== null) {
    const reason = obstacle ?? locked ?? t(`facts:off-${guest.offOnPurpose}`)
    return { mark: 'off', tone: 'plain', word: t('facts:guestOffOnPurpose'), reason }
  }
  const verdict = guestVerdict(guest)
  if (verdict.reason === 'frozen') return { ...drawn['io-error'], word: t('facts:guestFrozen'), reason: locked }
  if (verdict.reason === 'storage') return { ...drawn['io-error'], word: t('facts:guestStorageDown'), reason: locked }
  if (verdict.reason === 'update') return { ...drawn['io-error'], word: t('facts:guestUpdateFailed'), reason: locked }
  if (verdict.reason === 'web-page')
    return { mark: 'warn', tone: 'warn', word: t('facts:guestPageDown'), reason: locked }
  if (verdict.state === 'changing' && guest.state === 'running')
    return { mark: 'busy', tone, word, reason: locked ?? (guest.pageCheck ? t('facts:guestPageStarting') : null) }
  // It implies that the guest is stopped, and a table's column has no room for both.
  return { mark, tone, word: obstacle ?? word, reason: locked }
}
