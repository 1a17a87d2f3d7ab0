import { expect, test } from 'vitest'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { plannedChangeStopped } from './planned-change-stopped.ts'

test('reports a scheduled change that waits for a user', () => {
  expect(subjectsOf(plannedChangeStopped, { plannedChanges: testReading([]) })).toEqual([])
  const facts = {
    plannedChanges: testReading([
      { id: 12, state: 'needs-attention', title: { en: 'Reboot web', 'zh-CN': '重启 web' } },
    ]),
  }
  expect(subjectsOf(plannedChangeStopped, facts)).toEqual(['steward/runs/12'])
  expect(paramsOf(plannedChangeStopped, facts)).toMatchObject({ id: 12, because: 'Reboot web' })
})
