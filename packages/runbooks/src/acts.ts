import type {
  PlannedAction,
  PlannedTarget,
  ScriptName,
  TranslatableMessage,
  ShellCommandRunner,
  ConsoleRecoveryCommands,
} from '@steward/contracts'
import { commandRisk } from './channel/command-risk.ts'
import { commandText } from './channel/command-text.ts'
import type { ShellCommand } from './channel/commands.ts'
import type { Effect } from './effect.ts'
// oxlint-disable-next-line steward/layers -- so that a call without declared effects does not compile
import type { KnownWrite } from './effects/calls/pve-calls.ts'
import type { Secret } from './form/fields.ts'
import { parameterPairs } from './list-parameters.ts'
import { methodAndPath, type CheckedParameters, type PathOption } from './pve-write.ts'
import type { TouchedObject } from './reader/safety.ts'
import {
  decodePath,
  resolveTextRefs,
  isSecret,
  joinTexts,
  refsIn,
  shellText,
  toPlannedText,
  type Output,
  type ActRef,
  type ActText,
} from './text.ts'

/**
 * A node that has not joined yet. The sign-in is used for one run only, and only while the node presents this
 * certificate.
 */
export type UnconnectedPve = {
  address: string
  port: number
  fingerprint: string
  user: string
  password: Secret
  /** The node's own connection in Steward. The user's sign-in there has already passed the second factor. */
  connection?: string
}

/**
 * The destination of a call: another connected cluster (with the user's own sign-in there), one particular node, or a
 * node that has not joined yet.
 */
export type CallTarget = { cluster: string } | { node: string } | { stranger: UnconnectedPve }

export type ActValue = ActText | number | boolean

/**
 * One write to PVE, as data: the plan shows it, exports translate it, the engine saves it as intent before it is sent,
 * and the audit log keeps it. Only what was shown can be sent.
 */
export type PveAct = {
  kind: 'pve'
  method: 'POST' | 'PUT' | 'DELETE'
  /** The API path relative to /api2/json, with each segment encoded. */
  path: ActText
  parameters: Readonly<Record<string, ActValue>>
  /** The names of the parameters that PVE takes as arrays. Their values have one item per line. */
  lists?: readonly string[]
  /** A script that is sent as `input-data`. That parameter only has its name until then. */
  script?: ScriptName
  /** The node in the path; null for calls to the whole cluster. */
  node: string | null
  /** The same command for a shell of the node; null if there is none. */
  shell: readonly ActText[] | null
  /** Whether only a ticket of root@pam may send the call (docs/dev/pve-behaviour.md §3.5). */
  asRoot: boolean
  /**
   * The task that PVE starts: one of these types, with this id. `logs` is a text from the task's log that tells it
   * apart from others of the same type and id. null: PVE answers at once.
   */
  task: { types: readonly string[]; id: ActText; logs?: string } | null
  /** Where to send the call; by default, to any node of the run's own cluster. */
  at?: CallTarget
  /**
   * The step ends as soon as PVE has accepted the write, so that the next one is sent while this one takes effect. A later
   * step waits for the result; `verify` only decides whether a write without a response is sent again.
   */
  isDetached?: true
  /** Staged changes that the call applies or discards without naming them. With others, the plan counts as changed. */
  staged?: string | null
  /**
   * The write may make its own node unreachable. After `waitSec` without a response the step fails with this message,
   * and the user reverts the change on the node's console with the commands in `back`.
   */
  mayDisconnect?: { says: TranslatableMessage; back: ConsoleRecoveryCommands }
}

/** A command from the allowlist, run over SSH or by the user in a shell of that node. */
export type ShellAct = {
  kind: 'shell'
  node: string
  command: ShellCommand
  /** A warning for the plan if the user has to run the shell command, where they would not expect one. */
  manualNotice?: TranslatableMessage
  /** Replaces the general warning that a user gets before running this command. */
  risk?: TranslatableMessage
}

/** Only commands with `nodes` are typed into a node's terminal: a node may have the name of an operating system. */
export type ManualCommands = { on: string; nodes?: readonly string[] | 'any'; lines: readonly string[] }

