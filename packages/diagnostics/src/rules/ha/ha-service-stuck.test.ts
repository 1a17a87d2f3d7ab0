import { expect, test } from 'vitest'
import { haServiceRow } from '../../testing/ha.ts'
import { paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { haServiceStuck } from './ha-service-stuck.ts'

const facts = (state: string | undefined, tasks: ReturnType<typeof task>[] = []) => ({
  ha: testReading([haServiceRow(510, { state })]),
  tasks: testReading(tasks),
})

test('accepts permanent states', () => {
  for (const state of ['started', 'stopped', 'error', 'freeze'])
    expect(subjectsOf(haServiceStuck, facts(state))).toEqual([])
})

test('reports temporary states that last ten minutes', () => {
  for (const state of ['fence', 'recovery', 'migrate', 'relocate'])
    expect(paramsOf(haServiceStuck, facts(state))).toMatchObject({ guest: '510', state, node: 'alder' })
  expect(haServiceStuck.confirmSec).toBe(600)
})

test('accepts a long migration while its task is running', () => {
  const running = task({ type: 'qmigrate', subject: '510', state: 'running', endedAt: null, exit: null })
  expect(subjectsOf(haServiceStuck, facts('migrate', [running]))).toEqual([])
  expect(subjectsOf(haServiceStuck, facts('migrate', [{ ...running, subject: '511' }]))).toHaveLength(1)
  expect(subjectsOf(haServiceStuck, facts('migrate', [{ ...running, unconfirmed: true }]))).toHaveLength(1)
})

test('reports nothing for a missing state', () => {
  expect(subjectsOf(haServiceStuck, facts(undefined))).toEqual([])
})
