// @vitest-environment happy-dom
import { QueryClientProvider } from '@tanstack/react-query'
import { cleanup, render, screen } from '@testing-library/react'
import { guestRow } from '@steward/contracts/testing'
import { afterEach, expect, test, vi } from 'vitest'
import { q, queryClient, serverNow } from '../api/index.ts'
import { ClusterContext } from '../facts/index.ts'
import { loadRunTexts, loadTexts, LocaleProvider } from '../messages/index.ts'
import { HangingShutdown } from './HangingShutdown.tsx'

afterEach(() => {
  cleanup()
  queryClient.clear()
  vi.unstubAllGlobals()
})

test('a forced stop is offered after ten seconds of a shutdown, not while most guests still obey', async () => {
  vi.stubGlobal('fetch', () => new Promise(() => {}))
  await loadRunTexts('en')
  const t = await loadTexts('en')
  const isOfferedAfter = (seconds: number) => {
    cleanup()
    const task = {
      id: 'UPID:1',
      subject: '101',
      type: 'qmshutdown',
      state: 'running',
      startedAt: serverNow() - seconds,
    }
    const key = q('listTasks', { params: { cluster: 'home' } }).queryKey
    queryClient.setQueryData(key, { version: 1, readAt: 1, rows: [task] } as never)
    render(
      <LocaleProvider first={{ locale: 'en', t }}>
        <QueryClientProvider client={queryClient}>
          <ClusterContext value="home">
            <HangingShutdown guest={guestRow(101)} onAsk={() => {}} />
          </ClusterContext>
        </QueryClientProvider>
      </LocaleProvider>,
    )
    return screen.queryByRole('button', { name: 'Force stop' }) !== null
  }
  expect(isOfferedAfter(5)).toBe(false)
  expect(isOfferedAfter(11)).toBe(true)
})