/** An action that only a user can take, mostly inside the guest's own system; Steward waits for its effect. */
export type ManualAct = {
  kind: 'person'
  says: TranslatableMessage
  /** Exact commands, grouped by the system that they are for. */
  commands: readonly ManualCommands[]
  /** The commands can destroy data, so they are withdrawn when the step's guard objects. */
  isRisky?: true
  risk?: TranslatableMessage
  /** The objects that the user changes or relies on. No table can look them up, as it does for a call. */
  touches: readonly [TouchedObject, ...TouchedObject[]]
} & ({ effects: readonly Effect[] } | { /** The reason why it has none. */ noEffects: string })

export type Act = PveAct | ShellAct | ManualAct

type PveActOptions = Partial<Pick<PveAct, 'lists' | 'node' | 'shell' | 'asRoot' | 'task' | 'at'>>
type CallOptions<Call extends KnownWrite, Given> = PathOption<Call> & { parameters?: CheckedParameters<Call, Given> }

const nodeInPath = (call: string, { node }: Readonly<Record<string, unknown>>): string | null =>
  call.includes(' /nodes/{node}') && typeof node === 'string' ? node : null

/** A write to PVE. Its method, path and parameters are checked against PVE's schema at compile time. */
export const pveAct = <Call extends KnownWrite, const Given extends PveAct['parameters']>(
  call: Call,
  options: PveActOptions & CallOptions<Call, Given>,
): PveAct => ({
  kind: 'pve',
  ...methodAndPath(call, options.path ?? {}),
  parameters: options.parameters ?? {},
  ...(options.lists && { lists: options.lists }),
  node: options.node === undefined ? nodeInPath(call, options.path ?? {}) : options.node,
  shell: options.shell ?? null,
  asRoot: options.asRoot ?? false,
  task: options.task ?? null,
  ...(options.at && { at: options.at }),
})

/** Runs one of Steward's scripts in a VM, through its agent. `words` has one argument per line. */
export const scriptAct = (guest: { node: string; vmid: number }, script: ScriptName, words: ActText): PveAct => ({
  ...pveAct('POST /nodes/{node}/qemu/{vmid}/agent/exec', {
    path: guest,
    parameters: { command: joinTexts('/bin/sh\n-s\n--\n', words), 'input-data': script },
    lists: ['command'],
  }),
  script,
})

export const pveshVerbs = { POST: 'create', PUT: 'set', DELETE: 'delete' } as const

/** A call with its equivalent for a shell: `qm` reads keys from files, `pvesh` accepts everything that the API does. */
export function pveshAct<Call extends KnownWrite, const Given extends Readonly<Record<string, ActText>>>(
  call: Call,
  options: Omit<PveActOptions, 'shell' | 'at'> & CallOptions<Call, Given>,
): PveAct {
  const act = pveAct<Call, Given>(call, options)
  const parameters: Readonly<Record<string, ActText>> = options.parameters ?? {}
  const words = parameterPairs({ parameters, lists: act.lists }).flatMap(([name, value]) => [`--${name}`, value])
  return { ...act, shell: ['pvesh', pveshVerbs[act.method], decodePath(act.path), ...words] }
}

/** PVE takes booleans as 0 and 1 (docs/dev/pve-behaviour.md §2.2). */
const wireText = (value: ActValue): ActText =>
  typeof value === 'boolean' ? (value ? '1' : '0') : typeof value === 'number' ? String(value) : value

/** All strings of a call that may contain references to secrets or to outputs of earlier steps. */
const textsOf = ({ path, parameters, shell, task }: PveAct): ActText[] => [
  path,
  ...Object.values(parameters).map(wireText),
  ...(shell ?? []),
  ...(task ? [task.id] : []),
]
export function refsInAct(act: Act | null): ActRef[] {
  if (act?.kind === 'shell') return laterIn(act.command)
  return act?.kind === 'pve' ? textsOf(act).flatMap(refsIn) : []
}

/** The values that a shell command takes from earlier steps. */
const laterIn = (command: ShellCommand): Output[] =>
  Object.values(command).filter((value): value is Output => typeof value === 'object')

