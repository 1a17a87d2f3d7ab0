import { expect, test } from 'vitest'
import { remainderOf } from './remainder.ts'

const item = (runbook: string, vmid: number, state: string | null, more = {}) => ({
  request: { runbook, input: { vmid }, ...more },
  attempt: state && { record: { state, steps: [] } },
})
const remainder = (runbook: string, input: object, items: object[]) =>
  remainderOf({ origin: { record: { runbook, input, facts: null } }, items } as never)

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
