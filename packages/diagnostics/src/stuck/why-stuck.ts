import { hasCrashed, reachOf } from '@steward/verdicts'
import { isMissingInput } from '../engine/rule-input.ts'
import { isCreationLock } from '../helpers/lock-owners.ts'
import { isShutdownTask } from '../helpers/task-kinds.ts'
import {
  checkAgent,
  checkHa,
  isRecentShutdown,
  checkLock,
  checkQuorum,
  checkRunState,
  checkStorages,
  findGuestTasks,
  checkTasks,
  findUnconfirmedTask,
} from './checks.ts'
import { stuckFixes } from './fixes.ts'
import type { StuckCheckResult, StuckDiagnosis, StuckInputs, StuckVerdict } from './inputs.ts'

/**
 * Diagnoses why a guest is stuck. Checks quorum, HA, tasks, the configuration lock and its owner, signs of a held lock
 * file, run state, agent and storage, and names the cause. A lock is only declared left over if all conditions are
 * proven (docs/dev/pve-behaviour.md §5.1); otherwise the result lists the missing inputs.
 */
export function diagnoseStuckGuest(facts: StuckInputs): StuckDiagnosis {
  const stations = [
    checkQuorum(facts),
    checkHa(facts),
    checkTasks(facts),
    checkLock(facts),
    checkRunState(facts),
    checkAgent(facts),
    checkStorages(facts),
  ]
  const answer = judge(facts, new Map(stations.map((station) => [station.name, station])))
  return {
    missing: missingOf(facts),
    fix: stuckFixes[answer.verdict]?.guide ?? null,
    params: answer.params ?? {},
    verdict: answer.verdict,
    stations: markCause(stations, answer.verdict),
  }
}

type Stations = ReadonlyMap<StuckCheckResult['name'], StuckCheckResult>
type Judgement = { verdict: StuckVerdict; params?: StuckDiagnosis['params'] }

function judge(facts: StuckInputs, stations: Stations): Judgement {
  const state = (name: StuckCheckResult['name']) => stations.get(name)
  return (
    byNode(facts) ??
    byTask(facts, state) ??
    byLock(facts, state) ??
    byHa(state) ??
    byRunState(state) ??
    byQuorum(state) ??
    byFlock(facts, state) ?? {
      verdict: missingOf(facts).length > 0 && facts.guest.lock === null ? 'cannot-tell' : 'not-stuck',
    }
  )
}

type StateOf = (name: StuckCheckResult['name']) => StuckCheckResult | undefined

function byNode({ node, guest, recent }: StuckInputs): Judgement | null {
  if (node === null || reachOf(node).answers) return null
  const running = recent.find((task) => task.state === 'running' && task.unconfirmed)
  if (running) return { verdict: 'task-unconfirmed', params: { type: running.type, node: guest.node } }
  return { verdict: 'node-away', params: { node: guest.node } }
}

/** A running task explains everything else: locks, refused stops, waiting. */
function byTask(facts: StuckInputs, state: StateOf): Judgement | null {
  const { own } = findGuestTasks(facts)
  if (!own) return null
  const params = { type: own.type, user: own.user, seconds: facts.now - own.startedAt, upid: own.upid }
  const storage = state('storage')
  if (['qmstart', 'vzstart'].includes(own.type) && storage?.state === 'held' && storage.say !== 'full')
    return { verdict: 'storage-hangs', params: { ...params, storage: String(storage.params['storage'] ?? '') } }
  if (!isShutdownTask(own.type)) return { verdict: 'held-by-task', params }
  if (isRecentShutdown(own, facts.now)) return { verdict: 'shutting-down', params }
  const agent = state('agent')
  const ignores = facts.guest.kind === 'qemu' && (agent?.say === 'off' || agent?.say === 'silent')
  return { verdict: ignores ? 'guest-ignores-request' : 'waiting-shutdown', params }
}

function byLock(facts: StuckInputs, state: StateOf): Judgement | null {
  const lock = state('lock')
  if (lock?.say !== 'set') return null
  const word = String(lock.params['lock'])
  const params = { lock: word, seconds: Number(lock.params['seconds']) }
  if (word === 'suspended') return { verdict: 'hibernated', params }
  if (word === 'mounted') return { verdict: 'mounted-container', params }
  const { suspects } = findGuestTasks(facts)
  const suspect = suspects[0]
  if (suspect)
    return {
      verdict: 'held-by-task',
      params: { ...params, type: suspect.type, user: suspect.user, upid: suspect.upid },
    }
  const unconfirmed = findUnconfirmedTask(facts)
  if (unconfirmed)
    return { verdict: 'task-unconfirmed', params: { ...params, type: unconfirmed.type, node: unconfirmed.node } }
  // The lock is only proven to be left over if all tasks that could own it are visible, none does, and HA is not
  // active.
  const proven = missingOf(facts).length === 0 && reachOf(facts.node).isMember && state('ha')?.state !== 'held'
  if (!proven) return { verdict: 'cannot-tell', params }
  return { verdict: isCreationLock(word) ? 'half-made' : 'left-over-lock', params }
}

