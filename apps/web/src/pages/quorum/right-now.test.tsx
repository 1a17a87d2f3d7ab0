import { QueryClientProvider } from '@tanstack/react-query'
import { cleanup, render, screen } from '@testing-library/react'
import { guestRow, nodeRow } from '@steward/contracts/testing'
import { afterEach, expect, test, vi } from 'vitest'
import { pveQuery, apiQuery, queryClient } from '../../api/index.ts'
import { ClusterContext } from '../../cluster/index.ts'
import { loadQuorumStrings, loadStartupStrings, LocaleProvider } from '../../messages/index.ts'
import { QuorumLossEffects } from './QuorumLossEffects.tsx'

afterEach(() => {
  cleanup()
  queryClient.clear()
  vi.unstubAllGlobals()
})

test('without HA resources no node is called safe while its agent still holds a watchdog', async () => {
  vi.stubGlobal('fetch', () => new Promise(() => {}))
  await loadQuorumStrings('en')
  const t = await loadStartupStrings('en')
  const guests = apiQuery('listGuests', { params: { cluster: 'home' } }).queryKey
  const renderWith = (agents: Record<string, string> | null, guest = guestRow(101)) => {
    cleanup()
    queryClient.setQueryData(guests, { version: 1, readAt: 1, rows: [guest] })
    const states = Object.fromEntries(Object.entries(agents ?? {}).map(([node, state]) => [node, { state }]))
    if (agents)
      queryClient.setQueryData(pveQuery('home', 'haManager', {}).queryKey, {
        data: { lrm_status: states },
        readAt: 1,
        via: 'alder',
      })
    render(
      <LocaleProvider first={{ locale: 'en', t }}>
        <QueryClientProvider client={queryClient}>
          <ClusterContext value="home">
            <QuorumLossEffects split={false} isBlind={false} />
          </ClusterContext>
        </QueryClientProvider>
      </LocaleProvider>,
    )
    return { isSafe: screen.queryByText(/no node is fenced/) !== null, left: screen.queryByText(/still fenced/) }
  }
  expect(renderWith(null)).toEqual({ isSafe: false, left: null })
  expect(renderWith({ alder: 'wait_for_agent_lock' })).toEqual({ isSafe: true, left: null })
  const { isSafe, left } = renderWith({ alder: 'wait_for_agent_lock', birch: 'active' })
  expect(isSafe).toBe(false)
  expect(left?.textContent).toContain('birch had HA resources')
  const onOfflineNode = guestRow(101, { node: 'birch', ha: 'started', unknown: 'node-offline' })
  expect(renderWith({ birch: 'active' }, onOfflineNode)).toEqual({ isSafe: false, left: null })
  const nodes = apiQuery('listNodes', { params: { cluster: 'home' } }).queryKey
  queryClient.setQueryData(nodes, { version: 1, readAt: 1, rows: [nodeRow('birch', { state: 'offline' })] })
  expect(renderWith({ birch: 'active' }).left).toBeNull()
})
