import type { RunPlan, RunRow } from '@steward/contracts'
import { useRouter } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import { api, invalidate, useSubmit } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { paths } from '../routes/index.ts'
import { newIdempotencyKey, toPlanSearch, type RunRequest } from './run-request.ts'
import { needsUser } from './run-states.ts'
import { useRuns } from './use-runs.ts'

/**
 * Whether a plan can start without confirmation: nothing is lost, nothing is switched off, and no check has a warning.
 */
export const isHarmless = ({ blocked, busyWith, confirm, needsRoot, impact, checks }: RunPlan): boolean =>
  !blocked &&
  busyWith === null &&
  confirm === null &&
  !needsRoot &&
  impact.data === 'none' &&
  (impact.downtime === 'none' || impact.downtime === 'maybe') &&
  checks.every(({ level, unchecked }) => level === 'ok' || unchecked)

/** The id of the started run, or null if its plan has to be confirmed. */
export async function startIfHarmless(cluster: string, { runbook, input }: RunRequest): Promise<number | null> {
  const plan = await api.planRun({ params: { cluster }, body: { runbook, input } })
  if (!isHarmless(plan)) return null
  const { id } = await api.startRun({
    params: { cluster },
    body: { runbook, input, hash: plan.hash, key: newIdempotencyKey() },
  })
  await invalidate('listRuns')
  return id
}

/**
 * Starts a run without leaving the page. Harmless runs start at once, all others open their plan. The run's own page
 * opens only if a user has to decide.
 */
export function useInlineRun() {
  const cluster = useClusterId()
  const router = useRouter()
  const { rows } = useRuns()
  const [mine, setMine] = useState<number | null>(null)
  const submit = useSubmit(async (runRequest: RunRequest) => {
    setMine(null)
    const id = await startIfHarmless(cluster, runRequest)
    if (id === null) await router.navigate(paths.planRun(cluster, toPlanSearch(runRequest)))
    else follow(id)
  })
  const follow = (id: number) => setMine(id)
  const run: RunRow | null = rows.find(({ id }) => id === mine) ?? null
  const decides = run !== null && needsUser(run) ? run.id : null
  useEffect(() => {
    if (decides !== null) void router.navigate(paths.run(cluster, decides))
  }, [decides, router, cluster])
  return { press: submit.run, follow, busy: submit.busy, error: submit.error, run }
}
