import type { SpaceProposal, TranslatableMessage } from '@steward/contracts'
import type { Pruned } from '../backup-file/prune.ts'
import type { Options } from '../backup-job/job.ts'
import type { Relocation } from '../hardware/relocate.ts'
import type { GuestNow, PolledGuest } from '../pve-reader.ts'
import type { ForeignSnapshots } from '../shared/zfs/destroy-snapshots.ts'

/** One thing that a proposal does. Stored with the run, and turned into steps by `stepsOfAction`. */
export type SpaceAction =
  | { kind: 'grow-pool'; pool: string; part: 'data' | 'metadata'; from: number; mib: number }
  | {
      kind: 'delete-file'
      storage: string
      volid: string
      bytes: number | null
      takenAt: number | null
      vmid: number | null
    }
  | {
      kind: 'delete-backup'
      storage: string
      volid: string
      takenAt: number | null
      vmid: number
      name: string
      /** Another guest has the VMID now. */
      isReused?: true
    }
  | { kind: 'prune'; storage: string; pruned: Pruned }
  | { kind: 'set-retention'; job: string; options: Options; rules: string }
  | { kind: 'delete-unused'; storage: string; guest: GuestNow; key: string; volid: string }
  | { kind: 'delete-snapshot'; guest: GuestNow; name: string; takenAt: number | null }
  | { kind: 'trim'; guest: Pick<PolledGuest, 'vmid' | 'kind' | 'node' | 'name'> }
  | ({ kind: 'move-disks' } & Relocation)
  | ({ kind: 'delete-zfs-snapshots' } & ForeignSnapshots)
  | { kind: 'unreserve'; datasets: readonly string[] }
  | { kind: 'clean-packages' }
  | { kind: 'vacuum-journal' }
  | { kind: 'remove-kernels'; packages: readonly string[] }
  | { kind: 'delete-covered'; path: string }

/** `onlyCopyWarning` is shown in the plan of a proposal that may delete an only copy. */
export type Proposal = SpaceProposal & { onlyCopyWarning?: TranslatableMessage; actions: readonly SpaceAction[] }

type Flags = 'isPreselected' | 'addsCapacity'
type Draft = Omit<Proposal, 'id' | 'isOnlyCopy' | Flags> & Partial<Pick<Proposal, Flags>>

/** The ID covers everything that the proposal touches, so a tick never applies to more than the user has seen. */
export const propose = (name: string, draft: Draft): Proposal => ({
  id: `${name}-${fingerprint(JSON.stringify(draft.actions.map(identityOf)))}`,
  isOnlyCopy: draft.onlyCopyWarning !== undefined,
  isPreselected: false,
  addsCapacity: false,
  ...draft,
})

/** Leaves out what changes by itself, such as a guest's uptime. */
function identityOf(action: SpaceAction): unknown {
  if (action.kind === 'prune') return action.pruned.deleted
  if (action.kind === 'set-retention') return [action.job, action.rules]
  return 'guest' in action ? { ...action, guest: action.guest.vmid } : action
}

/** FNV-1a with 64 bits. */
function fingerprint(text: string): string {
  let hash = 0xcbf29ce484222325n
  for (const character of text)
    hash = BigInt.asUintN(64, (hash ^ BigInt(character.codePointAt(0) ?? 0)) * 0x100000001b3n)
  return hash.toString(36)
}

export const fileNameOf = (volid: string): string => volid.replace(/^.*[:/]/s, '')

export const listNames = (names: readonly string[]): string =>
  names.length > 6 ? `${names.slice(0, 6).join(', ')} …` : names.join(', ')
