import { PveError } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { clusterReader } from './cluster.ts'

const names = ['alder', 'birch', 'cedar']

/** alder answers unless another node is named. */
const apiWith = (majority: string[]) => ({
  call: async (_name: string, _params: object, { via = 'alder' } = {}) => {
    const seen = majority.includes(via) ? majority : [via]
    const nodes = names.map((name) => ({ type: 'node', name, local: +(name === via), online: +seen.includes(name) }))
    return { data: [{ type: 'cluster', quorate: +majority.includes(via) }, ...nodes] }
  },
})
const refusing = { call: () => Promise.reject(new PveError({ kind: 'forbidden', reason: '', call: '', path: '' })) }

function quorateNow(node: string, api: object, { state = 'quorate', token = null as object | null } = {}) {
  const context = {
    api: () => api,
    unread: async () => null,
    clusterView: () => ({ status: () => ({ quorum: { state } }) }),
    cluster: { reader: () => token },
    may: () => api !== refusing,
  }
  return clusterReader(context as never, { vmids: {} } as never).quorate(node, { fresh: true })
}

test.each([
  [names, 'alder', true],
  [names, 'birch', true],
  [[], 'alder', false],
  [[], 'birch', false],
  [['alder', 'cedar'], 'birch', false],
  [['birch', 'cedar'], 'alder', false],
  [['birch', 'cedar'], 'birch', true],
])('if the majority is %j since the last poll, %s has quorum: %s', async (majority, node, expected) => {
  expect(await quorateNow(node, apiWith(majority))).toBe(expected)
})

test('the reading token asks for a user who may not see the cluster’s status', async () => {
  expect(await quorateNow('alder', refusing, { token: apiWith([]) })).toBe(false)
})

test.each([
  ['quorate', true],
  ['lost', false],
  ['unknown', null],
])('if nobody may ask, the polled state %s counts as %s', async (state, expected) => {
  expect(await quorateNow('alder', refusing, { state })).toBe(expected)
})

test('nodes are listed by name, in whatever order PVE has sent them', async () => {
  const nodes = new Map(names.toReversed().map((name) => [name, { name }]))
  const reader = clusterReader({ unread: async () => ({ nodes }) } as never, { vmids: {} } as never)
  expect((await reader.nodes()).map(({ name }) => name)).toEqual(names)
})

test('a node whose statistics have stopped is a member in plans', async () => {
  const nodes = new Map([['alder', { name: 'alder', state: 'unknown', unknown: 'statistics-stalled' }]])
  const reader = clusterReader({ unread: async () => ({ nodes }) } as never, { vmids: {} } as never)
  expect(await reader.nodes()).toMatchObject([{ isMember: true, answers: true, hasFigures: false }])
})
