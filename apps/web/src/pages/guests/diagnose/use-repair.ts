import type { GuestCause, Repair } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import { serverNow, useSession } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import {
  claimAttemptResult,
  isRunOfAttempt,
  latestAttempt,
  rememberAttempt,
  repairLinkOf,
} from '../../../repairs/index.ts'
import { useRuns } from '../../../runs/index.ts'
import { fixedSymptoms, isBroken, recheckDelaySec } from './outcome.ts'
import type { DiagnosisSource } from './use-diagnosis.ts'

/** Opens a repair, follows its run, and then has the guest checked again. */
export function useRepair(vmid: string, { diagnosis, isChecking, error, again }: DiagnosisSource) {
  const cluster = useClusterId()
  const navigate = useNavigate()
  const user = useSession()?.session?.user ?? ''
  const runs = useRuns().rows
  const remembered = () => {
    const latest = latestAttempt(cluster, serverNow())
    return latest?.vmid === vmid ? latest : null
  }
  const [attempt, setAttempt] = useState(remembered)
  const [asked, setAsked] = useState<Extract<Repair, { kind: 'plan' }> | null>(null)
  const run = attempt && runs.find((candidate) => isRunOfAttempt(candidate, attempt))
  const runId = run?.id
  useEffect(() => {
    if (runId !== undefined) claimAttemptResult()
  }, [runId])

  const delaySec = diagnosis && run && !error ? recheckDelaySec(diagnosis, attempt, run) : null
  useEffect(() => {
    if (delaySec === null || isChecking) return
    const timer = setTimeout(() => again(), delaySec * 1000)
    return () => clearTimeout(timer)
  }, [delaySec, isChecking, again])

  /** Without a cause, it repairs a stuck guest. */
  function open(repair: Repair, cause: GuestCause | undefined) {
    const symptom = cause?.symptom ?? 'stuck'
    rememberAttempt({
      cluster,
      vmid,
      repair,
      user,
      openedAt: serverNow(),
      lastRunId: Math.max(0, ...runs.map(({ id }) => id)),
      symptom,
      check: cause && symptom !== 'stuck' ? cause.check : null,
      broken: diagnosis?.at === null ? diagnosis.symptoms.filter(isBroken).map((result) => result.symptom) : [],
    })
    // Ending a task or a lock is confirmed with all of its checks in view.
    if (repair.kind === 'plan' && symptom !== 'stuck') setAsked(repair)
    else void navigate(repairLinkOf(repair, cluster))
  }

  return {
    open,
    asked,
    run,
    symptom: run ? attempt.symptom : undefined,
    /** The repair that is running or done, which is not offered again. */
    applied: run && (run.endedAt === null || delaySec !== null) && run.state !== 'undone' ? attempt.repair : null,
    fixed: diagnosis && run ? fixedSymptoms(diagnosis, attempt, run) : [],
    isWatching: delaySec !== null,
    onClose: () => setAsked(null),
    onStarted: () => {
      setAttempt(remembered())
      setAsked(null)
    },
  }
}

export type Repairing = ReturnType<typeof useRepair>
