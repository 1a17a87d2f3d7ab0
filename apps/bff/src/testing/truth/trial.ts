import { propertiesOf } from '@steward/contracts'
import { NothingToChoose, type SeededRandom } from '../../changes/runs/testing/promises/draw.ts'
import { changes, findUnnamedDamage, readWarnings } from './changes.ts'
import { findMismatches } from './claims.ts'
import { faults } from './faults.ts'
import { openLab, type Lab } from './lab.ts'
import { findBadMessages, findUnfinishedIncidents } from './messages.ts'

export type Move = { fault: keyof typeof faults } | { change: keyof typeof changes } | 'restart'
export type TrialResult = { story: string[]; violations: string[] }

const stepSec = 30
/** HA has fenced a node and restarted its guests within this time. */
const settleSec = 240

const keysOf = <Key extends string>(record: Record<Key, unknown>): Key[] =>
  Object.keys(record).filter((key): key is Key => key in record)

/** One or two faults, perhaps a restart of Steward, and three changes. */
export function drawMoves(random: SeededRandom): Move[] {
  const fault = (): Move => ({ fault: random.one(keysOf(faults)) })
  const change = (): Move => ({ change: random.one(keysOf(changes)) })
  const perhaps = (move: Move): Move[] => (random.chance(0.5) ? [move] : [])
  return [fault(), ...perhaps(fault()), ...perhaps('restart'), change(), { change: 'offered repair' }, change()]
}

/** Plays the moves in a new lab, and stops at the first one after which Steward is wrong. */
export async function runTrial(moves: readonly Move[], random: SeededRandom): Promise<TrialResult> {
  const lab = await openLab()
  const result: TrialResult = { story: [], violations: [] }
  try {
    for (const move of moves) {
      await play(lab, move, random, result).catch((error: unknown) => {
        if (!(error instanceof NothingToChoose)) result.violations.push(String(error))
      })
      if (result.violations.length > 0) break
    }
    if (result.violations.length === 0)
      result.violations.push(...(await findBadMessages(lab)), ...(await findUnfinishedIncidents(lab)))
    result.story.push(...lab.messages.map(({ title }) => `sent “${title}”`))
    return result
  } finally {
    await lab.end()
  }
}

async function play(lab: Lab, move: Move, random: SeededRandom, { story, violations }: TrialResult): Promise<void> {
  if (move === 'restart' || 'fault' in move) {
    if (move === 'restart') await lab.restart()
    story.push(move === 'restart' ? move : `${move.fault}: ${await faults[move.fault](lab, random)}`)
    return void violations.push(...(await observe(lab)))
  }
  const { runbook, input } = await changes[move.change](lab, random)
  story.push(`${runbook} ${JSON.stringify(input)}`)
  const plan = await lab.world.plan(runbook, input).catch(unlessUnreachable)
  if (!plan || plan.blocked || plan.busyWith !== null) return void story.push('blocked')
  const before = { truth: await lab.truth(), warnings: await readWarnings(lab), sent: lab.messages.length }
  const { state } = await lab.carryOut(plan)
  story.push(state)
  const { action, vmid } = propertiesOf(input)
  if (runbook === 'guest-power' && action === 'stop' && state === 'succeeded') lab.turnedOff.add(Number(vmid))
  violations.push(...(await observe(lab)), ...findUnnamedDamage(plan, before.truth, await lab.truth()))
  if (plan.checks.some(({ level }) => level !== 'ok')) return
  if (state !== 'succeeded') violations.push(`a plan without warnings ended as ${state}`)
  const wasHealthy = before.warnings.length === 0 && before.truth.guests.every(({ fault }) => fault === null)
  for (const { title, severity } of wasHealthy ? lab.messages.slice(before.sent) : [])
    if (severity !== 'resolved') violations.push(`a plan without warnings sent “${title}”`)
  for (const { id } of await readWarnings(lab))
    if (!before.warnings.some((row) => row.id === id)) violations.push(`a plan without warnings opened ${id}`)
}

/** Without its node no plan can be made, which is as harmless as a block. */
function unlessUnreachable(error: unknown): null {
  if (/"code":"pve-(node-)?away"/.test(String(error))) return null
  throw error
}

/** Lets time pass until the cluster has settled and Steward is right. Returns the mismatches that last too long. */
async function observe(lab: Lab): Promise<string[]> {
  let firstSeen = new Map<string, number>()
  for (const settledAt = lab.now() + settleSec; ; await lab.stepInSync(stepSec)) {
    const mismatches = await findMismatches(lab)
    const [now, seen] = [lab.now(), firstSeen]
    const overdue = mismatches.filter(({ text, toleratedSec }) => now - (seen.get(text) ?? now) > toleratedSec)
    if (overdue.length > 0 || (mismatches.length === 0 && now >= settledAt)) return overdue.map(({ text }) => text)
    firstSeen = new Map(mismatches.map(({ text }) => [text, seen.get(text) ?? now]))
  }
}
