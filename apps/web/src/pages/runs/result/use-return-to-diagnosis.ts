import type { RunRow } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { useEffect } from 'react'
import { serverNow } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { claimAttemptResult, isRunOfAttempt, latestAttempt } from '../../../repairs/index.ts'
import { paths } from '../../../routes/index.ts'

/** A repair that began on the Diagnose page ends there, where the checks show whether it has helped. */
export function useReturnToDiagnosis(run: RunRow): void {
  const cluster = useClusterId()
  const navigate = useNavigate()
  useEffect(() => {
    const attempt = latestAttempt(cluster, serverNow())
    if (attempt && run.state === 'succeeded' && isRunOfAttempt(run, attempt) && claimAttemptResult())
      void navigate({ ...paths.diagnose(cluster, attempt.vmid), search: { symptom: attempt.symptom } })
  }, [cluster, navigate, run])
}
