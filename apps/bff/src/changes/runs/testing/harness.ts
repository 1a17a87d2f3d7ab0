import type { RunbookId } from '@steward/contracts'
import {
  transition,
  advanceRun,
  describeRebuild,
  hasRunEnded,
  makePlan,
  findRunbook,
  initialStatus,
  newStepRecord,
  readingsVersionOf,
  RunReplaced,
  callTargetOf,
  outputLookupFor,
  planFromReadings,
  resolveInputRefs,
  type Runbook,
  type Json,
  type PveReader,
  type EnginePorts,
  type RunRecord,
  type WriteResult,
  type ShellAct,
  type StepRecord,
  type CallTarget,
} from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { unixSeconds } from '../../../runtime/clock.ts'
import { interpretExitStatus } from '../../../channel/exit-status.ts'
import { toJson } from '../batch/plan-batch.ts'
import { sendCall } from '../execute/send.ts'
import { createTaskWatch } from '../execute/task-watch.ts'
import { findTaskOfIntent } from '../execute/wait-task.ts'
import { waitingManualStep } from '../manual-step.ts'
import { createReadCache, type ReadCache } from '../reader/read-cache.ts'
import type { TargetConnector } from '../reader/reader-context.ts'
import type { OpenSecrets } from '../secrets.ts'
import { leaveRig, openCase, openRig, runOnNode, worldText, type HarnessCase, type HarnessRig } from './harness-rig.ts'

/** The server is killed just before or after it sends a write, or PVE carries the write out and its answer is lost. */
export type Interruption = 'killed-before' | 'killed-after' | 'answer-lost'
/** Writes are numbered from 0. One that is sent again after an interruption keeps its number. */
export type Trial = {
  /** PVE refuses the write with this number. */
  refuse?: number
  /** Interrupts each write from this number on, once. The run resumes from its saved state, and meets the next. */
  interrupt?: { how: Interruption; from: number }
  /** Kills the server after each save. That of an intent is left to `killed-before`. */
  killAfterSaves?: boolean
  /** Carries out all steps again after the run has succeeded, unless one must never be repeated. */
  twice?: true
  /** The plan has passed the safety checks in such a world before. They add nothing to its readings and steps. */
  isKnownSafe?: true
}
export type Outcome = {
  record: RunRecord
  /** The step of each write that PVE has carried out, without those of an undo. */
  writes: string[]
  /** The step of each write by its number, including manual steps. */
  numbered: { step: string; isManual: boolean }[]
  kills: number
  world: string
  worldBefore: string
  /** With `twice`, the outcome of the first time. */
  first?: Outcome
}

export const refusalWords = 'refused by the trial'

/** What outlasts the end of the process: the saved run, and the trial's own notes. */
type Ledger = Pick<Outcome, 'writes' | 'numbered' | 'kills'> & {
  saved: string
  killedAfter: Set<string>
  /** The step whose write was interrupted, until the engine knows that it has arrived. */
  interrupted: string | null
}

/** Simulates the end of the process, which loses everything in memory. */
class Killed extends RunReplaced {}

/** The engine passes this on if it comes while a pause is saved. */
function unlessKilled(error: unknown): void {
  if (!(error instanceof Killed)) throw error
}

/** Uses the real engine and calls with a simulated PVE, and a store in memory. */
export async function tryRun(simulator: Simulator, testCase: HarnessCase, trial: Trial = {}): Promise<Outcome> {
  const rig = await openRig(simulator, testCase)
  const outcome = await playTrial(rig, testCase, trial)
  if (testCase.prepare || testCase.powersOn || rig.saved) await leaveRig(rig)
  return outcome
}

/** Plans a batch, and carries out its child runs one after the other. */
export async function tryBatch(simulator: Simulator, testCase: HarnessCase): Promise<RunRecord[]> {
  const rig = await openRig(simulator, testCase)
  const { book, input, pve } = await openCase(rig, testCase)
  const { readings } = await unblockedPlan(book, input, pve)
  const children = new Map<string, RunRecord>()
  const outputsOf = (id: string) => Object.assign({}, ...(children.get(id)?.steps.map(({ outputs }) => outputs) ?? []))
  for (const [index, child] of (book.batch?.(input, readings).runs ?? []).entries()) {
    const request = { runbook: child.runbook, input: toJson(resolveInputRefs(child.input, outputsOf)) }
    children.set(child.id ?? String(index), (await playTrial(rig, { ...testCase, ...request }, {})).record)
    rig.hasRun = false
  }
  await leaveRig(rig)
  return [...children.values()]
}

