import { expect, test } from 'vitest'
import { fold } from '../../engine/run-rules.ts'
import { findingsOf, guest, node, paramsOf, read, subjectsOf, task } from '../../testing/inputs.ts'
import { nodeOffline } from '../node/node-offline.ts'
import { taskUnconfirmed } from './task-unconfirmed.ts'

const lost = task({ endedAt: null, exit: null, state: 'running', unconfirmed: true })

test('accepts running and ended tasks', () => {
  const running = task({ endedAt: null, exit: null, state: 'running' })
  expect(subjectsOf(taskUnconfirmed, { tasks: read([running, task()]) })).toEqual([])
})

test('reports a task of an offline node', () => {
  expect(paramsOf(taskUnconfirmed, { tasks: read([lost]) })).toMatchObject({
    type: 'qmstart',
    about: '100',
    node: 'alder',
  })
})

test('is grouped below the offline node', () => {
  const facts = {
    tasks: read([lost]),
    nodes: read([node('alder', { state: 'offline' })]),
    guests: read([guest(100)]),
    storages: read([]),
  }
  const folded = fold([...findingsOf(taskUnconfirmed, facts), ...findingsOf(nodeOffline, facts)])
  expect(folded).toMatchObject([{ cause: { rule: 'node-offline' }, folded: [{ rule: 'task-unconfirmed' }] }])
})

test('handles missing values', () => {
  expect(paramsOf(taskUnconfirmed, { tasks: read([{ ...lost, subject: '' }]) })).toMatchObject({ about: 'alder' })
})
