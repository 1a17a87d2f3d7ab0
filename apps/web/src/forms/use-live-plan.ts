import type { RunPlan } from '@steward/contracts'
import { type FormContext, fieldsOf, parseForm, type RunForm } from '@steward/runbooks/forms'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { type ApiError, api, toApiError } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'

const typingMs = 700
/** The checks only ask whether there is a password, so the typed one stays in the browser until the plan is requested. */
const anyPassword = 'not-the-password'

export type LivePlan = { plan: RunPlan | null; error: ApiError | null; isOutdated: boolean; isComplete: boolean }

/** The plan of what is typed so far. `isPaused`: a URL or an account is being typed, which a plan would look up. */
export function useLivePlan(form: RunForm, about: FormContext, isPaused: boolean): LivePlan {
  const cluster = useClusterId()
  const { input, problems } = parseForm(form, about)
  for (const { name, kind } of fieldsOf(form)) if (kind === 'secret' && name in input) input[name] = anyPassword
  const latest = Object.keys(problems).length === 0 ? JSON.stringify(input) : null
  const [requested, setRequested] = useState<string | null>(null)
  useEffect(() => {
    if (isPaused) return undefined
    const timer = setTimeout(setRequested, typingMs, latest)
    return () => clearTimeout(timer)
  }, [latest, isPaused])
  const query = useQuery({
    queryKey: ['livePlan', cluster, form.runbook, requested],
    queryFn: ({ signal }) =>
      api.planRun({ params: { cluster }, body: { runbook: form.runbook, input: JSON.parse(requested ?? '') } }, signal),
    enabled: requested !== null,
    placeholderData: keepPreviousData,
    staleTime: 30_000,
    retry: false,
  })
  return {
    plan: latest === null ? null : (query.data ?? null),
    error: query.error && latest === requested ? toApiError(query.error) : null,
    isOutdated: latest !== requested || query.isPlaceholderData,
    isComplete: latest !== null,
  }
}
