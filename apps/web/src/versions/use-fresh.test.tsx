import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { act, cleanup, renderHook, waitFor } from '@testing-library/react'
import type { ReactNode } from 'react'
import { afterEach, expect, test } from 'vitest'
import { useFreshVersionsQuery } from './use-fresh.ts'

afterEach(cleanup)

test('an old list is marked until PVE has been read, also when the page is opened again', async () => {
  const client = new QueryClient()
  const wrapper = ({ children }: { children: ReactNode }) => (
    <QueryClientProvider client={client}>{children}</QueryClientProvider>
  )
  let answer = Promise.withResolvers<string>()
  const ask = ({ fresh }: { fresh?: '1' }) => ({
    queryKey: ['versions', fresh],
    queryFn: async () => (fresh ? answer.promise : 'stored'),
  })
  const open = () => renderHook(() => useFreshVersionsQuery(ask), { wrapper })
  const { result, unmount } = open()
  await waitFor(() => expect(result.current).toMatchObject({ data: 'stored', isReading: true }))
  answer.resolve('fresh')
  await waitFor(() => expect(result.current).toMatchObject({ data: 'fresh', isReading: false }))

  answer = Promise.withResolvers()
  act(() => void result.current.refetch())
  await waitFor(() => expect(result.current).toMatchObject({ isFetching: true, isReading: false }))
  unmount()
  expect(open().result.current).toMatchObject({ data: 'fresh', isReading: true })
})