function byHa(state: StateOf): Judgement | null {
  const ha = state('ha')
  if (ha?.state === 'cause') return { verdict: ha.say === 'error' ? 'ha-error' : 'ha-waits', params: ha.params }
  return ha?.state === 'held' ? { verdict: 'ha-waits', params: ha.params } : null
}

function byRunState(state: StateOf): Judgement | null {
  const run = state('run-state')
  if (run?.state !== 'cause') return null
  if (run.say === 'frozen') return { verdict: 'qemu-frozen' }
  const qmp = String(run.params['qmp'])
  const storage = state('storage')
  if (qmp === 'io-error' && storage?.say === 'full')
    return { verdict: 'storage-full', params: { storage: String(storage.params['storage'] ?? '') } }
  if (qmp === 'io-error') return { verdict: 'io-error' }
  return { verdict: hasCrashed(qmp) ? 'crashed' : 'paused', params: { qmp } }
}

function byQuorum(state: StateOf): Judgement | null {
  const quorum = state('quorum')
  return quorum?.state === 'cause' ? { verdict: 'no-quorum', params: quorum.params } : null
}

/**
 * After a stop, PVE's own clean-up may hold the guest's lock file for up to 30 s without a visible task. Later, if all
 * tasks are visible and none is running, the holder is another kind of process, which only the node can name
 * (docs/dev/pve-behaviour.md §5.2).
 */
function byFlock(facts: StuckInputs, state: StateOf): Judgement | null {
  const lock = state('lock')
  if (lock?.say === 'process') {
    const isCleanUp = lock.params['command'] === 'qm' && hasJustStopped(facts)
    return { verdict: isCleanUp ? 'cleanup-after-stop' : 'held-by-process', params: lock.params }
  }
  // The node was asked directly, so an earlier failure no longer matters.
  if (facts.lockHolders !== null) return null
  if (lock?.say !== 'flock') return null
  const seconds = Number(lock.params['seconds'])
  const clear = state('task')?.say === 'none'
  // An old failure says nothing about the present.
  if (!clear || seconds > 600 || missingOf(facts).includes('others-tasks'))
    return { verdict: 'cannot-tell', params: lock.params }
  return { verdict: hasJustStopped(facts) ? 'cleanup-after-stop' : 'lock-file-held', params: lock.params }
}

const cleanUpSec = 40

/** Whether the guest has just been stopped. Only then does PVE have anything to clean up. */
const hasJustStopped = ({ recent, now }: StuckInputs): boolean =>
  recent.some(
    ({ type, state, endedAt }) =>
      /^(qm|vz)(stop|shutdown|reboot)$/.test(type) && state === 'ok' && now - (endedAt ?? 0) <= cleanUpSec,
  )

/**
 * Locks whose owner may run on a different node than the guest: a clone runs on its source's node, and a migration on
 * either.
 */
const ownedElsewhere = new Set(['clone', 'migrate'])

function missingOf(facts: StuckInputs): string[] {
  const word = facts.guest.lock ?? ''
  return [
    ...(isMissingInput(facts.activeTasks) ? ['tasks'] : facts.seesAllTasks ? [] : ['others-tasks']),
    ...(ownedElsewhere.has(word) && !facts.seesElsewhere ? ['tasks-elsewhere'] : []),
    ...(word === 'migrate' && facts.awayNodes.length > 0 ? ['away-nodes'] : []),
    ...(isMissingInput(facts.config) ? ['config'] : []),
    ...(isMissingInput(facts.current) ? ['run-state'] : []),
    ...(isMissingInput(facts.ha) ? ['ha'] : []),
  ]
}

const causes: Partial<Record<StuckVerdict, StuckCheckResult['name']>> = {
  'no-quorum': 'quorum',
  'held-by-task': 'task',
  'waiting-shutdown': 'task',
  'guest-ignores-request': 'agent',
  'left-over-lock': 'lock',
  'half-made': 'lock',
  hibernated: 'lock',
  'mounted-container': 'lock',
  'lock-file-held': 'lock',
  'held-by-process': 'lock',
  'storage-hangs': 'storage',
  'storage-full': 'storage',
  'io-error': 'run-state',
  'qemu-frozen': 'run-state',
  crashed: 'run-state',
  paused: 'run-state',
  'ha-error': 'ha',
  'ha-waits': 'ha',
}

const markCause = (stations: readonly StuckCheckResult[], verdict: StuckVerdict): StuckCheckResult[] =>
  stations.map((station) =>
    station.name === causes[verdict]
      ? { ...station, state: 'cause' }
      : station.state === 'cause'
        ? { ...station, state: 'held' }
        : station,
  )
