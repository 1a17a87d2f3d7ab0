import { afterEach, expect, test, vi } from 'vitest'
import { pveQuery } from './pve.ts'
import { queryClient } from './query.ts'

afterEach(() => {
  queryClient.clear()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

const answers = (...replies: readonly { status: number; body: unknown }[]) => {
  const left = [...replies]
  const sent = vi.fn(async () => {
    const { status, body } = left.shift() ?? { status: 500, body: {} }
    return new Response(JSON.stringify(body), { status })
  })
  vi.stubGlobal('fetch', sent)
  return sent
}
const refusal = (code: string) => ({ code, message: '', requestId: 'r1' })

test('a query that the full queue of slow calls refused is retried', async () => {
  vi.useFakeTimers()
  const full = { status: 429, body: refusal('too-many-requests') }
  const sent = answers(full, full, { status: 200, body: [{ service: 'pveproxy' }] })
  const read = queryClient.fetchQuery(pveQuery('home', 'nodeServices', { node: 'alder' }))
  await vi.runAllTimersAsync()
  await expect(read).resolves.toEqual([{ service: 'pveproxy' }])
  expect(sent).toHaveBeenCalledTimes(3)
})

test('an error of PVE is shown at once', async () => {
  const sent = answers({ status: 502, body: refusal('pve-failed') })
  await expect(queryClient.fetchQuery(pveQuery('home', 'nodeServices', { node: 'alder' }))).rejects.toThrow()
  expect(sent).toHaveBeenCalledTimes(1)
})
