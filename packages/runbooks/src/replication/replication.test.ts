import { expect, test } from 'vitest'
import { outputLookupFor } from '../engine/record.ts'
import { replicationRemove } from './remove.ts'
import { replicationRun } from './run.ts'

const id = '100-0'
const usual = {
  quorate: true,
  guest: { name: 'wiki', node: 'a' },
  job: { id, target: 'b', isRemoving: false, settings: {} },
  offline: [],
}

test.each([
  ['a usual job', {}, {}, 'lost'],
  ['a job whose target has left the cluster', { isTargetGone: true }, { keep: '1' }, 'settings'],
  ['a job whose guest is gone', { guest: null }, { force: '1' }, 'settings'],
])('%s is removed in a way that PVE can finish', (_, change, parameters, data) => {
  const [input, readings] = [
    { id, keep: false },
    { ...usual, ...change },
  ]
  const [step] = replicationRemove.steps(input, readings, outputLookupFor({ steps: [] }))
  expect(step?.act).toEqual(expect.objectContaining({ parameters }))
  expect(replicationRemove.impact(input, readings).data).toBe(data)
})

test('a job is not run during a transfer of its guest', () => {
  const checks = replicationRun.checks({ id }, { ...usual, isTransferring: true })
  expect(checks.filter(({ level }) => level === 'block').map((check) => check.id)).toEqual(['running'])
})
