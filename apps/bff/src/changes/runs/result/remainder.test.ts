import { expect, test } from 'vitest'
import { remainderOf } from './remainder.ts'

const item = (runbook: string, vmid: number, state: string | null, more = {}) => ({
  request: { runbook, input: { vmid }, ...more },
  attempt: state && { record: { state, steps: [] } },
})
const remainder = (runbook: string, input: object, items: object[]) =>
  remainderOf({ origin: { record: { runbook, input, facts: null, steps: [] } }, items } as never)

test('only child runs that have changed nothing are repeated', () => {
  const states = ['succeeded', 'failed', null, 'cancelled', 'needs-attention', 'undone', 'given-up']
  const items = states.map((state, index) => item('guest-backup', 100 + index, state))
  expect(remainder('many', { runs: [] }, items)).toMatchObject({
    input: { runs: [101, 102, 103].map((vmid) => ({ input: { vmid } })) },
  })
})

test('child runs that depend on others do not become a plain batch', () => {
  expect(remainder('many', { runs: [] }, [item('guest-backup', 100, null, { after: ['0'] })])).toBeNull()
})

test('guest updates continue with their own runbook, which has their order and limits', () => {
  const items = [item('guest-update', 100, 'succeeded'), item('guest-update', 101, null)]
  expect(remainder('guests-update', { vmids: [100, 101] }, items)).toEqual({
    runbook: 'guests-update',
    input: { vmids: [101] },
  })
})

test.each([
  ['succeeded', [103]],
  ['failed', [101, 103]],
])('a clone that is made later gets its key under its new VMID, if the step for the keys has %s', (state, vmids) => {
  const keys = ['ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9']
  const guests = [101, 102].map((vmid) => ({ vmid, name: `web-${vmid}` }))
  const items = [
    item('guest-clone', 0, 'succeeded', { input: { newid: 101 } }),
    item('guest-clone', 0, 'failed', { input: { newid: 102 } }),
    item('container-clone-keys', 0, state, { input: { node: 'alder', guests, keys } }),
  ]
  const origin = { record: { runbook: 'guest-clones', input: {} } }
  expect(remainderOf({ origin, items } as never, (vmid) => vmid === 102)?.input).toMatchObject({
    runs: [
      { stage: 0, input: { newid: 103 } },
      { stage: 1, input: { guests: vmids.map((vmid) => ({ vmid })) } },
    ],
  })
})
