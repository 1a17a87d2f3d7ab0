import { isDeepStrictEqual } from 'node:util'
import type { TranslatableMessage } from '@steward/contracts'
import {
  findRunbook,
  outputLookupFor,
  makePlan,
  isSecretValue,
  refsInAct,
  ReadRefused,
  type Json,
  type BuiltPlan,
  type PveAct,
} from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { withVnetZone } from '../../../../pve/permissions/vnet-permissions.ts'
import { hasPrivilege } from '../../../../users/access/actor.ts'
import { sendCall } from '../../execute/send.ts'
import { createTaskWatch } from '../../execute/task-watch.ts'
import { playTrial, type Outcome as RunOutcome } from '../harness.ts'
import { withoutVolatileValues, openCase } from '../harness-rig.ts'
import { brokenPromises, type SimulatorState } from './broken-promises.ts'
import { openRandomWorld, type TestContext } from './context.ts'
import { seededRandom, type SeededRandom } from './draw.ts'
import { foretold, stricterThanPve, type Exemption } from './exemptions.ts'
import { offeredRunbookIds, randomRequestFor, type RandomRequest } from './offers.ts'
import { readWorldFor } from './planning.ts'
import { randomWorld } from './worlds.ts'

/** A plan with another result than promised, with all data to repeat it. */
export type BrokenPromise = {
  kind: 'green' | 'red' | 'moved' | 'half' | 'crash'
  what: string[]
  request: RandomRequest
  user: string
  pve: string
  seed: number
}
/** What the trials have found so far. `succeeded` and `refusedByPve` have the runbook of each such request. */
export type Tally = { succeeded: string[]; refusedByPve: string[]; exempted: Exemption[]; broken: BrokenPromise[] }

type Trial = TestContext & { before: SimulatorState; draw: SeededRandom; tally: Tally; settleSec?: number | undefined }
type Outcome = { kind: BrokenPromise['kind']; broken: string[] } | null

/** Carries out some changes in one random world, and compares each plan with PVE's behaviour. */
export async function tryWorld(simulator: Simulator, seed: number, changes: number, tally: Tally): Promise<void> {
  const draw = await seededRandom(seed)
  const world = randomWorld(draw)
  const visitor = await openRandomWorld(simulator, world)
  try {
    for (let at = 0; at < changes; at += 1) {
      const runbook = draw.one(offeredRunbookIds)
      const trial = { ...(await visitor.look()), before: await simulator.ask<SimulatorState>('/world'), draw, tally }
      const request = randomRequestFor(runbook, draw, await readWorldFor(runbook, trial, trial.before))
      if (request) await tryAndRecord(trial, request, { seed, pve: world.pve })
      else exempt(trial, 'the world offers no valid request')
    }
  } finally {
    await visitor.leave()
  }
}

export async function tryAndRecord(
  trial: Trial,
  request: RandomRequest,
  world: Pick<BrokenPromise, 'seed' | 'pve'>,
): Promise<void> {
  const outcome = await tryRandomRequest(trial, request).catch((error: unknown): Outcome => {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error)
    return { kind: 'crash', broken: [text.split('\n').slice(0, 4).join(' | ')] }
  })
  if (outcome && outcome.broken.length > 0)
    trial.tally.broken.push({ ...world, kind: outcome.kind, what: outcome.broken, request, user: trial.user })
}

function exempt({ tally }: Trial, reason: Exemption): null {
  tally.exempted.push(reason)
  return null
}

/** After a refused write, the run must end as it began, or say what a user has to do. */
function checkRefusal(place: Trial, { record, world }: RunOutcome, at: number): string[] {
  const { rig } = place
  if (record.state === 'succeeded') return []
  if (record.problem === null && record.pausedFor === null) return [`${record.state} without a word`]
  if (record.state !== 'failed' && record.state !== 'undone')
    return exempt(place, 'an interrupted run reports what it has left') ?? []
  const [before, after] = [
    JSON.stringify(withoutVolatileValues(rig.worldBefore)),
    JSON.stringify(withoutVolatileValues(world)),
  ]
  // A setting that an undo has put back comes last in the simulator, whereas PVE sorts them.
  return isDeepStrictEqual(JSON.parse(before), JSON.parse(after))
    ? []
    : [`write ${at} was refused: ${record.state}, and something is left: ${differenceOf(before, after)}`]
}

