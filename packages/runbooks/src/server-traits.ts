import type { AttachmentTestResult, GuestRow, ShutdownProgress, TranslatableMessage } from '@steward/contracts'
import type { RunRecord } from './engine/record.ts'
import type { Json } from './text.ts'

/** What the server's general code asks about a runbook. What pages ask is in `runbook-traits.ts` of the contracts. */
export type ServerTraits<Input = unknown, Readings = Json> = Execution<Input, Readings> &
  Effects<Readings> &
  Results &
  InBatch

type Execution<Input, Readings> = {
  /** It must finish while its user is away, so the sign-in is kept across a restart of Steward. */
  keepsSignIn?: true
  /** Its steps show what only its user and administrators may see. */
  isPrivate?: true
  /** It only asks for a name because a link can open its plan. No link makes a script start one. */
  isConfirmOptional?: true
  /** A scheduled run is meant for the state at its start, so its steps may differ from the confirmed ones. */
  adaptsToState?: true
  /**
   * It protects against an outage that comes anyway, so a scheduled run starts during a power cut, and whatever has
   * changed. While `isNow`, not running would do more harm than anything that a check can find, so blocks only warn.
   */
  emergency?: { isNow(readings: Readings): boolean }
  /** Whether a run that has lost a node needs no decision any more. */
  hasReachedGoal?(input: Input, guestOf: (vmid: string) => GuestRow | undefined): boolean
  /** Each step is about the guest whose VMID is its ID, and fails alone. */
  hasStepPerGuest?: true
}

type Effects<Readings> = {
  /** It takes all nodes and guests down until it ends. */
  stopsCluster?(readings: Readings, run: RunRecord): ClusterStop
  /** It changes votes or members, although its subject is not the membership. */
  changesMembership?: true
  /** It lets Steward's token read more. A reading that PVE has refused is otherwise not tried for half an hour. */
  grantsReading?: true
  /** It gives up its guest's data, so a start is not suggested after an interruption. */
  abandonsGuest?: true
  /** It makes needless the clean-up of its subject, or of the input's `name`. */
  cancelsCleanUp?: true
  /** Its new guest is set up from an installer's image, or from a template with the input's `keys`. */
  installsFrom?: 'iso' | 'vztmpl'
  /** It makes a clone, which a batch knows by the input's `name`, because it may be repeated with another VMID. */
  makesClone?: true
}

export type ClusterStop = {
  /** Null before a scheduled run has begun. */
  progress: ShutdownProgress | null
  nodes: string[]
  wakeable: { name: string; mac: string }[]
  /** The VMIDs of the guests that ran when it began. */
  guests: string[]
}

/** Also asked about runs that have ended, whose readings may be those of an earlier release. */
type Results = {
  /** What a batch has lost, where a count of its failed child runs would hide that. */
  describePartialFailure?: (children: readonly RunRecord[]) => TranslatableMessage | null
  /** The keys that it has put into a new guest, of which PVE keeps no record; null if it had no say in them. */
  sshKeysIn?: (run: RunRecord, vmid: number) => string[] | null
  /** What its test inside the guest has found, once it has a result. */
  testResult?: (run: RunRecord) => AttachmentTestResult | null
  /** The guests to which it has given another VMID. Needs `keepsRuns`, because their backups keep the old one. */
  renumbered?: (run: RunRecord) => RenumberedGuest[]
}

/** Tasks and backups from before `at` (Unix seconds) have the old VMID. */
export type RenumberedGuest = {
  node: string
  from: number
  to: number
  at: number
  /** The backup from which the guest was restored. */
  archive: string | null
}

type InBatch = {
  /** The title of an ad-hoc batch that only has runs of this runbook. Their inputs are not validated yet. */
  batchTitle?(inputs: readonly unknown[]): TranslatableMessage | null
  /** `node`: a batch of only such runs does one at a time on each node. `cluster`: any batch does one at a time. */
  oneAtATime?: 'node' | 'cluster'
}
