import type { ScheduleDefinition } from '@steward/contracts'
import { hashKey, keepPreviousData, skipToken, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { api, toApiError } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { newIdempotencyKey } from '../../runs/index.ts'

const typingMs = 300

/** Plans a schedule while its form is edited, and saves exactly what the plan shows. */
export function useSchedulePlan(definition: ScheduleDefinition | null, id: number | null) {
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
  /** `isSecond`: another schedule was saved since the plan was shown, and may have created the role that both use. */
  const save = async (isSecond = false) => {
    if (!body || !plan) return
    const fresh = isSecond ? await api.planSchedule({ params, body }) : plan
    const { hash } = hashKey([fresh.token?.permissions]) === hashKey([plan.token?.permissions]) ? fresh : plan
    await api.saveSchedule({ params, body: { ...body, hash } }).catch(async (error: unknown) => {
      await query.refetch()
      throw error
    })
  }
  const isOutdated = text !== settledText || query.isPlaceholderData || query.isLoading
  return {
    plan,
    error: definition && query.error && toApiError(query.error),
    busy: definition !== null && isOutdated,
    save,
  }
}
