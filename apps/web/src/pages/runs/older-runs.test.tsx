import type { RunRow, SessionState } from '@steward/contracts'
import { fireEvent, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { ClusterContext } from '../../cluster/index.ts'
import { renderPage } from '../../testing/render-page.tsx'
import { RunsPage } from './RunsPage.tsx'

const old: RunRow = {
  id: 7,
  runbook: 'guest-clone',
  subject: { kind: 'guest', id: '407' },
  title: { key: 'clone.title-one', params: { source: 'base', name: 'wiki', vmid: 407 } },
  state: 'succeeded',
  pausedFor: null,
  waitsOn: null,
  user: 'lena@pve',
  startedAt: 1,
  endedAt: 2,
  stepsDone: 3,
  stepsTotal: 3,
  told: null,
  parent: null,
  children: null,
  planned: null,
}

test('a user who sees none of the newest changes can load the older ones, to their end', async () => {
  const runs = '/api/clusters/home/runs'
  const session = { user: 'lena@pve', administers: [], ownGuests: [] } as unknown as SessionState['session']
  const replies = {
    [runs]: [],
    '/api/clusters/home/child-runs': [],
    [`${runs}?before=${Number.MAX_SAFE_INTEGER}`]: [old],
    [`${runs}?before=7`]: [],
  }
  const page = () => (
    <ClusterContext value="home">
      <RunsPage />
    </ClusterContext>
  )
  await renderPage(page, { path: '/c/$cluster/runs', state: { session }, replies })
  fireEvent.click(await screen.findByRole('button', { name: 'Load older changes' }))
  await screen.findByText(/wiki/)
  fireEvent.click(screen.getByRole('button', { name: 'Load older changes' }))
  expect(await screen.findByText('There are no older changes')).toBeDefined()
})
