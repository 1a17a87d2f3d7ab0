import type { RunCheck } from '@steward/contracts'
import { pveshVerbs, toPlannedAct, type Act } from '../acts.ts'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { timeParameter, say } from '../say.ts'
import { optionWords, shellLine } from '../shell-words.ts'
import type { Step } from '../step.ts'
import type { Effect, EffectGuest, RollsBackSnapshot, StopsGuest } from '../effect.ts'

type EffectSource = Pick<Step, 'act' | 'effects'>
type Planned = {
  steps: readonly EffectSource[]
  /** Effects of the whole run. */
  effects: readonly Effect[]
  /** Whether the run is one of several child runs of a batch. */
  hasSiblings: boolean
}
type Stop = (StopsGuest | RollsBackSnapshot) & { guest: EffectGuest }

const isStop = (effect: Effect): effect is Stop =>
  (effect.kind === 'stops-guest' || effect.kind === 'rolls-back-snapshot') && effect.guest !== null

/**
 * Checks a plan that stops the guest in which Steward runs. No step is sent after that, unless PVE starts the guest
 * again within the same call.
 */
export async function ownGuestChecks({ steps, effects, hasSiblings }: Planned, pve: PveReader): Promise<RunCheck[]> {
  const sources = [...steps, { act: null, effects }]
  for (const [index, source] of sources.entries()) {
    const stop = await ownStopIn(source, pve)
    if (!stop) continue
    const { vmid, name, kind, node } = stop.guest
    const after = stop.kind === 'stops-guest' ? stop.after : undefined
    const later = source.effects?.slice(source.effects.indexOf(stop) + 1) ?? []
    const startsAgain =
      after === 'restarts' || later.some((effect) => effect.kind === 'starts-guest' && effect.guest?.vmid === vmid)
    const isUnfinished =
      after === 'more-steps' || hasSiblings || sources.slice(index + 1).some(({ act }) => act !== null)
    if (!startsAgain && isUnfinished) return [refusal(steps, { name, node })]
    const command = `${kind === 'qemu' ? 'qm' : 'pct'} ${after === 'paused' ? 'resume' : 'start'} ${vmid}`
    return listChecks(
      !startsAgain && warn('self', say('check.self-off', { name, command })),
      stop.kind === 'rolls-back-snapshot'
        ? await rollbackWarning(stop, pve)
        : startsAgain && warn('self', say('check.self', { name })),
    )
  }
  return []
}

async function ownStopIn({ act, effects = [] }: EffectSource, pve: PveReader): Promise<Stop | undefined> {
  const stops = effects.filter(isStop)
  if (stops.length === 0) return undefined
  // A node that is about to join has its own connection, and its own VMIDs.
  const at = act?.kind === 'pve' ? act.at : undefined
  const { self } = at && 'cluster' in at ? await pve.at(at) : pve
  return stops.find(({ guest }) => guest.vmid === self.vmid && guest.node === self.node)
}

async function rollbackWarning({ guest, name }: RollsBackSnapshot, pve: PveReader): Promise<RunCheck> {
  const takenAt = (await pve.guest.snapshots(guest)).find((snapshot) => snapshot.name === name)?.takenAt ?? null
  return warn('self-rollback', say('check.self-rollback', { name: guest.name, moment: timeParameter(takenAt) }))
}

function refusal(steps: readonly EffectSource[], params: { name: string; node: string }): RunCheck {
  const commands = steps.flatMap(({ act }) => (act === null ? [] : [commandOf(act)]))
  return commands.length === 0 || commands.includes(null)
    ? block('self', say('check.self-refused', params))
    : { ...block('self', say('check.self-by-hand', params)), command: commands.join(' && ') }
}

/** The shell command for an act; null if it needs the user, a secret or the output of an earlier step. */
function commandOf(given: Act): string | null {
  const act = toPlannedAct(given)
  if (act.kind === 'shell') return act.command
  if (act.kind !== 'pve' || act.at) return null
  // The agent returns at once, so the next command would not wait for this one.
  if (typeof act.path === 'string' && act.path.endsWith('/agent/exec')) return null
  if (typeof act.shell === 'string') return act.shell
  const options = Object.entries(act.parameters)
  const plain = options.filter((option): option is [string, string] => typeof option[1] === 'string')
  if (typeof act.path !== 'string' || plain.length < options.length) return null
  return shellLine([
    'pvesh',
    pveshVerbs[act.method],
    decodeURIComponent(act.path),
    ...optionWords(Object.fromEntries(plain)),
  ])
}
