import type { ScheduleDefinition } from '@steward/contracts'
import { keepPreviousData, skipToken, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { api, invalidate, toApiError, useSubmit } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { newIdempotencyKey } from '../../runs/index.ts'

const typingMs = 300

/** Plans a schedule while its form is edited, and saves exactly what the plan shows. */
export function useSchedulePlan(definition: ScheduleDefinition | null, id: number | null, onSaved: () => void) {
  const params = { cluster: useClusterId() }
  const [key] = useState(newIdempotencyKey)
  const text = JSON.stringify(definition)
  // Each plan reads from PVE, so it waits for a pause in typing.
  const [settledText, setSettledText] = useState(text)
  useEffect(() => {
    const timer = setTimeout(setSettledText, typingMs, text)
    return () => clearTimeout(timer)
  }, [text])
  const settled: ScheduleDefinition | null = JSON.parse(settledText)
  const body = settled && { ...settled, key, ...(id !== null && { id }) }
  const query = useQuery({
    queryKey: ['planSchedule', params, body],
    queryFn: body ? ({ signal }) => api.planSchedule({ params, body }, signal) : skipToken,
    gcTime: 0,
    placeholderData: keepPreviousData,
  })
  const plan = definition && !query.error ? query.data : undefined
  const submit = useSubmit(async () => {
    if (!body || !plan) return
    await api.saveSchedule({ params, body: { ...body, hash: plan.hash } }).catch(async (error: unknown) => {
      await query.refetch()
      throw error
    })
    await invalidate('listSchedules')
    onSaved()
  })
  const isOutdated = text !== settledText || query.isPlaceholderData || query.isLoading
  return {
    plan,
    error: (definition && query.error && toApiError(query.error)) ?? submit.error,
    busy: submit.busy || (definition !== null && isOutdated),
    save: () => submit.run(),
  }
}