function differenceOf(before: string, after: string): string {
  let at = 0
  while (at < before.length && before[at] === after[at]) at += 1
  return `${before.slice(Math.max(0, at - 40), at + 60)} → ${after.slice(Math.max(0, at - 40), at + 60)}`
}

async function tryRandomRequest(place: Trial, request: RandomRequest): Promise<Outcome> {
  const { rig, before, draw, tally } = place
  const single = await singleOf(place, request)
  if (!single) return exempt(place, 'a batch is blocked or empty')
  const { one, parentChecks } = single
  if (one !== request) exempt(place, 'only the first run of a batch is tried')
  const { book, input, pve, secrets } = await openCase(rig, { ...one, scenario: '' })
  let plan: BuiltPlan
  try {
    plan = await makePlan(book, input, pve)
  } catch (error) {
    // Data that the user may not read is reported as a missing permission.
    if (error instanceof ReadRefused) return exempt(place, 'the user may not read what the plan needs')
    throw error
  }
  const viewer = { user: place.user, cluster: rig.own.cluster, clusterView: rig.own.clusterView() }
  const missing = []
  // As the server does: an entry that does not propagate hides, in the list of all paths, what is inherited past it.
  for (const need of plan.needs.filter((candidate) => !hasPrivilege(viewer, candidate))) {
    const { path } = withVnetZone(need, viewer.clusterView.poller.gathered().inputs) ?? need
    const { data } = await rig.api.call('accessPermissions', { path })
    if (!(need.privilege in (data[path] ?? {}))) missing.push(need)
  }
  const against = plan.checks.filter(({ level }) => level === 'block').map(({ says }) => says)
  if (plan.needsRoot && place.user !== 'root@pam') return exempt(place, 'the plan needs root@pam')
  if (missing.length === 0 && against.length === 0) {
    if (draw.chance(0.2)) {
      await rig.clock.sleep(60_000)
      const later = await makePlan(book, input, pve)
      if (later.identity !== plan.identity) return { kind: 'moved', broken: ['a minute later it is another plan'] }
    }
    const refuse = draw.chance(0.2) ? draw.one([0, 1, 2, 3]) : null
    const outcome = await playTrial(
      rig,
      { ...one, scenario: '' },
      { isKnownSafe: true, ...(refuse !== null && { refuse }) },
    )
    const { record, numbered } = outcome
    if (refuse !== null && refuse < numbered.length)
      return { kind: 'half', broken: checkRefusal(place, outcome, refuse) }
    if (place.settleSec) await rig.simulator.advance(place.settleSec)
    const after = await rig.simulator.ask<SimulatorState>('/world')
    if (record.state === 'succeeded') {
      tally.succeeded.push(request.runbook)
      const steps = book.steps(input, plan.readings, outputLookupFor({ steps: [] }))
      const { broken, shared } = brokenPromises(
        { ...plan, deletes: steps.flatMap(({ deletes = [] }) => deletes) },
        record,
        before,
        after,
      )
      if (shared.length > 0) exempt(place, 'a restored copy shares what its plan has announced')
      return { kind: 'green', broken }
    }
    const failed = record.steps.find(({ state }) => state !== 'done' && state !== 'waiting')
    if (record.pausedFor === 'person') return exempt(place, 'the run waits for a manual step')
    if (record.problem?.key === 'template.test-failed') return exempt(place, 'the test of a template fails')
    const warned = [...parentChecks, ...plan.checks].flatMap(({ level, says }) =>
      level === 'warning' ? [says.key] : [],
    )
    const message = failed?.words ?? failed?.end?.words ?? ''
    const expected = foretold.find(
      ({ warning, end }) =>
        end.test(`${record.problem?.key ?? ''} ${message}`) && warned.some((key) => warning.test(key)),
    )
    if (expected) return exempt(place, `the plan has warned about ${expected.about}`)
    const details = [failed?.id, record.pausedFor, record.problem?.key, message, `warned: ${warned.join(', ')}`]
    return { kind: 'green', broken: [`${record.state}: ${details.filter(Boolean).join(' · ')}`] }
  }
  const stricter = stricterThanPve.find((candidate) => against.some(({ key }) => key === candidate))
  if (stricter) return exempt(place, `stricter than PVE: ${stricter}`)
  const acts = actsOf(book, input, plan.readings)
  if (acts.length === 0) return exempt(place, 'the calls of a blocked plan are unknown')
  const result = await sendAnyway(place, acts, secrets)
  if (result === 'refused') {
    tally.refusedByPve.push(request.runbook)
    return null
  }
  if (result !== 'done') return exempt(place, result)
  const why = [...missing.map(({ path, privilege }) => `${privilege} on ${path}`), ...against.map(worded)]
  return { kind: 'red', broken: [`PVE does it, but the plan says: ${why.join(' · ')}`] }
}

