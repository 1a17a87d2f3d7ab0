import type { RunRow } from '@steward/contracts'
import { QueryClientProvider } from '@tanstack/react-query'
import { cleanup, render } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { queryClient } from '../../api/index.ts'
import { ClusterContext } from '../../cluster/index.ts'
import { loadQuorumStrings, loadRunStrings, loadStartupStrings, LocaleProvider } from '../../messages/index.ts'
import { WakeStep } from './WakeStep.tsx'

afterEach(() => {
  cleanup()
  queryClient.clear()
  vi.unstubAllGlobals()
})

test.each([
  ['running', null, 'no answer so far'],
  ['failed', { key: 'wake.no-address', params: { node: 'birch' } }, 'does not know the MAC address of birch'],
])('once the user has gone on, a wake that is %s says so', async (state, told, expected) => {
  vi.stubGlobal('fetch', () => new Promise(() => {}))
  await Promise.all([loadQuorumStrings('en'), loadRunStrings('en')])
  const t = await loadStartupStrings('en')
  const wake = { id: 1, subject: { kind: 'node', id: 'birch' }, state, told, startedAt: 1 } as RunRow
  const { container } = render(
    <LocaleProvider first={{ locale: 'en', t }}>
      <QueryClientProvider client={queryClient}>
        <ClusterContext value="home">
          <WakeStep nodes={['birch']} wakes={[wake]} note="" isPassed />
        </ClusterContext>
      </QueryClientProvider>
    </LocaleProvider>,
  )
  expect(container.textContent).toContain(expected)
})
