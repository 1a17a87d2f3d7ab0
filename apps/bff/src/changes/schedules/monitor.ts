import type { ScheduleResult } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import { say } from '@steward/runbooks'
import PQueue from 'p-queue'
import type { RunStore } from '../../data/store/tables/runs.ts'
import { isRecurring, type RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { inEnglish } from '../runs/english-messages.ts'
import { waitingAfter } from '../runs/schedule/next-run.ts'
import type { Scheduler } from '../runs/schedule/scheduler.ts'
import type { ScheduleEdit } from '../runs/schedule/start-check.ts'
import { createStableInputs } from '../runs/stable-inputs.ts'
import type { AccessCheck } from './access.ts'
import { isListedVmidReused, joinNames, targetOf } from './guests.ts'
import { resultOfRun } from './run-result.ts'
import { pausedBySteward } from './start-check.ts'
import { isWaitingForUser, problemOf } from './verdict.ts'

/** Looks after recurring schedules between their times. */
export type ScheduleMonitor = {
  /** Copies the results of ended runs into their schedules, and updates the rule input. */
  check(): Promise<void>
  /** Asks PVE about the permissions of one schedule, so that the number of requests does not grow with the schedules. */
  checkNextOwner(): Promise<void>
  ruleInput(cluster: string): InternalRuleInput['schedules']
  stop(): Promise<void>
}

type Deps = {
  clock: Clock
  scheduler: Pick<Scheduler, 'all' | 'edit' | 'wake'>
  runs: Pick<RunStore, 'find' | 'childrenOf' | 'log'>
  checkAccess: AccessCheck
  findCluster: (id: string) => Cluster | null
}

/** A smaller step back keeps the next time, so that nothing runs twice. */
const clockSetBackSec = 86_400

const isOpen = (result: ScheduleResult): boolean => result.state === 'running' || isWaitingForUser(result)

export function createScheduleMonitor({ clock, scheduler, runs, checkAccess, findCluster }: Deps): ScheduleMonitor {
  const inputs = createStableInputs<InternalRuleInput['schedules']['value']>(clock, [])
  const checks = new PQueue({ concurrency: 1 })
  const all = () => scheduler.all().filter(isRecurring)
  let lastChecked = 0
  let isStopped = false

  async function edit(schedule: RecurringSchedule, changes: ScheduleEdit) {
    // An edit cancels a start check that is in progress.
    if (await scheduler.edit(schedule, changes, () => Promise.resolve())) scheduler.wake()
  }

  async function withEnd(result: ScheduleResult, { cluster, recurring }: RecurringSchedule): Promise<ScheduleResult> {
    if (!isOpen(result) || result.run === null) return result
    const hasWaited = isWaitingForUser(result)
    const run = (await runs.find(cluster, result.run))?.record
    if (!run) return { ...result, state: 'failed', ...(hasWaited && { says: null }) }
    const children = (await runs.childrenOf(run.id)).map(({ record }) => record)
    // A schedule has nobody who could sign in again or type a command.
    if (run.pausedFor === 'sign-in' || children.some(({ pausedFor }) => pausedFor === 'person'))
      return hasWaited ? result : { ...result, state: 'failed', says: say('schedule.run-waits', { id: run.id }) }
    const started: ScheduleResult = hasWaited ? { ...result, state: 'running', says: null } : result
    if (run.state === 'running' || run.state === 'paused') return started
    const guests = findCluster(cluster)?.sharedPoller()?.clusterState().guests
    const nameOf = (vmid: string) => guests?.get(vmid)?.name ?? null
    const { action } = recurring.definition
    return resultOfRun(started, { action, run, children, nameOf, log: await runs.log(run.id) }, recurring.results)
  }

  async function update(schedule: RecurringSchedule) {
    const { recurring } = schedule
    const now = unixSeconds(clock)
    if (recurring.calculatedAt > now + clockSetBackSec) return edit(schedule, waitingAfter(recurring, now, now))
    if (!recurring.results.some(isOpen)) return
    const results = await Promise.all(recurring.results.map((result) => withEnd(result, schedule)))
    if (results.some((result, at) => result !== recurring.results[at]))
      await edit(schedule, { recurring: { ...recurring, results } })
  }

  function problemsIn(cluster: string, schedules: readonly RecurringSchedule[]) {
    const found = findCluster(cluster)
    const guests = found?.sharedPoller()?.clusterState().guests
    return schedules.flatMap((schedule) => {
      const problem = problemOf(schedule, unixSeconds(clock))
      if (!problem) return []
      const all = schedule.recurring.definition.action
      const action = 'guests' in all && problem.vmids.length > 0 ? { ...all, guests: { vmids: problem.vmids } } : all
      const nameOf = (vmid: string) =>
        found && isListedVmidReused(schedule.recurring, found, vmid) ? null : (guests?.get(vmid)?.name ?? null)
      const target = targetOf(action, nameOf) || joinNames([...(guests?.values() ?? [])], 2)
      return [{ id: schedule.id, action: action.kind, target, state: problem.kind, reason: inEnglish(problem.says) }]
    })
  }

  async function check() {
    if (isStopped) return
    for (const schedule of all()) await update(schedule)
    const byCluster = Map.groupBy(all(), ({ cluster }) => cluster)
    for (const cluster of new Set([...byCluster.keys(), ...inputs.clusters()]))
      inputs.set(cluster, problemsIn(cluster, byCluster.get(cluster) ?? []))
  }

  return {
    // A check that has not begun yet will see the change too.
    check: () => (checks.size > 0 ? checks.onIdle() : checks.add(check)),
    async checkNextOwner() {
      const active = all().filter(({ recurring }) => !recurring.paused)
      const schedule = active.find(({ id }) => id > lastChecked) ?? active[0]
      const cluster = schedule && findCluster(schedule.cluster)
      if (!schedule || cluster?.sharedPoller()?.status().connection.state !== 'connected') return
      lastChecked = schedule.id
      // If PVE does not answer, the schedule is checked again at its time.
      const access = await checkAccess(schedule, cluster).catch(() => null)
      if (access && 'lost' in access) await edit(schedule, pausedBySteward(schedule, access.lost, unixSeconds(clock)))
    },
    ruleInput: inputs.of,
    stop() {
      isStopped = true
      return checks.onIdle()
    },
  }
}