const worded = ({ key, params = {} }: TranslatableMessage): string => `${key} ${JSON.stringify(params)}`

/** A batch is tested by its first child run. The user has seen the checks of the whole batch. */
async function singleOf(
  place: TestContext,
  request: RandomRequest,
): Promise<{ one: RandomRequest; parentChecks: BuiltPlan['checks'] } | null> {
  const book = findRunbook(request.runbook)
  if (!book?.batch) return { one: request, parentChecks: [] }
  const { pve } = await openCase(place.rig, {
    runbook: 'guest-power',
    input: { vmid: 101, action: 'start' },
    scenario: '',
  })
  const input = book.input.parse(request.input)
  const { readings, checks } = await makePlan(book, input, pve)
  if (checks.some(({ level }) => level === 'block')) return null
  const [child] = book.batch(input, readings).runs
  // The password is entered again, because it is sealed for one run.
  const typed = (key: string, value: unknown) => (key === 'password' ? 'correct horse' : value)
  const sent: Json = JSON.parse(JSON.stringify(child?.input ?? null, typed))
  return child ? { one: { runbook: child.runbook, input: sent }, parentChecks: checks } : null
}

/** The calls that would be sent without the obstacles. */
function actsOf(book: NonNullable<ReturnType<typeof findRunbook>>, input: unknown, readings: Json): PveAct[] {
  try {
    const steps = book.steps(input, readings, outputLookupFor({ steps: [] }))
    return steps.flatMap(({ act }) => (act?.kind === 'pve' ? [act] : []))
  } catch (error) {
    // A runbook refuses to list steps without the readings that they need.
    if (error instanceof TypeError && error.message.startsWith('steps were requested')) return []
    throw error
  }
}

/** The task of a restart ends while the VM is off; the start follows later. */
async function isBack({ clock, simulator }: TestContext['rig'], vmid: number): Promise<boolean> {
  await clock.sleep(5000)
  const { guests } = await simulator.ask<SimulatorState>('/world')
  return guests.some((guest) => guest.vmid === vmid && guest.state !== 'stopped')
}

/** Sends the calls of a blocked plan, up to PVE's first refusal. */
async function sendAnyway(
  { rig }: TestContext,
  acts: readonly PveAct[],
  secrets: Awaited<ReturnType<typeof openCase>>['secrets'],
): Promise<'done' | 'refused' | Exemption> {
  const watch = createTaskWatch(rig.clock)
  const api = rig.own.api()
  for (const act of acts) {
    if (refsInAct(act).some((ref) => !isSecretValue(ref))) return 'a call of a blocked plan needs an earlier result'
    const sent = await sendCall(api, act, secrets)
    if (sent.kind === 'doubt') throw new Error(`no answer: ${sent.words}`)
    if (sent.kind === 'refused') return 'refused'
    if (sent.kind !== 'task') continue
    // HA accepts every request and decides later whether it is possible.
    if (/:ha[a-z]+:/.test(sent.upid)) return 'HA decides later'
    const end = await watch.wait('promises', sent.upid, { api: () => api, cancelled: () => false })
    if (end === 'cancelled' || end.outcome === 'lost') throw new Error(`the task ${sent.upid} has no result`)
    if (end.outcome === 'failed') return 'refused'
    if (/:qmreboot:/.test(sent.upid) && !(await isBack(rig, Number(sent.upid.split(':')[6])))) return 'refused'
  }
  return 'done'
}
