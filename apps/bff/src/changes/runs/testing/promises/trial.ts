import type { TranslatableMessage } from '@steward/contracts'
import {
  findRunbook,
  outputLookupFor,
  makePlan,
  ReadRefused,
  type Json,
  type BuiltPlan,
  type PveAct,
} from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { hasPrivilege } from '../../actor.ts'
import { sendCall } from '../../execute/send.ts'
import { createTaskWatch } from '../../execute/task-watch.ts'
import { playTrial } from '../harness.ts'
import { withoutVolatileValues, openCase } from '../harness-rig.ts'
import { brokenPromises, type SimulatorState } from './broken-promises.ts'
import { openRandomWorld, type TestContext } from './context.ts'
import type { SeededRandom } from './draw.ts'
import { offeredRunbookIds, randomRequestFor, worldOf, type RandomRequest } from './offers.ts'
import { randomWorld, type RandomWorld } from './worlds.ts'

/** A plan with another result than promised, with all data to repeat it. */
export type BrokenPromise = {
  kind: 'green' | 'red' | 'moved' | 'half' | 'crash'
  what: string[]
  wish: RandomRequest
  user: string
  pve: string
}
export type WorldResult = { wishes: number; green: number; broken: BrokenPromise[] }

/** Carries out some changes in one random world, and compares each plan with PVE's behaviour. */
export async function tryWorld(
  simulator: Simulator,
  draw: SeededRandom,
  changes: number,
): Promise<WorldResult & { world: RandomWorld }> {
  const world = randomWorld(draw)
  const visitor = await openRandomWorld(simulator, world)
  const tried: WorldResult = { wishes: 0, green: 0, broken: [] }
  try {
    for (let at = 0; at < changes; at += 1) {
      const place = await visitor.look()
      const before = await simulator.ask<SimulatorState>('/world')
      const wish = randomRequestFor(draw.one(offeredRunbookIds), draw, worldOf(place.rows, before))
      if (!wish) continue
      tried.wishes += 1
      const addBroken = (kind: BrokenPromise['kind'], what: string[]) => {
        if (what.length > 0) tried.broken.push({ kind, what, wish, user: world.user, pve: world.pve })
      }
      try {
        const outcome = await tryWish(place, wish, { before, draw })
        if (outcome.kind === 'green') tried.green += 1
        addBroken(outcome.kind, outcome.broken)
      } catch (error) {
        addBroken('crash', [
          error instanceof Error ? (error.stack ?? error.message).split('\n').slice(0, 4).join(' | ') : String(error),
        ])
      }
    }
  } finally {
    await visitor.leave()
  }
  return { ...tried, world }
}

type Outcome = { kind: BrokenPromise['kind']; broken: string[] }

/** Refuses one write: the run must end as it began, or say what a user has to do. */
async function breakOff({ rig }: TestContext, one: RandomRequest, at: number): Promise<string[]> {
  const { record, world } = await playTrial(rig, { ...one, scenario: '' }, { fault: { at, how: 'refused' } })
  if (record.state === 'succeeded') return []
  if (record.problem === null && record.pausedFor === null) return [`${record.state} without a word`]
  if (record.state !== 'failed' && record.state !== 'undone') return []
  const [before, after] = [
    JSON.stringify(withoutVolatileValues(rig.worldBefore)),
    JSON.stringify(withoutVolatileValues(world)),
  ]
  return before === after
    ? []
    : [`write ${at} was refused: ${record.state}, and something is left: ${differenceOf(before, after)}`]
}

function differenceOf(before: string, after: string): string {
  let at = 0
  while (at < before.length && before[at] === after[at]) at += 1
  return `${before.slice(Math.max(0, at - 40), at + 60)} → ${after.slice(Math.max(0, at - 40), at + 60)}`
}

