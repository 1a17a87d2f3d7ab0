import { rules } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import { concernsObject } from './problem-subjects.ts'

const node = { kind: 'node', id: 'ash' } as const
const host = { ...node, isDependency: true } as const
const storage = { kind: 'storage', id: 'fast', node: 'ash' } as const

test.each([
  ['101/lock', { kind: 'guest', id: '101' }, {}, true],
  ['1010', { kind: 'guest', id: '101' }, {}, false],
  ['fast', storage, {}, true],
  ['ash/fast/growth', storage, {}, true],
  ['elm/fast', storage, {}, false],
  ['ha-master', { kind: 'cluster', id: 'ha' }, {}, true],
  ['ceph', { kind: 'cluster', id: 'ha' }, {}, false],
  ['ash/sda', host, {}, true],
  ['ash/sda', { ...host, areas: ['node', 'storage'] }, {}, true],
  ['ash/sda', { ...host, areas: ['time'] }, {}, false],
  ['ash/pool', host, { scope: 'storage' }, false],
  ['ash', host, { optOut: { from: 'dependents', reason: 'r' } }, false],
  ['ash', node, { optOut: { from: 'dependents', reason: 'r' } }, true],
  ['ash', node, { optOut: { from: 'all', reason: 'r' } }, false],
] as const)('a problem of %s concerns %j with %j: %s', (id, object, effects, expected) => {
  expect(
    concernsObject({ subject: { kind: object.kind, id }, explains: [] }, { area: 'storage', effects }, object),
  ).toBe(expected)
})

test.each(['node-cpu-high', 'repository-none-enabled', 'subscription-expired'])(
  '%s is not in every plan for its node',
  (rule) => {
    const effects = rules.find(({ id }) => id === rule)?.effects ?? {}
    expect(concernsObject({ subject: node, explains: [] }, { area: 'node', effects }, node)).toBe(false)
  },
)
