import { act, screen } from '@testing-library/react'
import { expect, onTestFinished, test, vi } from 'vitest'
import { queryClient } from '../../../api/index.ts'
import { ClusterContext } from '../../../cluster/index.ts'
import { loadRunStrings } from '../../../messages/index.ts'
import { renderPage } from '../../../testing/render-page.tsx'
import { applicationQuery } from '../../applications/index.ts'
import { ApplicationRun } from './ApplicationRun.tsx'

const fullMinute = 1_800_000_000
const run = {
  id: 7,
  runbook: 'application-update',
  state: 'needs-attention',
  title: { key: 'application.title' },
  input: { name: 'notes' },
  subject: { kind: 'guest', id: '113' },
  parent: null,
  steps: [],
  next: [],
  checks: [],
  log: [],
  startedAt: fullMinute - 120,
  endedAt: null,
  planned: null,
}
const record = {
  run: 7,
  outcome: 'broken',
  says: null,
  images: [],
  coverage: null,
  broken: ['web'],
  error: null,
  savedAt: fullMinute - 110,
  startedAt: null,
  checkedAt: null,
  restoredAt: null,
  rollback: null,
  checkedPage: null,
  hasOldImages: true,
  hasWayBack: true,
}

test('the minutes that a rollback would lose are counted from the snapshot, as in its plan', async () => {
  vi.setSystemTime((fullMinute + 5) * 1000)
  onTestFinished(() => void vi.useRealTimers())
  await loadRunStrings('en')
  const Page = () => (
    <ClusterContext value="home">
      <ApplicationRun run={run as never} fallback={null} />
    </ClusterContext>
  )
  await renderPage(Page, { path: '/c/$cluster' })
  const application = { vmid: 113, name: 'notes', webPage: null, last: record, history: [record] }
  act(() => void queryClient.setQueryData(applicationQuery('home', '113', 'notes').queryKey, application as never))
  expect((await screen.findByText(/^A rollback restarts/)).textContent).toMatch(/in the last 2\smin/)
})
