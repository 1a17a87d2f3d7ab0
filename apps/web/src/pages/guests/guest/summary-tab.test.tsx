import { guestRow } from '@steward/contracts/testing'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { queryClient } from '../../../api/index.ts'
import { ClusterContext } from '../../../cluster/index.ts'
import { renderPage } from '../../../testing/render-page.tsx'
import { SummaryTab } from './SummaryTab.tsx'

const listing = '/api/clusters/home/applications?vmid=113'
const Page = () => (
  <ClusterContext value="home">
    <SummaryTab guest={guestRow(113)} tabs={[]} />
  </ClusterContext>
)
const heading = (name: string) => screen.queryByRole('heading', { name })

async function openSummary(firstReply: Promise<Response>) {
  const replies: Record<string, unknown> = { [listing]: firstReply }
  const { requests } = await renderPage(Page, { path: '/c/$cluster', replies })
  expect(requests).toContain(listing)
  // Later requests for the listing get no response.
  delete replies[listing]
}

test('the usage waits for the applications, which would push it down', async () => {
  const reply = Promise.withResolvers<Response>()
  await openSummary(reply.promise)
  expect(heading('Usage')).toBeNull()
  reply.resolve(Response.json({ guests: [], applications: [] }))
  await waitFor(() => expect(heading('Usage')).not.toBeNull())
})

test('a failed listing of applications hides nothing, also while it is asked for again', async () => {
  await openSummary(Promise.resolve(Response.json({ code: 'forbidden' }, { status: 403 })))
  await waitFor(() => expect(heading('Latest')).not.toBeNull())
  void queryClient.refetchQueries({ queryKey: ['listApplications'] })
  await act(() => new Promise((done) => setTimeout(done)))
  expect(heading('Latest')).not.toBeNull()
})
