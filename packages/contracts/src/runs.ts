import type { EffectKind } from './effects.ts'

/** One text of a run: `runs:<key>` with its parameters, which may contain text from the owners of guests. */
export type Said = { key: string; params?: Record<string, string | number> }

/** The subject of a run. Only one run at a time may work on it; one that waits for a person does not block others. */
export type RunSubject = { kind: 'guest' | 'node' | 'storage' | 'cluster' | 'bulk'; id: string }
/**
 * Another object that must not change during a run, reserved exclusively or `shared` with other runs that do not change
 * it.
 */
export type RunLock = {
  kind: RunSubject['kind'] | 'address'
  id: string
  shared?: boolean
  /** Another connected cluster. */
  cluster?: string
}

/**
 * `paused` waits for an external event (`pausedFor`) and continues automatically; `needs-attention` waits for a
 * person's decision; the others are final.
 */
export type RunState =
  | 'running'
  | 'paused'
  | 'needs-attention'
  | 'succeeded'
  /** It failed without changing anything. */
  | 'failed'
  /** A run of many parts, some of which failed. */
  | 'partly'
  | 'cancelled'
  | 'undone'
  | 'given-up'

/**
 * `person`: a step that only a person can do, whose effect Steward waits for. `busy`: another run, or a task, is
 * working on its subject. `time`: it is scheduled for later. `confirmation`: a person has to confirm the change within a
 * time, or it is undone.
 */
export type PausedFor = 'sign-in' | 'root-sign-in' | 'freeze' | 'pve' | 'person' | 'busy' | 'time' | 'confirmation'

/** When a scheduled run may begin; `until` is null once a person has started it. */
export type StartWindow = { from: number; until: number | null }

export type StepState = 'waiting' | 'doing' | 'done' | 'skipped' | 'failed' | 'undone' | 'kept' | 'undo-failed'

export type ShellWay = 'hand' | 'ssh'

/** Replaces a value in a text that an earlier step will supply, or a secret, which is never shown. */
export type Blank = { output: string; step: number } | { secret: string }
export type PlannedText = string | (string | Blank)[]

/** Another destination than the run's own cluster as a whole. */
export type PlannedTarget = { cluster: string } | { node: string } | { address: string }

/** The exact request of a step. `look` sends nothing and only waits for its proof. */
export type PlannedAct =
  | {
      kind: 'pve'
      method: 'POST' | 'PUT' | 'DELETE'
      /** Relative to /api2/json, filled in. */
      path: PlannedText
      parameters: Record<string, PlannedText>
      /** The parameters that PVE takes as arrays. Their value has one item a line. */
      lists?: readonly string[]
      /** The equivalent for a shell of the node; null if there is none. */
      shell: PlannedText | null
      /** Requires a ticket of root@pam. */
      asRoot: boolean
      at: PlannedTarget | null
    }
  /** `by`: whether a person runs it, or Steward over the node channel. */
  | { kind: 'shell'; node: string; command: string; by: ShellWay }
  /**
   * Only a person can do it, mostly inside the guest. `commands` by the systems that they are for ("Debian, Ubuntu").
   */
  | { kind: 'person'; says: Said; commands: { on: string; lines: string[] }[] }
  | { kind: 'look' }

export type RunCheck = {
  id: string
  level: 'ok' | 'warning' | 'block'
  says: Said
  /** A shell command that fixes it. */
  command?: string
  /** A run that can do it instead of this one. */
  instead?: { runbook: string; input: unknown }
  /** The problem ends by itself, so a scheduled run waits for that. */
  passes?: true
  /** A warning about what Steward could not check. A harmless change still starts with one press. */
  unchecked?: true
  /** The problem behind it, for the texts `rules:<rule>.*`. `id` is null if the list of problems does not show it. */
  problem?: { id: string | null; rule: string; params: Record<string, string | number> }
  /** A block that an administrator may override, by sending this key in `override`. */
  overrideKey?: string
  /** The key of `problem`, which its override covers too: child runs meet the same fault as that problem. */
  problemKey?: string
  /** It was a block, and is only a warning because of an override. */
  overridden?: true
}