/** Replaces references by their values. */
export function resolveActRefs<Some extends Act>(act: Some, valueOf: (ref: ActRef) => string | null): Some {
  if (act.kind === 'shell') {
    const known = Object.entries(act.command).flatMap(([name, given]) => {
      const value = typeof given === 'object' ? valueOf(given) : null
      return value === null ? [] : [[name, value] as const]
    })
    return { ...act, command: { ...act.command, ...Object.fromEntries(known) } }
  }
  if (act.kind !== 'pve') return act
  const filled = (text: ActText) => resolveTextRefs(text, valueOf)
  return {
    ...act,
    path: resolveTextRefs(act.path, (ref) => {
      const value = valueOf(ref)
      return value === null ? null : encodeURIComponent(value)
    }),
    parameters: Object.fromEntries(
      Object.entries(act.parameters).map(([name, value]) => [name, filled(wireText(value))]),
    ),
    shell: act.shell?.map(filled) ?? null,
    task: act.task && { ...act.task, id: filled(act.task.id) },
  }
}

/** Converts a call to the request that is sent. Only the sender decrypts the secrets, and it does not keep them. */
export function toWireRequest(
  act: PveAct,
  open: (secret: Secret) => string,
): { path: string; parameters: Record<string, string> } {
  const { path, parameters } = resolveActRefs(act, (ref) => (isSecret(ref) ? open(ref) : null))
  return {
    path: requireResolvedText(path),
    parameters: Object.fromEntries(
      Object.entries(parameters).map(([name, value]) => [name, requireResolvedText(wireText(value))]),
    ),
  }
}

export function requireResolvedText(text: ActText): string {
  if (typeof text !== 'string') throw new TypeError('a call still has an unresolved reference')
  return text
}

/** Decides for each node whether Steward runs shell commands over SSH, or the user runs them by hand. */
export type ShellModeOf = (node: string, command: ShellCommand['name']) => ShellCommandRunner
export const alwaysManual: ShellModeOf = () => 'hand'

export type PlannedActOptions = {
  wayOf?: ShellModeOf
  /** Position of a step in its plan, from 1. */
  numberOf?: (step: string) => number
}

export function toPlannedAct(
  act: Act | null,
  { wayOf = alwaysManual, numberOf = () => 0 }: PlannedActOptions = {},
): PlannedAction {
  if (act === null) return { kind: 'look' }
  if (act.kind === 'shell')
    return { kind: 'shell', node: act.node, command: commandText(act.command), by: wayOf(act.node, act.command.name) }
  if (act.kind === 'person')
    return {
      kind: 'person',
      says: act.says,
      commands: act.commands.map(({ on, lines }) => ({ on, lines: [...lines] })),
    }
  const shown = (text: ActText) => toPlannedText(text, numberOf)
  return {
    kind: 'pve',
    method: act.method,
    path: shown(act.path),
    parameters: Object.fromEntries(
      Object.entries(act.parameters).map(([name, value]) => [name, shown(wireText(value))]),
    ),
    ...(act.lists && { lists: act.lists }),
    ...(act.script && { script: act.script }),
    shell: act.shell === null ? null : shown(shellText(act.shell)),
    asRoot: act.asRoot,
    at: act.at === undefined ? null : placeOf(act.at),
  }
}

/** The target of a call as the plan shows it, without the credentials. */
const placeOf = (target: CallTarget): PlannedTarget =>
  'stranger' in target ? { address: `${target.stranger.address}:${target.stranger.port}` } : target

export const callTargetOf = (act: Act | null): CallTarget | null => (act?.kind === 'pve' ? (act.at ?? null) : null)

/** Whether an act is a shell command that can destroy data or break the cluster. */
export const isRiskyAct = (act: Act | null) =>
  act?.kind === 'shell' ? commandRisk(act.command) === 'risky' : act?.kind === 'person' && act.isRisky === true

export const withDigest = (act: Act, digest?: string | null): Act =>
  digest && act.kind === 'pve' ? { ...act, parameters: { ...act.parameters, digest } } : act

export const disconnectRiskOf = (act: Act | null): PveAct['mayDisconnect'] =>
  act?.kind === 'pve' ? act.mayDisconnect : undefined
