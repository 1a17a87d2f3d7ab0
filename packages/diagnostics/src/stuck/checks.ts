import { usageRatio } from '@steward/pve-format'
import { isMissingInput } from '../engine/rule-input.ts'
import { agentEnabled } from '../helpers/guest-config.ts'
import { isShutdownTask, isStartTask, taskMayLockGuest } from '../helpers/task-kinds.ts'
import { haHandlingOf, haStateOf } from './ha-handling.ts'
import type { ActiveTask, StuckCheckResult, StuckCheckName, StuckInputs } from './inputs.ts'

type Parts = Partial<Omit<StuckCheckResult, 'name'>> & { say: string }
const station = (name: StuckCheckName, parts: Parts): StuckCheckResult => ({
  name,
  state: 'fine',
  params: {},
  evidence: null,
  readAt: null,
  ...parts,
})
const notChecked = (name: StuckCheckName, message: string): StuckCheckResult =>
  station(name, { state: 'not-checked', say: 'not-checked', params: { why: message } })

/**
 * Finds the task that is working on a guest. `suspects` are tasks that might be, because they do not name their guests.
 */
export function findGuestTasks(facts: StuckInputs): { own: ActiveTask | null; suspects: ActiveTask[] } {
  if (isMissingInput(facts.activeTasks)) return { own: null, suspects: [] }
  const { guest } = facts
  const here = facts.activeTasks.value.map((task) => ({ task, node: guest.node }))
  const elsewhere = facts.elsewhere
    .filter((task) => !task.unconfirmed)
    .map((task) => ({ task: toActive(task), node: task.node }))
  const holders = [...here, ...elsewhere]
    .filter(({ task, node }) => taskMayLockGuest({ type: task.type, subject: task.id, node }, guest))
    .map(({ task }) => task)
  const own = holders.filter((task) => task.id === guest.id).toSorted((a, b) => a.startedAt - b.startedAt)[0] ?? null
  return { own, suspects: holders.filter((task) => task !== own) }
}

/** A task that may lock this guest, but whose node is offline, so that it cannot be confirmed. */
export const findUnconfirmedTask = ({ elsewhere, guest }: StuckInputs) =>
  elsewhere.find((task) => task.unconfirmed && taskMayLockGuest(task, guest) && task.subject !== '')

const toActive = ({ id, type, subject, user, startedAt }: StuckInputs['elsewhere'][number]): ActiveTask => ({
  upid: id,
  type,
  id: subject,
  user,
  startedAt,
  lastLine: null,
})

export function checkQuorum({ quorum }: StuckInputs): StuckCheckResult {
  if (quorum.state === 'single-node') return station('quorum', { state: 'not-needed', say: 'single-node' })
  if (quorum.state === 'unknown') return notChecked('quorum', 'the quorum is not known')
  const params = { present: quorum.present ?? '?', expected: quorum.expected ?? '?', needed: quorum.needed ?? '?' }
  if (quorum.state === 'lost') return station('quorum', { state: 'cause', say: 'lost', params })
  if (quorum.unknown === 'no-right') return notChecked('quorum', 'no right to see the votes')
  return station('quorum', {
    say: quorum.state === 'split' ? 'split' : 'there',
    params,
    state: quorum.state === 'split' ? 'held' : 'fine',
  })
}

const passing = new Set([
  'request_stop',
  'request_start',
  'request_start_balance',
  'migrate',
  'relocate',
  'fence',
  'recovery',
  'freeze',
  'queued',
  'deleting',
  'clearing error flag',
])

export function checkHa(facts: StuckInputs): StuckCheckResult {
  const { ha, guest } = facts
  if (isMissingInput(ha)) return notChecked('ha', ha.message)
  const { service, manager } = ha
  const stance = haHandlingOf(facts)
  if (!service) return station('ha', { state: 'not-needed', say: 'not-managed' })
  if (stance === 'none') return station('ha', { state: 'not-needed', say: 'ignored' })
  const state = haStateOf(facts)
  const params = { state, request: service.request_state ?? '', node: service.node ?? guest.node }
  if (stance === 'error')
    return station('ha', { state: 'cause', say: 'error', params, evidence: service.status ?? null })
  if (stance === 'dead')
    return station('ha', { state: 'cause', say: 'manager-dead', params, evidence: manager?.status ?? null })
  // "starting" remains for a few seconds after the guest has started.
  const waits = passing.has(state) || (state === 'starting' && guest.state === 'stopped')
  return station('ha', {
    state: waits ? 'held' : 'fine',
    say: waits ? 'waits' : 'managed',
    params,
    evidence: service.status ?? null,
  })
}