async function unblockedPlan(book: Runbook, input: Json, pve: PveReader, { isKnownSafe }: Trial = {}) {
  const plan = isKnownSafe
    ? planFromReadings(book, input, await book.read(input, pve, []))
    : await makePlan(book, input, pve)
  const against = plan.checks.filter((check) => check.level === 'block')
  if (against.length > 0) throw new Error(`blocked: ${JSON.stringify(against)}`)
  return plan
}

/** Plans the same change before and after these waits (seconds). Returns the fields of both plans that must not change. */
export async function planAgain(
  simulator: Simulator,
  testCase: HarnessCase,
  waits: readonly number[],
): Promise<{ first: string; later: string }> {
  const rig = await openRig(simulator, testCase)
  const cache = createReadCache(rig.clock)
  const { book, input, pve } = await openCase(rig, testCase, cache)
  const first = await makePlan(book, input, pve)
  for (const seconds of waits) await rig.clock.sleep(seconds * 1000)
  cache.clear()
  const later = await makePlan(book, input, pve)
  if (testCase.prepare || rig.saved) await leaveRig(rig)
  return { first: first.identity, later: later.identity }
}

export async function playTrial(rig: HarnessRig, testCase: HarnessCase, trial: Trial): Promise<Outcome> {
  const cache = createReadCache(rig.clock)
  const { book, input, secrets, reach, pve } = await openCase(rig, testCase, cache)
  const planned = await unblockedPlan(book, input, pve, trial)
  const saved = JSON.stringify(newRecord(book.id, input, { ...planned, at: unixSeconds(rig.clock) }))
  const ledger: Ledger = { saved, writes: [], numbered: [], kills: 0, killedAfter: new Set(), interrupted: null }

  async function drive(): Promise<Outcome> {
    let run: RunRecord = JSON.parse(ledger.saved)
    const ports = () => portsFor({ rig, pve, cache, reach, one: testCase, trial, ledger, secrets })
    for (let rounds = 0; rounds < 60 + ledger.kills && !hasRunEnded(run); rounds += 1) {
      if (run.state === 'needs-attention') break
      cache.clear()
      await advanceRun(run, book, ports()).catch(unlessKilled)
      if (run.pausedFor === 'pve' && testCase.powersOn) await bootNodes(rig, testCase.powersOn)
      if (run.pausedFor === 'pve') await rig.whileWaiting?.()
      // The server checks waiting runs every few seconds.
      if (run.pausedFor === 'pve') await rig.clock.sleep(5000)
      if (run.pausedFor === 'person' && testCase.byHand) {
        const { type, ...values } = testCase.byHand
        await rig.simulator.event(type, values)
      } else await runManualCommands(rig, run)
      // A command's line in the journal shows in the next second.
      if (run.pausedFor === 'person') await rig.simulator.advance(1)
      // Memory may be lost, so the run is read from the store.
      run = JSON.parse(ledger.saved)
      transition(run, { kind: 'confirm' })
    }
    const counts = { writes: ledger.writes.splice(0), numbered: ledger.numbered.splice(0), kills: ledger.kills }
    return { record: run, ...counts, world: await worldText(rig.simulator), worldBefore: rig.worldBefore }
  }

  const first = await drive()
  const { record } = first
  if (!trial.twice || record.state !== 'succeeded') return first
  if (book.steps(record.input, record.facts, outputLookupFor(record)).some((step) => step.neverRepeat)) return first
  // A backup's name contains its time in seconds.
  await rig.simulator.advance(1)
  ledger.saved = JSON.stringify(again(record))
  return { ...(await drive()), first }
}

async function bootNodes({ simulator }: HarnessRig, nodes: readonly string[]): Promise<void> {
  for (const node of nodes) await simulator.event('node-power-on', { node })
  await simulator.advance(40)
}

/** Resets each step that may be repeated as if it had not been sent; results of steps that only read are kept. */
function again(record: RunRecord): RunRecord {
  return {
    ...record,
    state: 'running',
    endedAt: null,
    steps: record.steps.map((step) => (hasFound(step) ? step : newStepRecord(step.id))),
  }
}

const hasFound = ({ intent, outputs }: StepRecord) => intent === null && Object.keys(outputs).length > 0

function newRecord(
  runbook: RunbookId,
  input: Json,
  { readings, steps, at }: { readings: Json; steps: readonly { id: string }[]; at: number },
): RunRecord {
  return {
    id: 1,
    cluster: 'cluster',
    runbook,
    input,
    facts: JSON.parse(JSON.stringify(readings)),
    readingsVersion: readingsVersionOf(findRunbook(runbook)),
    ...initialStatus('root@pam', { kind: 'user' }),
    elsewhere: {},
    viaSsh: [],
    address: '127.0.0.1',
    key: 'trial',
    startedAt: at,
    parent: null,
    steps: steps.map((step) => newStepRecord(step.id)),
  }
}

