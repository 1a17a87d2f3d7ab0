import { expect, test } from 'vitest'
import { cloud } from '../../testing/cloud-init.ts'
import { alone, odd, template, together } from '../../testing/guests.ts'
import { paramsOf, read, storage, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitSnippetLocal as rule } from './cloud-init-snippet-local.ts'

const storages = { storages: read([storage('alder', 'local'), storage('alder', 'nas', { shared: true })]) }
const of = (cicustom: string, more = {}) => ({ ...cloud({ cicustom }, more), ...storages, ...together })
const local = 'user=local:snippets/u.yaml,vendor=nas:snippets/v.yaml'

test('accepts guests without snippets, and snippets on shared storage', () => {
  expect(subjectsOf(rule, { ...cloud({}), ...storages, ...together })).toEqual([])
  expect(subjectsOf(rule, of('user=nas:snippets/u.yaml'))).toEqual([])
})

test('reports a snippet on the storage of one node', () => {
  expect(paramsOf(rule, of(local))).toMatchObject({ guest: '100', name: 'guest-100', node: 'alder', storages: 'local' })
})

test('ignores single nodes and templates', () => {
  expect(subjectsOf(rule, { ...of(local), ...alone })).toEqual([])
  expect(subjectsOf(rule, of(local, template))).toEqual([])
})

test('handles odd input', () => {
  for (const value of [...odd, 'user=:', 'user=gone:snippets/u.yaml']) expect(subjectsOf(rule, of(value))).toEqual([])
})