/** `id`: a VMID, a node's name, `node/storage` or a backup's volume; null for a guest that does not exist yet. */
export type PlannedEffect = { kind: EffectKind; id: string | null }

/** Commands for the console of a node that may be unreachable afterwards. */
export type ScreenCommands = { says: Said; commands: string[] }

export type PlannedStep = {
  id: string
  title: Said
  act: PlannedAct
  /** The changed values, before → after, if they are known. */
  change: { what: string; from: string | null; to: string | null }[]
  /**
   * How it could be undone; null if there is nothing to undo. `onlyIfFailed`: not after the whole run has succeeded.
   */
  undo: { possible: boolean; says: Said; onlyIfFailed?: boolean } | null
  wayBack?: ScreenCommands
  /** For a step that only waits: it ends after this time, whatever its result. Absent for short times. */
  waitsSec?: number
  /** It is only sent after a person has confirmed it, within this time. */
  confirmWithinSec?: number
}

/** The effects of a run on the guest's users and its data. */
export type RunImpact = {
  downtime: 'none' | 'restart' | 'off' | 'paused' | 'for-good' | 'maybe'
  /** `if-alive`: lost if a node that is thought to be off is still running. */
  data: 'none' | 'identity' | 'settings' | 'unsaved-work' | 'old-backups' | 'if-alive' | 'lost'
  /** Further explanation, if there is any. */
  says: Said | null
}

/**
 * The plan of a run, before anything is sent. `hash` identifies exactly this plan: starting a different one is refused.
 */
export type RunPlan = {
  runbook: string
  /** As requested, with a reference in place of each secret; further requests use this input. */
  input: unknown
  subject: RunSubject
  title: Said
  checks: RunCheck[]
  steps: PlannedStep[]
  impact: RunImpact
  /** The text to type before it may start. */
  confirm: string | null
  /** The statement that typing it confirms, if it cannot be proved by reading: that a node is switched off. */
  declares: Said | null
  needsRoot: boolean
  /** Missing permissions, with the command that grants each; `on`: the name of another cluster. */
  missing: { path: string; privilege: string; command: string; on?: string }[]
  blocked: boolean
  /** An active run on the same subject. */
  busyWith: number | null
  /** Guests for which a save point is offered first. Absent if there are none. */
  saves?: number[]
  /** Absent if it has none, or if it is blocked before they are known. */
  effects?: PlannedEffect[]
  /** Present if only open problems block it and this user may override them: the keys to send in `override`. */
  mayOverride?: string[]
  hash: string
}

export type RunStepView = PlannedStep & {
  state: StepState
  startedAt: number | null
  endedAt: number | null
  /** The PVE task that does it. */
  upid: string | null
  /** Its outputs, by the names of `runs:output.…`. */
  found: Record<string, string | number>
  /** Why it failed; for a step that has succeeded, its warning. */
  problem: Said | null
  /** PVE's own words; untrusted input. */
  words: string | null
  /** The expected state did not appear in time, and the run continued without it. */
  unanswered?: boolean
}

/**
 * The effect of cancelling: what it ends at once (null: the current step is finished first), and what happens to new
 * objects. `says`: how they are removed.
 */
export type Cancelling = { ends: 'task' | 'waiting' | null; made: 'keeps' | 'removes' | 'asks'; says: Said | null }

export type RunRow = {
  id: number
  runbook: string
  subject: RunSubject
  title: Said
  state: RunState
  pausedFor: PausedFor | null
  /** The node in whose shell a person has to run a command before the run continues. */
  waitsOn: string | null
  user: string
  startedAt: number
  endedAt: number | null
  stepsDone: number
  stepsTotal: number
  /** A note on its end: why it failed, or the result of its last step. */
  told: Said | null
  /** The run of many parts that this one belongs to. */
  parent: number | null
  /** For a run of many parts: the progress of its runs. */
  children: { total: number; ended: number; failed: number } | null
  /** For a scheduled run that has not begun. */
  planned: StartWindow | null
  /** Steward has scheduled it to clean up after this run. Absent otherwise. */
  follows?: number
  /** A timer undoes it at this time unless a person confirms it (Unix seconds). Absent otherwise. */
  returnsAt?: number
  /** It waits for a locked file, and tries again at this time (Unix seconds). Absent otherwise. */
  againAt?: number
}