async function tryWish(
  place: TestContext,
  wish: RandomRequest,
  { before, draw }: { before: SimulatorState; draw: SeededRandom },
): Promise<Outcome> {
  const { rig } = place
  const single = await singleOf(place, wish)
  if (!single) return { kind: 'red', broken: [] }
  const { one, parentChecks } = single
  const { book, input, pve, secrets } = await openCase(rig, { ...one, scenario: '' })
  let plan: BuiltPlan
  try {
    plan = await makePlan(book, input, pve)
  } catch (error) {
    // Data that the user may not read is reported as a missing permission.
    if (error instanceof ReadRefused) return { kind: 'red', broken: [] }
    throw error
  }
  const viewer = { user: place.user, cluster: rig.own.cluster, clusterView: rig.own.clusterView() }
  const missing = plan.needs.filter((need) => !hasPrivilege(viewer, need))
  const against = plan.checks.filter(({ level }) => level === 'block').map(({ says }) => says)
  if (plan.needsRoot && place.user !== 'root@pam') return { kind: 'red', broken: [] }
  if (missing.length === 0 && against.length === 0) {
    if (draw.chance(0.2)) {
      await rig.clock.sleep(60_000)
      const later = await makePlan(book, input, pve)
      if (later.identity !== plan.identity) return { kind: 'moved', broken: ['a minute later it is another plan'] }
    }
    if (draw.chance(0.2)) return { kind: 'half', broken: await breakOff(place, one, draw.one([0, 1, 2, 3])) }
    const { record } = await playTrial(rig, { ...one, scenario: '' }, {})
    const after = await rig.simulator.ask<SimulatorState>('/world')
    if (record.state === 'succeeded') return { kind: 'green', broken: brokenPromises(plan, record, before, after) }
    const failed = record.steps.find(({ state }) => state !== 'done' && state !== 'waiting')
    // The plan said that a user must act, and a test may fail.
    if (record.pausedFor === 'person' || record.problem?.key === 'template.test-failed')
      return { kind: 'green', broken: [] }
    const warned = [...parentChecks, ...plan.checks].flatMap(({ level, says }) =>
      level === 'warning' ? [says.key] : [],
    )
    const words = failed?.words ?? failed?.end?.words ?? ''
    const isTold = foretold.some(
      ({ warning, end }) =>
        end.test(`${record.problem?.key ?? ''} ${words}`) && warned.some((key) => warning.test(key)),
    )
    if (isTold) return { kind: 'green', broken: [] }
    const told = [failed?.id, record.problem?.key, words, `warned: ${warned.join(', ')}`]
    return { kind: 'green', broken: [`${record.state}: ${told.filter(Boolean).join(' · ')}`] }
  }
  if (against.some(({ key }) => ours.has(key))) return { kind: 'red', broken: [] }
  const acts = actsOf(book, input, plan.readings)
  if (acts === null || acts.length === 0) return { kind: 'red', broken: [] }
  const refusal = await sendAnyway(place, acts, secrets)
  const why = [...missing.map(({ path, privilege }) => `${privilege} on ${path}`), ...against.map(worded)]
  return { kind: 'red', broken: refusal === null ? [`PVE does it, but the plan says: ${why.join(' · ')}`] : [] }
}

