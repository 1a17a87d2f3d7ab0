import type { GuestRow, QuorumStatus } from '@steward/contracts'
import { mayStillRun } from './node.ts'
import type { Verdict } from './verdict.ts'

export type GuestDownReason =
  | 'node-offline'
  | 'stopped'
  | 'paused'
  | 'prelaunch'
  | 'shutdown'
  | 'io-error'
  | 'internal-error'
  | 'guest-panicked'
  | 'frozen'
  | 'web-page'
  | 'storage'
  | 'update'

/** `off`: on purpose. `changing`: it does not work because a task or run is working on it, or it is still booting. */
export type GuestVerdict = Verdict<'works' | 'down' | 'off' | 'changing' | 'unknown', GuestDownReason>

export type GuestFacts = Pick<
  GuestRow,
  | 'node'
  | 'state'
  | 'unknown'
  | 'template'
  | 'offOnPurpose'
  | 'lostWithNode'
  | 'lock'
  | 'ha'
  | 'frozen'
  | 'brokenByUpdate'
  | 'beingChanged'
  | 'pageCheck'
  | 'downSince'
  | 'obstacle'
>
type NodeViews = Pick<QuorumStatus, 'views'>

const plain = (state: GuestVerdict['state']): GuestVerdict => ({ state, reason: null, since: null })
const [works, off, changing, unknown] = [plain('works'), plain('off'), plain('changing'), plain('unknown')]

/** Whether a guest serves its users. `quorum` distinguishes a node that is off from one that may only be cut off. */
export function guestVerdict(guest: GuestFacts, quorum?: NodeViews): GuestVerdict {
  const down = (reason: GuestDownReason): GuestVerdict => ({ state: 'down', reason, since: guest.downSince })
  if (guest.template) return off
  if (guest.unknown !== null) {
    if (!isNodeOff(guest, quorum)) return unknown
    if (guest.offOnPurpose !== null) return off
    return guest.unknown === 'node-offline' && guest.beingChanged ? changing : down('node-offline')
  }
  switch (guest.state) {
    case 'running':
      if (guest.frozen) return down('frozen')
      if (guest.pageCheck?.state === 'down') return guest.beingChanged ? changing : down('web-page')
      if (guest.obstacle === 'storage-unusable' && guest.pageCheck?.state !== 'up') return down('storage')
      if (guest.brokenByUpdate && guest.pageCheck?.state !== 'up') return guest.beingChanged ? changing : down('update')
      return guest.pageCheck?.state === 'starting' ? changing : works
    case 'stopped':
      if (isOffOnPurpose(guest)) return off
      return guest.beingChanged ? changing : down('stopped')
    case 'paused':
      // A task that pauses a guest for its own work also locks it.
      return guest.beingChanged && guest.lock !== null ? changing : down('paused')
    case 'prelaunch':
    case 'shutdown':
      return guest.beingChanged ? changing : down(guest.state)
    case 'io-error':
    case 'internal-error':
    case 'guest-panicked':
      return down(guest.state)
    case 'suspended':
      return off
    case 'migrating':
      return changing
    case 'other':
    case 'unknown':
      return unknown
  }
}

/** `doubtful`: its last start failed, for a reason that may have passed. */
export type StartVerdict = Verdict<
  'possible' | 'doubtful' | 'impossible' | 'unknown',
  NonNullable<GuestRow['obstacle']> | 'node-offline' | 'locked'
>

/** Whether a guest that does not run could start, from what is already known. A plan reads PVE again. */
export function guestStartVerdict(guest: GuestFacts): StartVerdict {
  const { obstacle, lock } = guest
  const verdict = (state: StartVerdict['state'], reason: StartVerdict['reason'] = null) => ({
    state,
    reason,
    since: null,
  })
  if (guest.unknown === 'node-offline') return verdict('impossible', 'node-offline')
  if (obstacle && obstacle !== 'start-failed') return verdict('impossible', obstacle)
  if (guest.unknown !== null) return verdict('unknown')
  // A start resumes a hibernated VM.
  if (lock !== null && lock !== 'suspended') return verdict('impossible', 'locked')
  return obstacle ? verdict('doubtful', obstacle) : verdict('possible')
}

const isOffOnPurpose = ({ offOnPurpose, ha, lock }: GuestFacts): boolean =>
  offOnPurpose !== null || lock === 'suspended' || ha === 'stopped' || ha === 'disabled'

/** While a split begins or heals, the cluster misses a node that answers Steward, or has not been asked again yet. */
function isNodeOff({ node, unknown: reason, lostWithNode }: GuestFacts, quorum: NodeViews | undefined): boolean {
  if (reason !== 'node-offline') return lostWithNode && reason !== 'starting'
  return !mayStillRun(node, quorum)
}

/** Whether QEMU has halted the VM in a state from which it can be neither resumed nor shut down. */
export const hasCrashed = (state: string | null): boolean => state === 'guest-panicked' || state === 'internal-error'
