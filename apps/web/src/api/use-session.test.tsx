import { QueryObserver } from '@tanstack/react-query'
import { afterEach, expect, test, vi } from 'vitest'
import { forgetRefusedReads, onSignedOut } from './client.ts'
import { apiQuery, queryClient } from './query.ts'
import { resumeAfterSignIn } from './use-session.ts'

afterEach(() => {
  onSignedOut(null)
  forgetRefusedReads()
  queryClient.clear()
  vi.unstubAllGlobals()
})

test('a refused read is not sent again until the user has signed in, and then by itself', async () => {
  const setMode = (mode: string) =>
    queryClient.setQueryData(apiQuery('readSession').queryKey, { session: { mode } } as never)
  const fetch = vi.fn(async () => Response.json({ code: 'signed-out', requestId: '1' }, { status: 401 }))
  vi.stubGlobal('fetch', fetch)
  onSignedOut(() => undefined)
  const stopResuming = resumeAfterSignIn()
  setMode('known')
  const page = new QueryObserver(queryClient, apiQuery('listTargets'))
  const leave = page.subscribe(() => undefined)
  for (let poll = 0; poll < 3; poll += 1) expect((await page.refetch()).error).toMatchObject({ code: 'signed-out' })
  expect(fetch).toHaveBeenCalledTimes(1)

  fetch.mockImplementation(async () => Response.json([]))
  setMode('signed-in')
  await expect.poll(() => page.getCurrentResult().data).toEqual([])
  leave()
  stopResuming()
})
