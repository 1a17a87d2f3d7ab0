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
  type Act,
  type Json,
  type PveReader,
  type EnginePorts,
  type RunRecord,
  type WriteResult,
  type ShellAct,
  type StepRecord,
  type CallTarget,
} from '@steward/runbooks'
import type { PveApi } from '@steward/pve-client'
import type { Simulator } from '@steward/testing/start-simulator'
import { unixSeconds } from '../../../runtime/clock.ts'
import { interpretExitStatus } from '../../../channel/exit-status.ts'
import { sendCall } from '../execute/send.ts'
import { createTaskWatch } from '../execute/task-watch.ts'
import { findTaskOfIntent } from '../execute/wait-task.ts'
import { waitingManualStep } from '../manual-step.ts'
import type { TargetConnector } from '../reader/reader-context.ts'
import type { OpenSecrets } from '../secrets.ts'
import { leaveRig, openCase, openRig, runOnNode, worldText, type HarnessCase, type HarnessRig } from './harness-rig.ts'

/** The fault of a trial. */
export type Fault = {
  /** The number of the write, from 0. */
  at: number
  /** PVE refuses the write, or carries it out and the answer is lost. */
  how: 'refused' | 'answer-lost'
}
export type Trial = { fault?: Fault; killAfterSave?: number; twice?: boolean }
export type Outcome = {
  record: RunRecord
  writes: number
  saves: number
  world: string
  worldBefore: string
  /** The number of tasks that its writes began. The world has other tasks too, such as those of a node that boots. */
  tasks: number
}

/** Simulates the end of the process, which loses everything in memory. */
class Killed extends RunReplaced {}

/** The engine passes this on if it comes while a pause is saved. */
function unlessKilled(error: unknown): void {
  if (!(error instanceof Killed)) throw error
}

/** Uses the real engine and calls with a simulated PVE, and a store that can be killed at each save. */
export async function tryRun(simulator: Simulator, testCase: HarnessCase, trial: Trial = {}): Promise<Outcome> {
  const rig = await openRig(simulator, testCase)
  const outcome = await playTrial(rig, testCase, trial)
  if (testCase.prepare || testCase.powersOn || rig.saved) await leaveRig(rig)
  return outcome
}

/** Plans the same change again after each wait (seconds). Returns the fields of each plan that must not change. */
export async function planAgain(
  simulator: Simulator,
  testCase: HarnessCase,
  waits: readonly number[],
): Promise<string[]> {
  const rig = await openRig(simulator, testCase)
  const { book, input, pve } = await openCase(rig, testCase)
  const plans = [await makePlan(book, input, pve)]
  for (const seconds of waits) {
    await rig.clock.sleep(seconds * 1000)
    plans.push(await makePlan(book, input, pve))
  }
  if (testCase.prepare || rig.saved) await leaveRig(rig)
  return plans.map(({ identity }) => identity)
}

export async function playTrial(rig: HarnessRig, testCase: HarnessCase, trial: Trial): Promise<Outcome> {
  const { book, input, secrets, reach, pve } = await openCase(rig, testCase)
  const planned = await makePlan(book, input, pve)
  const against = planned.checks.filter((check) => check.level === 'block')
  if (against.length > 0) throw new Error(`blocked: ${JSON.stringify(against)}`)
  const disk = { text: JSON.stringify(newRecord(book.id, input, { ...planned, at: unixSeconds(rig.clock) })) }
  const counts = { writes: 0, saves: 0, tasks: 0 }
  const record = (): RunRecord => JSON.parse(disk.text)

  let run = record()
  for (let rounds = 0; rounds < 60 && !hasRunEnded(run) && run.state !== 'needs-attention'; rounds += 1) {
    await advanceRun(run, book, portsFor({ rig, pve, reach, one: testCase, trial, disk, counts, secrets })).catch(
      unlessKilled,
    )
    if (run.pausedFor === 'pve' && testCase.powersOn) await bootNodes(rig, testCase.powersOn)
    // The server checks waiting runs every few seconds.
    if (run.pausedFor === 'pve') await rig.clock.sleep(5000)
    if (run.pausedFor === 'person' && testCase.byHand) {
      const { type, ...values } = testCase.byHand
      await rig.simulator.event(type, values)
    } else await runManualCommands(rig, run)
    // A command's line in the journal shows in the next second.
    if (run.pausedFor === 'person') await rig.simulator.advance(1)
    // Memory may be lost, so the run is read from the store.
    run = record()
    transition(run, { kind: 'confirm' })
    if (trial.twice && run.state === 'succeeded') {
      trial = {}
      // A backup's name contains its time in seconds.
      await rig.simulator.advance(1)
      run = again(record())
    }
  }
  return {
    record: run,
    ...counts,
    world: await worldText(rig.simulator),
    worldBefore: rig.worldBefore,
  }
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
  reach: TargetConnector
  one: HarnessCase
  trial: Trial
  disk: { text: string }
  counts: { writes: number; saves: number; tasks: number }
  secrets: OpenSecrets
}

function portsFor({ rig, pve, reach, one, trial, disk, counts, secrets }: PortsFor): EnginePorts {
  const { clock } = rig
  const apiAt = async (at: CallTarget | null) => (at ? await reach(at) : rig.own).api()
  const watch = createTaskWatch(clock)
  return {
    pve,
    proof: pve,
    now: () => unixSeconds(clock),
    monotonic: () => clock.monotonic() / 1000,
    sleep: (ms) => clock.sleep(ms),
    async save(run) {
      disk.text = JSON.stringify(run)
      counts.saves += 1
      if (counts.saves === trial.killAfterSave) throw new Killed()
    },
    note: () => Promise.resolve(),
    inTurn: (work) => work(),
    replacedGuest: async () => null,
    noteWrittenGuest: async () => {},
    gate: () => null,
    async send(_, act) {
      const api = await apiAt(callTargetOf(act))
      const sent = await sendWith({ rig, api, one, act, secrets, fault: trial.fault, at: counts.writes++ })
      if (sent.kind === 'task') counts.tasks += 1
      return sent
    },
    findTask: async (intent) => findTaskOfIntent(await apiAt(callTargetOf(intent.act)), intent, unixSeconds(clock)),
    async waitTask(upid, cancelled, at) {
      const api = await apiAt(at)
      return watch.wait('harness', upid, { api: () => api, cancelled })
    },
  }
}

type Sending = {
  rig: HarnessRig
  api: PveApi
  one: HarnessCase
  act: Act
  secrets: OpenSecrets
  fault: Fault | undefined
  at: number
}

async function sendWith({ rig, api, one, act, secrets, fault, at }: Sending): Promise<WriteResult> {
  if (act.kind === 'person') return { kind: 'by-hand' }
  const send = act.kind === 'shell' ? bySsh(rig, one, act) : () => sendCall(api, act, secrets)
  if (send === null) return { kind: 'by-hand' }
  if (fault?.at !== at) return send()
  if (fault.how === 'refused') return { kind: 'refused', words: 'refused by the trial' }
  await send()
  return { kind: 'doubt', words: 'the answer was lost by the trial' }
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
