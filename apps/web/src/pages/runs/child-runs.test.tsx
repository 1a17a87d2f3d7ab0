import type { RunReply, RunRow } from '@steward/contracts'
import { QueryClientProvider } from '@tanstack/react-query'
import { createMemoryHistory, createRootRoute, createRoute, createRouter, RouterProvider } from '@tanstack/react-router'
import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import type { ReactNode } from 'react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { queryClient } from '../../api/index.ts'
import { ClusterContext } from '../../cluster/index.ts'
import { loadRunStrings, loadStartupStrings, LocaleProvider } from '../../messages/index.ts'
import { ChildRuns } from './ChildRuns.tsx'
import { RunDecisionPanel, RunHeaderActions } from './Decisions.tsx'
import { runHeadlineOf, runSubtitlesOf } from './run-headline.ts'
import { RunLog } from './RunLog.tsx'

const clone = (id: number, name: string): RunRow => ({
  id,
  runbook: 'guest-clone',
  subject: { kind: 'guest', id: String(400 + id) },
  title: { key: 'clone.title-one', params: { source: 'base', name, vmid: 400 + id } },
  state: 'needs-attention',
  pausedFor: null,
  waitsOn: null,
  user: 'lena@pve',
  startedAt: 1,
  endedAt: null,
  stepsDone: 1,
  stepsTotal: 3,
  told: { key: 'engine.cancelled-made', params: { name } },
  parent: 1,
  children: null,
  planned: null,
})
const cancelled = {
  ...clone(1, ''),
  runbook: 'guest-clones',
  state: 'cancelled',
  children: { total: 8, ended: 0, failed: 0 },
  problem: { key: 'many.cancelled-clones', params: { count: 2, left: 6 } },
  input: {},
  steps: [],
  cancelling: true,
  runs: [clone(2, 'web-1'), clone(3, 'web-2')],
} as unknown as RunReply

let decided: unknown[]
beforeEach(async () => {
  decided = []
  vi.stubGlobal('fetch', async (path: string, { body }: RequestInit = {}) => {
    decided.push([/runs\/(\d+)/.exec(path)?.[1], typeof body === 'string' ? JSON.parse(body) : null])
    return new Response('{"ok":true}')
  })
})
afterEach(() => {
  // All web tests share the query client.
  queryClient.clear()
  cleanup()
  vi.unstubAllGlobals()
})

test.each([
  ['en', 'Cancelled. 2 clones exist without their settings, 6 not created'],
  ['zh-CN', '已取消。2 台克隆已创建但缺少设置，6 台未创建'],
] as const)('the page says what cancelling has left (%s)', async (locale, sentence) => {
  await loadRunStrings(locale)
  const t = await loadStartupStrings(locale)
  expect(runHeadlineOf(cancelled, t, locale)).toBe(sentence)
  expect(runSubtitlesOf(cancelled, t, locale)).toEqual([])
})

async function show(component: () => ReactNode) {
  await loadRunStrings('en')
  const t = await loadStartupStrings('en')
  const root = createRootRoute()
  const page = createRoute({ getParentRoute: () => root, path: '/', component })
  const router = createRouter({ routeTree: root.addChildren([page]), history: createMemoryHistory() })
  render(
    <QueryClientProvider client={queryClient}>
      <LocaleProvider first={{ locale: 'en', t }}>
        <ClusterContext value="home">
          <RouterProvider router={router as never} />
        </ClusterContext>
      </LocaleProvider>
    </QueryClientProvider>,
  )
}

test('a child run that was skipped on request has not failed, and a finished run cannot be cancelled', async () => {
  const run = { ...cancelled, may: { cancel: false } } as RunReply
  await show(() => (
    <>
      <RunHeaderActions run={run} />
      <ChildRuns run={run} />
    </>
  ))
  await screen.findByText(/6 left out as requested/)
  expect(screen.queryByText(/could not be started/)).toBeNull()
  expect(screen.queryByRole('button', { name: /Cancel/ })).toBeNull()
})

test('a child run that waits for a lock says so until its retry is due', async () => {
  const running = { ...clone(2, 'web-1'), state: 'running', told: null } as const
  const runs = [
    { ...running, againAt: Date.now() / 1000 + 3600 },
    { ...running, id: 3 },
    { ...running, id: 4, againAt: 1 },
  ]
  await show(() => <ChildRuns run={{ ...cancelled, state: 'running', cancelling: false, runs }} />)
  const [waiting, working, retried] = await screen.findAllByRole('listitem')
  expect(waiting?.textContent).toMatch(/Locked, next try in \d/)
  expect(working?.textContent).toContain('1 of 3 steps')
  expect(retried?.textContent).toContain('1 of 3 steps')
})

test('clones without their settings are finished or removed together', async () => {
  await show(() => <ChildRuns run={cancelled} />)
  await screen.findByText('Remove deletes web-1 (402), web-2 (403)')
  fireEvent.click(screen.getByRole('button', { name: 'Finish 2' }))
  await expect.poll(() => decided).toHaveLength(2)
  fireEvent.click(await screen.findByRole('button', { name: 'Remove 2' }))
  await expect.poll(() => decided).toHaveLength(4)
  expect(decided).toEqual([
    ['2', { what: 'retry' }],
    ['3', { what: 'retry' }],
    ['2', { what: 'undo' }],
    ['3', { what: 'undo' }],
  ])
})

test('child runs that never started do not count as done when others have failed', async () => {
  const run = {
    ...cancelled,
    state: 'partly',
    cancelling: false,
    children: { total: 5, ended: 2, failed: 1 },
    runs: [clone(2, 'web-1'), { ...clone(3, 'web-2'), state: 'succeeded' }, { ...clone(4, 'web-3'), state: 'running' }],
  } as RunReply
  await show(() => <ChildRuns run={run} />)
  expect(await screen.findByText(/^1 of 5 /)).not.toBeNull()
})

test.each([
  ['many.all-failed', 'failed'],
  ['many.some-failed', 'partly failed'],
])('the log of a run that ends with %s says %s, as its state does', async (key, word) => {
  const log = [{ at: 1, user: 'lena@pve', step: null, kind: 'state', text: 'partly' }]
  await show(() => <RunLog run={{ ...cancelled, state: 'partly', told: { key }, log } as RunReply} />)
  expect(await screen.findByText(word)).not.toBeNull()
})

test.each([true, false])('a stopped run only says that there is nothing to undo without Undo (%s)', async (undo) => {
  const run = { ...cancelled, children: null, changedSince: [], may: { giveUp: true, undo } } as unknown as RunReply
  await show(() => <RunDecisionPanel run={run} />)
  await screen.findByRole('button', { name: 'Abort' })
  expect(screen.queryByText(/nothing to undo/) === null).toBe(undo)
})
