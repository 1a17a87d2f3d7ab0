import type { Repair, RunRow, Symptom } from '@steward/contracts'

/** A repair that was opened on a guest's Diagnose page. */
export type RepairAttempt = {
  cluster: string
  vmid: string
  repair: Repair
  user: string
  openedAt: number
  /** The newest run at that time. */
  lastRunId: number
  symptom: Symptom
  /** The check that had failed; null for a stuck guest. */
  check: string | null
  /** The symptoms that the guest had; none if a past time was diagnosed. */
  broken: readonly Symptom[]
}

const keptSec = 1800

/** It outlasts the page, because forms and long plans have pages of their own. */
let latest: RepairAttempt | null = null
let isAwaited = false

export function rememberAttempt(attempt: RepairAttempt): void {
  latest = attempt
  isAwaited = true
}

export const latestAttempt = (cluster: string, now: number): RepairAttempt | null =>
  latest?.cluster === cluster && now - latest.openedAt < keptSec ? latest : null

/** True only the first time, so that the run's own page can still be opened afterwards. */
export function claimAttemptResult(): boolean {
  const wasAwaited = isAwaited
  isAwaited = false
  return wasAwaited
}

export function isRunOfAttempt(run: RunRow, { repair, user, lastRunId }: RepairAttempt): boolean {
  if (run.id <= lastRunId || run.user !== user || run.runbook !== repair.runbook) return false
  const input = repair.kind === 'plan' ? repair.input : repair.kind === 'form' ? repair.given : null
  const namesGuest = typeof input === 'object' && input !== null && 'vmid' in input
  return !namesGuest || run.subject.kind !== 'guest' || run.subject.id === String(input.vmid)
}
