import { expect, test } from 'vitest'
import { groupByCause } from '../../engine/run-rules.ts'
import { findingsOf, guest, testReading } from '../../testing/inputs.ts'
import { guestPageDown } from '../power/guest-page-down.ts'
import { guestDependencyDown } from './guest-dependency-down.ts'

const withPage = (vmid: number, failure: 'name-not-found' | 'refused') =>
  guest(vmid, { webPage: 'http://a.lan/', pageCheck: { state: 'down', status: null, since: 1, failure } })
const inputsWith = (state: 'running' | 'stopped', ...others: ReturnType<typeof guest>[]) => ({
  guests: testReading([guest(153, { state, addresses: [{ text: '10.0.0.53', toldAt: null }] }), ...others]),
  resolvers: testReading(['10.0.0.53']),
})

test('pages that lack their DNS guest are one problem, and an unrelated one stays apart', () => {
  const inputs = inputsWith(
    'stopped',
    withPage(100, 'name-not-found'),
    withPage(101, 'name-not-found'),
    withPage(102, 'refused'),
  )
  const roots = groupByCause([...findingsOf(guestDependencyDown, inputs), ...findingsOf(guestPageDown, inputs)])
  expect(roots.map(({ cause, folded }) => [cause.id, folded.length])).toEqual([
    ['guest-dependency-down:guest/153', 2],
    ['guest-page-down:guest/102', 0],
  ])
})

test('is silent while the DNS guest runs, or no page fails', () => {
  expect(findingsOf(guestDependencyDown, inputsWith('running', withPage(100, 'name-not-found')))).toEqual([])
  expect(findingsOf(guestDependencyDown, inputsWith('stopped'))).toEqual([])
})
