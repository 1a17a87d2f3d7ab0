import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { ClusterContext } from '../../cluster/index.ts'
import { renderPage } from '../../testing/render-page.tsx'
import { ApplicationsSection } from './ApplicationsSection.tsx'

const guest = { id: '113', vmid: 113, name: 'docker-host', kind: 'qemu', state: 'running' }
const reason = { key: 'guest-update.no-agent' }
const rowOf = (name: string) => ({
  name,
  kind: 'compose',
  state: 'unknown',
  version: null,
  tag: null,
  proposedPages: [],
  update: 'not-checked',
  reason,
  leftAlone: null,
  last: null,
})

test.each([
  ['all applications of a guest', reason, 1],
  ['each application', null, 2],
])('a reason that holds for %s is shown there, and nowhere else', async (_, obstacle, times) => {
  const props = { guest, status: { isEnabled: true, listedAt: 1, obstacle }, rows: [rowOf('notes'), rowOf('wiki')] }
  const Page = () => (
    <ClusterContext value="home">
      <ApplicationsSection {...(props as unknown as Parameters<typeof ApplicationsSection>[0])} />
    </ClusterContext>
  )
  await renderPage(Page, { path: '/c/$cluster' })
  expect(await screen.findAllByText(/The guest agent is off/)).toHaveLength(times)
})
