import { expect, test } from 'vitest'
import { groupByCause } from '../../engine/run-rules.ts'
import { findingsOf, guest, node, paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { nodeOffline } from '../node/node-offline.ts'
import { taskUnconfirmed } from './task-unconfirmed.ts'

const lost = task({ endedAt: null, exit: null, state: 'running', unconfirmed: true })

test('accepts running and ended tasks', () => {
  const running = task({ endedAt: null, exit: null, state: 'running' })
  expect(subjectsOf(taskUnconfirmed, { tasks: testReading([running, task()]) })).toEqual([])
})

test('reports a task of an offline node', () => {
  expect(paramsOf(taskUnconfirmed, { tasks: testReading([lost]) })).toMatchObject({
    type: 'qmstart',
    about: '100',
    node: 'alder',
  })
})

test('is grouped below the offline node', () => {
  const facts = {
    tasks: testReading([lost]),
    nodes: testReading([node('alder', { state: 'offline' })]),
    guests: testReading([guest(100)]),
    storages: testReading([]),
  }
  const folded = groupByCause([...findingsOf(taskUnconfirmed, facts), ...findingsOf(nodeOffline, facts)])
  expect(folded).toMatchObject([{ cause: { rule: 'node-offline' }, folded: [{ rule: 'task-unconfirmed' }] }])
})

test('names the node for a task without a subject', () => {
  expect(paramsOf(taskUnconfirmed, { tasks: testReading([{ ...lost, subject: '' }]) })).toMatchObject({
    about: 'alder',
  })
})