export function checkTasks(facts: StuckInputs): StuckCheckResult {
  if (isMissingInput(facts.activeTasks)) return notChecked('task', facts.activeTasks.message)
  const { own, suspects } = findGuestTasks(facts)
  const readAt = facts.activeTasks.readAt
  if (own)
    return station('task', {
      state: isRecentShutdown(own, facts.now) ? 'fine' : 'held',
      say: isShutdownTask(own.type) ? 'shutdown' : 'runs',
      params: { type: own.type, user: own.user, seconds: Math.max(0, facts.now - own.startedAt) },
      evidence: own.upid,
      readAt,
    })
  const suspect = suspects[0]
  if (suspect)
    return station('task', {
      state: 'held',
      say: 'may-hold',
      params: { type: suspect.type, user: suspect.user, seconds: Math.max(0, facts.now - suspect.startedAt) },
      evidence: suspect.upid,
      readAt,
    })
  if (!facts.seesAllTasks) return station('task', { state: 'not-checked', say: 'only-own', readAt })
  return station('task', { say: 'none', readAt })
}

/** A guest that reacts to a shutdown is off within seconds. */
const shutdownPatienceSec = 30
export const isRecentShutdown = ({ type, startedAt }: ActiveTask, now: number): boolean =>
  isShutdownTask(type) && now - startedAt <= shutdownPatienceSec

export function checkLock(facts: StuckInputs): StuckCheckResult {
  const lock = isMissingInput(facts.config) ? facts.guest.lock : (facts.config.value['lock'] ?? null)
  const readAt = isMissingInput(facts.config) ? null : facts.config.readAt
  const flock = facts.recent.find(
    (task) =>
      task.state === 'failed' && facts.now - (task.endedAt ?? 0) < 1800 && /can't lock file/.test(task.exit ?? ''),
  )
  const holder = facts.lockHolders?.value[0]
  if (lock === null && holder)
    return station('lock', {
      state: 'held',
      say: 'process',
      params: { ...holder, node: facts.guest.node },
      evidence: facts.lockHolders?.value.map(({ pid, command }) => `${pid} ${command}`).join('\n') ?? null,
      readAt: facts.lockHolders?.readAt ?? null,
    })
  if (lock === null)
    return flock && facts.lockHolders === null
      ? station('lock', {
          state: 'held',
          say: 'flock',
          params: { seconds: facts.now - (flock.endedAt ?? facts.now) },
          evidence: flock.exit,
          readAt,
        })
      : station('lock', { say: 'none', readAt })
  return station('lock', {
    state: 'held',
    say: 'set',
    params: { lock, seconds: facts.lockSince === null ? 0 : facts.now - facts.lockSince },
    evidence: `lock: ${lock}`,
    readAt,
  })
}

export function checkRunState(facts: StuckInputs): StuckCheckResult {
  const { current, guest } = facts
  if (isMissingInput(current)) return notChecked('run-state', current.message)
  const { status, qmpstatus, qemuAnswers } = current.value
  const params = { status, qmp: qmpstatus ?? status }
  if (
    guest.kind === 'qemu' &&
    status === 'running' &&
    !qemuAnswers &&
    isStartTask(findGuestTasks(facts).own?.type ?? '')
  )
    return station('run-state', { say: 'starting', params, readAt: current.readAt })
  if (guest.kind === 'qemu' && status === 'running' && !qemuAnswers)
    return station('run-state', { state: 'cause', say: 'frozen', params, readAt: current.readAt })
  const held = ['paused', 'io-error', 'internal-error', 'guest-panicked', 'prelaunch', 'suspended'].includes(
    qmpstatus ?? '',
  )
  return station('run-state', {
    state: held ? 'cause' : 'fine',
    say: held ? 'odd' : status === 'running' ? 'running' : 'stopped',
    params,
    ...(guest.kind === 'qemu' && { evidence: `qmpstatus=${qmpstatus ?? 'absent'}` }),
    readAt: current.readAt,
  })
}

export function checkAgent(facts: StuckInputs): StuckCheckResult {
  if (facts.guest.kind === 'lxc') return station('agent', { state: 'not-needed', say: 'container' })
  if (facts.guest.state === 'stopped') return station('agent', { state: 'not-needed', say: 'stopped' })
  if (!isMissingInput(facts.config) && !agentEnabled({ values: facts.config.value, pending: [] }))
    return station('agent', { state: 'not-in-use', say: 'off', readAt: facts.config.readAt })
  if (isMissingInput(facts.agent)) {
    const result = notChecked('agent', facts.agent.message)
    return facts.agent.reason === 'not-read-yet' ? { ...result, say: 'not-asked' } : result
  }
  return facts.agent.value.answers
    ? station('agent', { say: 'answers', readAt: facts.agent.readAt })
    : station('agent', {
        state: 'not-in-use',
        say: 'silent',
        evidence: facts.agent.value.message,
        readAt: facts.agent.readAt,
      })
}

export function checkStorages({ storages, node }: StuckInputs): StuckCheckResult {
  const stalled = node?.stalledSince !== null && node?.stalledSince !== undefined
  const away = storages.find((storage) => storage.state === 'unknown')
  if (away) return station('storage', { state: 'held', say: 'away', params: { storage: away.storage } })
  if (stalled) return station('storage', { state: 'held', say: 'stalled', params: { node: node.name } })
  const full = storages.find((storage) => (usageRatio(storage) ?? 0) > 0.995)
  if (full) return station('storage', { state: 'held', say: 'full', params: { storage: full.storage } })
  return storages.length === 0
    ? notChecked('storage', 'its storages are not known')
    : station('storage', { say: 'there' })
}
