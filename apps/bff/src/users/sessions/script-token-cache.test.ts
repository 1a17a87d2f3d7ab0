import { expect, test, vi } from 'vitest'
import { createScriptTokens } from './script-tokens.ts'

test.each<[{ id?: string; secret?: string; ms?: number; count?: number }, number]>([
  [{ ms: 59_999 }, 1],
  [{ ms: 60_000 }, 2],
  [{ id: 'other' }, 2],
  [{ secret: 'wrong' }, 2],
  [{ count: 1 }, 2],
])('an accepted token is cached for a minute, for the same secret, cluster and objects: %j', async (second, calls) => {
  let now = 0
  const tokens = createScriptTokens({ now: () => now, monotonic: () => now } as never)
  const call = vi.fn(async () => ({ data: {} }))
  function request({ id = 'lab', secret = 'right', ms = 0, count = 0 }) {
    now = ms
    const cluster = {
      record: { id },
      newObjects: { count },
      sharedPoller: () => null,
      api: () => ({ call }),
      clusterViewWith: () => ({}),
    }
    return tokens.clusterView(
      { headers: { authorization: `PVEAPIToken=ann@pve!script=${secret}` } } as never,
      cluster as never,
    )
  }
  await request({})
  await request(second)
  expect(call).toHaveBeenCalledTimes(calls)
})