type PortsFor = {
  rig: HarnessRig
  pve: PveReader
  cache: ReadCache
  reach: TargetConnector
  one: HarnessCase
  trial: Trial
  ledger: Ledger
  secrets: OpenSecrets
}

/** The phases in which reads are shared end where they do in `execute/ports.ts`. */
function portsFor({ rig, pve, cache, reach, one, trial, ledger, secrets }: PortsFor): EnginePorts {
  const { clock } = rig
  const apiAt = async (at: CallTarget | null) => (at ? await reach(at) : rig.own).api()
  const watch = createTaskWatch(clock)
  const killsBefore = ledger.kills
  return {
    pve,
    proof: pve,
    now: () => unixSeconds(clock),
    monotonic: () => clock.monotonic() / 1000,
    sleep: (ms) => (cache.clear(), clock.sleep(ms)),
    forgetReads: () => cache.clear(),
    async save(run) {
      cache.clear()
      // The engine saves while it handles an error, which a process that was killed cannot do.
      if (ledger.kills > killsBefore) throw new Killed()
      ledger.saved = JSON.stringify(run)
      if (run.steps.some(({ id, accepted }) => id === ledger.interrupted && accepted)) ledger.interrupted = null
      if (!trial.killAfterSaves || run.steps.some(isAboutToSend) || ledger.killedAfter.has(ledger.saved)) return
      // A failure is the result of the last kill, which another one could hide.
      if (run.steps.some(({ state }) => state === 'failed')) return
      ledger.killedAfter.add(ledger.saved)
      kill(ledger)
    },
    note: () => Promise.resolve(),
    inTurn: (work) => (cache.clear(), work()),
    replacedGuest: async () => null,
    noteWrittenGuest: async () => {},
    gate: () => null,
    async send(run, act) {
      const api = await apiAt(callTargetOf(act))
      const send =
        act.kind === 'pve' ? () => sendCall(api, act, secrets) : act.kind === 'shell' ? bySsh(rig, one, act) : null
      const step = run.steps.find((record) => isAboutToSend(record) && record.intent?.act === act)
      try {
        if (step) return await sendWithFault({ step: step.id, send, trial, ledger })
        return (await send?.()) ?? { kind: 'by-hand' }
      } finally {
        cache.clear()
      }
    },
    findTask: async (intent, known) =>
      findTaskOfIntent(await apiAt(callTargetOf(intent.act)), intent, unixSeconds(clock), known),
    async waitTask(upid, cancelled, at) {
      const api = await apiAt(at)
      return watch.wait('harness', upid, { api: () => api, cancelled }).finally(() => cache.clear())
    },
  }
}

const isAboutToSend = ({ state, intent, accepted, byHand }: StepRecord): boolean =>
  state === 'doing' && intent !== null && !accepted && !byHand

function kill(ledger: Ledger): never {
  ledger.kills += 1
  throw new Killed()
}

/** `send` is null for a manual step. */
type Sending = { step: string; send: (() => Promise<WriteResult>) | null; trial: Trial; ledger: Ledger }

async function sendWithFault({ step, send, trial: { refuse, interrupt }, ledger }: Sending): Promise<WriteResult> {
  const number = ledger.interrupted === step ? null : ledger.numbered.push({ step, isManual: !send }) - 1
  const how = interrupt && number !== null && number >= interrupt.from ? interrupt.how : null
  if (how) ledger.interrupted = step
  if (how === 'killed-before') kill(ledger)
  if (!send) return { kind: 'by-hand' }
  if (number === refuse) return { kind: 'refused', words: refusalWords }
  const result = await send()
  ledger.writes.push(step)
  if (how === 'killed-after') kill(ledger)
  return how === 'answer-lost' ? { kind: 'doubt', words: 'the answer was lost by the trial' } : result
}

function bySsh(
  rig: HarnessRig,
  { ssh, bySsh: event }: HarnessCase,
  { node, command }: ShellAct,
): (() => Promise<WriteResult>) | null {
  if (ssh) return async () => interpretExitStatus(command, await runOnNode(rig, node, command))
  if (!event) return null
  return async () => {
    const { type, ...values } = event
    await rig.simulator.event(type, values)
    rig.hasRun = true
    return { kind: 'done' }
  }
}

async function runManualCommands({ simulator, saved }: HarnessRig, run: RunRecord): Promise<void> {
  const waiting = waitingManualStep([run])
  const { manual = waiting.manual } = await describeRebuild({ ...run, ...waiting }, async () => saved)
  for (const command of manual?.commands ?? []) {
    if (command.kind === 'node') await simulator.ask('/terminal', { node: command.node, line: command.line })
    // Until a reinstalled member has joined, the user opens its shell.
    else if (saved) await simulator.ask('/terminal', { node: saved.node, line: command.lines.join(' && ') })
  }
}