/** Warnings in a plan, and the results that they allow. */
const foretold = [
  { warning: /room|tight|full/, end: /No space left/ },
  {
    warning: /card\./,
    end: /no-bridge|bridge '.*' does not exist|no physical interface|remote command failed|QEMU exited|pve-bridge-hotplug failed|migrate\.not-moved/,
  },
  // Not everybody may see a storage's features.
  { warning: /migrate\.storage-unseen/, end: /can't migrate local disk/ },
  { warning: /power\.(?:media-unseen|no-media)/, end: /power\.(?:no-media|is-still)|\.iso' does not exist/ },
  { warning: /safety\.zfs-unlisted/, end: /snapshot\.newer-on-storage/ },
  { warning: /convert\.agent-unseen/, end: /convert\.agent-silent/ },
]
/** Refused although PVE accepts the call, because the result would be useless or harmful. */
const ours = new Set([
  // No drive would be written.
  'cloudinit.no-drive',
  // HA would move the disks to another storage.
  'migrate.ha-storage',
  // A template is always off, and replacing it would remove the disks of its clones.
  'check.template',
  // PVE "deletes" a missing file with only a warning in the log.
  'storage.not-downloaded',
  // PVE deletes an image that is in a guest's drive, and the guest then does not start.
  'storage.in-use',
  // PVE deletes a container's disks that are not in the backup.
  'restore.deletes',
  // PVE deletes the guest's disks before it reads the damaged backup.
  'safety.damaged-replaces',
  // PVE would replace the drive, and the VM would lose its boot entries or the keys in its TPM.
  'setting.has-drive',
  // The guest would have no network.
  'clone.gateway-outside',
])

const worded = ({ key, params = {} }: TranslatableMessage): string => `${key} ${JSON.stringify(params)}`

/** A batch is tested by its first child run. The user has seen the checks of the whole batch. */
async function singleOf(
  place: TestContext,
  wish: RandomRequest,
): Promise<{ one: RandomRequest; parentChecks: BuiltPlan['checks'] } | null> {
  const book = findRunbook(wish.runbook)
  if (!book?.batch) return { one: wish, parentChecks: [] }
  const { pve } = await openCase(place.rig, {
    runbook: 'guest-power',
    input: { vmid: 101, action: 'start' },
    scenario: '',
  })
  const input = book.input.parse(wish.input)
  const { readings, checks } = await makePlan(book, input, pve)
  if (checks.some(({ level }) => level === 'block')) return null
  const [child] = book.batch(input, readings).runs
  // The password is entered again, because it is sealed for one run.
  const typed = (key: string, value: unknown) => (key === 'password' ? 'correct horse' : value)
  const sent: Json = JSON.parse(JSON.stringify(child?.input ?? null, typed))
  return child ? { one: { runbook: child.runbook, input: sent }, parentChecks: checks } : null
}

/** The calls that would be sent without the obstacles; null if that is not known without the missing data. */
function actsOf(book: NonNullable<ReturnType<typeof findRunbook>>, input: unknown, readings: Json): PveAct[] | null {
  try {
    const steps = book.steps(input, readings, outputLookupFor({ steps: [] }))
    return steps.flatMap(({ act }) => (act?.kind === 'pve' ? [act] : []))
  } catch {
    return null
  }
}

/** The task of a restart ends while the VM is off; the start follows later. */
async function isBack({ clock, simulator }: TestContext['rig'], vmid: number): Promise<boolean> {
  await clock.sleep(5000)
  const { guests } = await simulator.ask<SimulatorState>('/world')
  return guests.some((guest) => guest.vmid === vmid && guest.state !== 'stopped')
}

/** PVE's first refusal; null if everything was carried out. */
async function sendAnyway(
  { rig }: TestContext,
  acts: readonly PveAct[],
  secrets: Awaited<ReturnType<typeof openCase>>['secrets'],
) {
  const watch = createTaskWatch(rig.clock)
  const api = rig.own.api()
  for (const act of acts) {
    try {
      const sent = await sendCall(api, act, secrets)
      if (sent.kind === 'refused' || sent.kind === 'doubt') return sent.words
      if (sent.kind !== 'task') continue
      // HA accepts every request and decides later whether it is possible.
      if (/:ha[a-z]+:/.test(sent.upid)) return 'HA decides'
      const end = await watch.wait('promises', sent.upid, { api: () => api, cancelled: () => false })
      if (end === 'cancelled' || end.outcome === 'failed' || end.outcome === 'lost') return 'its task fails'
      if (/:qmreboot:/.test(sent.upid) && !(await isBack(rig, Number(sent.upid.split(':')[6])))) return 'it stays off'
    } catch (error) {
      // Some of the values are known only after an earlier step.
      return error instanceof Error ? error.message : String(error)
    }
  }
  return null
}