/** One line of the append-only record of a run. */
export type RunLogEntry = {
  at: number
  step: string | null
  kind: 'state' | 'call' | 'answer' | 'task' | 'person'
  /** `runs:log-<text>` for states and persons; calls and replies are shown in monospace, as sent or received. */
  text: string
  user: string
}

/** A value that no longer is as a run has left it: an undo would overwrite a later change. */
export type ChangedSince = {
  /** The step that would be undone. */
  step: string
  /** The name of the setting; null if there is no single one, and `says` explains the change. */
  what: string | null
  says: Said | null
  /** The value after the run, the present one, and the one after an undo; null: not set. Untrusted input. */
  left: string | null
  now: string | null
  back: string | null
}

export type RunReply = RunRow & {
  input: unknown
  checks: RunCheck[]
  steps: RunStepView[]
  impact: RunImpact
  /** The reason for its present state. */
  problem: Said | null
  /** Guests that it has removed or shut down without restoring them; null if there are none. */
  left: Said | null
  /** Where its guests are now, if it was interrupted. `offline`: the guest's node is, so its state is not known. */
  guests?: {
    vmid: number
    name: string
    node: string
    state: 'running' | 'stopped' | 'locked' | 'offline' | 'unknown'
  }[]
  /** The actions that the user may take now. */
  may: {
    /** It waits for a confirmation (`asks`). */
    confirm: boolean
    cancel: boolean
    retry: boolean
    undo: boolean
    /** Overwrites the changes in `changedSince`. */
    undoAnyway: boolean
    giveUp: boolean
    takeOver: boolean
    signInAsRoot: boolean
    /** For a scheduled run. */
    startNow: boolean
    /** It was stopped before its scheduled time, and can still begin then. */
    keepTime: boolean
  }
  /** Undoing has stopped because of these changes, before it sent anything; `give-up` leaves everything as it is. */
  changedSince: readonly ChangedSince[]
  /** The question to a person, and the end of the time for an answer (Unix seconds); absent unless it waits for that. */
  asks?: { says: Said; until: number }
  /** Cancelling was requested; the run stops before its next write. */
  cancelling: boolean
  /** Absent for runs that consist of others, and while it cannot be cancelled. */
  cancels?: Cancelling
  log: RunLogEntry[]
  runs: RunRow[]
  /** Runs that may be useful now that this one has succeeded. */
  next: { runbook: string; input: unknown; title: Said; /** Its form has to be filled in first. */ ask?: boolean }[]
}

export type ExportForm = 'shell' | 'curl' | 'ansible' | 'terraform' | 'pulumi' | 'python'
/** A plan in another language. `text` is null if the format cannot express it; `notes` list what is left out. */
export type ExportReply = { form: ExportForm; text: string | null; notes: Said[] }

/** All writes to a cluster are stopped; null: they are not. */
export type Freeze = { by: string; at: number; until: number | null; reason: string }

/**
 * A run that can fix a problem, or the cause in "why is it stuck?". It is planned and shown before anything is sent.
 */
export type RunOffer = { runbook: string; input: unknown; title: Said }

/** Snapshots of several guests for one moment, as PVE has them now. */
export type SavePointRow = {
  /** The name of all its snapshots. */
  name: string
  label: string
  /** Seconds since 1970. */
  at: number
  until: number
  /** The guests that can return to it. */
  guests: SavedGuest[]
  /** Guests that were chosen, but have no complete snapshot. */
  missing: SavedGuest[]
  /** Guests whose snapshots could not be read. */
  unread: SavedGuest[]
  /** The storages that hold its snapshots; none if another installation made it. */
  storages: string[]
}
export type SavedGuest = { vmid: number; name: string }

/** A plan for a later date would be outdated, and a browser's session does not last longer either. */
export const scheduleLimits = { farthestSec: 7 * 86_400, longestWindowSec: 86_400 } as const
