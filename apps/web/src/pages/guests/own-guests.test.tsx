import { QueryClientProvider } from '@tanstack/react-query'
import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { apiQuery, queryClient } from '../../api/index.ts'
import { ClusterContext } from '../../cluster/index.ts'
import { loadRunStrings, loadStartupStrings, LocaleProvider, withPageStrings } from '../../messages/index.ts'
import { OwnGuestsPage } from './OwnGuestsPage.tsx'

afterEach(() => {
  cleanup()
  queryClient.clear()
  vi.unstubAllGlobals()
})

test('no guest is counted before the first response, of Steward or of PVE', async () => {
  vi.stubGlobal('fetch', () => new Promise(() => {}))
  await Promise.all([loadRunStrings('en'), withPageStrings(async () => ({}))()])
  const t = await loadStartupStrings('en')
  const params = { params: { cluster: 'home' } }
  const show = () =>
    render(
      <LocaleProvider first={{ locale: 'en', t }}>
        <QueryClientProvider client={queryClient}>
          <ClusterContext value="home">
            <OwnGuestsPage />
          </ClusterContext>
        </QueryClientProvider>
      </LocaleProvider>,
    )
  const describe = (state: string, readAt: number | null) => {
    cleanup()
    queryClient.setQueryData(apiQuery('readCluster', params).queryKey, { connection: { state }, parts: [] } as never)
    queryClient.setQueryData(apiQuery('listGuests', params).queryKey, { version: 1, readAt, rows: [] })
    show()
    return screen.queryByText('0 of 0 running') !== null
  }
  show()
  expect(screen.queryByText('Loading')).not.toBeNull()
  expect(screen.queryByText('0 of 0 running')).toBeNull()
  expect(describe('connecting', null)).toBe(false)
  expect(describe('connected', 10)).toBe(true)
})
