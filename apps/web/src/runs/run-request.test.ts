import { expect, test } from 'vitest'
import { bulkPlanSearch, newIdempotencyKey, toPlanSearch, toRunRequest } from './run-request.ts'

test('a requested change survives the round trip through the URL', () => {
  const runRequest = { runbook: 'guest-rescue', input: { vmid: 101, after: 'start' } } as const
  expect(toRunRequest(toPlanSearch(runRequest))).toEqual(runRequest)
})

test('many guests make a short address and the whole input', () => {
  const search = { ...bulkPlanSearch('shutdown', [101, 104]), perNode: '2' }
  expect(search.guests).toBe('101.104')
  expect(toRunRequest(search)).toEqual({
    runbook: 'many',
    input: {
      runs: [
        { runbook: 'guest-power', input: { vmid: 101, action: 'shutdown' } },
        { runbook: 'guest-power', input: { vmid: 104, action: 'shutdown' } },
      ],
      perNode: 2,
    },
  })
  const thousand = bulkPlanSearch(
    'start',
    Array.from({ length: 1000 }, (_, at) => 100_000 + at),
  )
  expect(new URLSearchParams(thousand as Record<string, string>).toString().length).toBeLessThan(8000)
})

test('a storage, a node or a name is the same for all', () => {
  expect(toRunRequest(bulkPlanSearch('migrate', [101, 104], 'beech'))).toEqual({
    runbook: 'many',
    input: {
      runs: [101, 104].map((vmid) => ({ runbook: 'guest-migrate', input: { vmid, target: 'beech' } })),
    },
  })
})

test('an empty URL requests no change', () => {
  expect(toRunRequest({})).toBeNull()
  expect(toRunRequest({ runbook: 'guest-power' })).toBeNull()
  expect(toRunRequest({ runbook: 'guest-power', input: '{"vmid":' })).toBeNull()
  expect(toRunRequest({ runbook: 'many', action: 'start', guests: '101.x' })).toBeNull()
})

test('each request gets its own idempotency key, in the form that the server accepts', () => {
  expect(newIdempotencyKey()).toMatch(/^[A-Za-z0-9-]{8,64}$/)
  expect(newIdempotencyKey()).not.toBe(newIdempotencyKey())
})

test('a link cannot choose the password of an account', () => {
  const sharing = (password: unknown) => ({ runbook: 'guest-share', input: JSON.stringify({ vmid: 101, password }) })
  expect(toRunRequest(sharing('known to the sender'))).toBeNull()
  const runs = [{ runbook: 'user-create', input: { password: 'known to the sender' } }]
  expect(toRunRequest({ runbook: 'many', input: JSON.stringify({ runs }) })).toBeNull()
  expect(toRunRequest(sharing({ secret: 'password', id: 'stored' }))).not.toBeNull()
})
