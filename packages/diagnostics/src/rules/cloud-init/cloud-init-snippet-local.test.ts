import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { singleNodeInputs, malformedValues, template, twoNodeInputs } from '../../testing/guests.ts'
import { paramsOf, testReading, storage, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitSnippetLocal as rule } from './cloud-init-snippet-local.ts'

const storages = { storages: testReading([storage('alder', 'local'), storage('alder', 'nas', { shared: true })]) }
const of = (cicustom: string, more = {}) => ({
  ...cloudInitVmInputs({ cicustom }, more),
  ...storages,
  ...twoNodeInputs,
})
const local = 'user=local:snippets/u.yaml,vendor=nas:snippets/v.yaml'

test('accepts guests without snippets, and snippets on shared storage', () => {
  expect(subjectsOf(rule, { ...cloudInitVmInputs({}), ...storages, ...twoNodeInputs })).toEqual([])
  expect(subjectsOf(rule, of('user=nas:snippets/u.yaml'))).toEqual([])
})

test('reports a snippet on the storage of one node', () => {
  expect(paramsOf(rule, of(local))).toMatchObject({ guest: '100', name: 'guest-100', node: 'alder', storages: 'local' })
})

test('ignores single nodes and templates', () => {
  expect(subjectsOf(rule, { ...of(local), ...singleNodeInputs })).toEqual([])
  expect(subjectsOf(rule, of(local, template))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const value of [...malformedValues, 'user=:', 'user=gone:snippets/u.yaml'])
    expect(subjectsOf(rule, of(value))).toEqual([])
})
