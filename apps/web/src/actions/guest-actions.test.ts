import type { FindingRow, GuestRow, NodeRow } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { isShutdownTaskOverdue } from '../cluster/index.ts'
import { type ActionContext, headerActionsOf } from './action.ts'
import { bulkActions, guestActions } from './guest-actions.ts'
import { creationActions } from './other-actions.ts'
import { testContext } from './testing/context.ts'

const context = await testContext('en')
const list = (guest: Partial<GuestRow>, more: Partial<ActionContext> = {}) =>
  guestActions({ ...guestRow(101), state: 'running', kind: 'qemu', ...guest }, { ...context, ...more })
const ids = (...given: Parameters<typeof list>) => list(...given).map(({ id }) => id)
const head = (...given: Parameters<typeof list>) => headerActionsOf(list(...given)).map(({ id }) => id)
const offOf = (id: string, ...given: Parameters<typeof list>) => list(...given).find((action) => action.id === id)?.off

test('the actions in the header depend on the guest’s state', () => {
  expect(head({})).toEqual(['console', 'reboot', 'shutdown'])
  expect(head({ state: 'stopped' })).toEqual(['start'])
  expect(head({ state: 'paused' })).toEqual(['resume'])
  expect(head({ state: 'stopped', lock: 'suspended' })).toEqual(['resume'])
  expect(head({ state: 'stopped', template: true })).toEqual(['clone'])
})

test.each(['guest-panicked', 'internal-error'] as const)(
  'a VM in the state %s offers its console and Stop',
  (state) => {
    expect(head({ state })).toEqual(['console'])
    expect(ids({ state })).toContain('stop')
  },
)

test('a hanging shutdown offers Force stop instead of another shutdown', () => {
  expect(head({}, { isShutdownOverdue: () => true })).toEqual(['rescue', 'console'])
  expect(head({}, { findingsOf: () => [{ rule: 'shutdown-stuck' } as FindingRow] })).toEqual(['rescue', 'console'])
})

test('Force stop stays the same change once PVE has given up the shutdown', () => {
  const [first] = headerActionsOf(list({}, { findingsOf: () => [{ rule: 'shutdown-stuck' } as FindingRow] }))
  expect(first?.target).toEqual({ confirm: { runbook: 'guest-rescue', input: { vmid: 101, after: 'off' } } })
})

test('a forced stop is due after ten seconds of a shutdown, not while most guests still obey', () => {
  expect([5, 11].map((now) => isShutdownTaskOverdue({ startedAt: 0 } as never, now))).toEqual([false, true])
})

test('only a lock that was left over has Unlock in the header', () => {
  expect(ids({ lock: 'backup' })).toContain('clear-lock')
  expect(head({ lock: 'backup' })).not.toContain('clear-lock')
  expect(
    head({ lock: 'backup' }, { findingsOf: () => [{ repairs: [{ runbook: 'guest-clear-lock' }] } as FindingRow] })[0],
  ).toBe('clear-lock')
})

test('pointless actions are left out', () => {
  expect(ids({})).not.toContain('start')
  expect(ids({})).not.toContain('clear-lock')
  expect(ids({ lock: 'suspended' })).not.toContain('clear-lock')
  expect(ids({ kind: 'lxc' })).not.toContain('reset')
  expect(ids({ state: 'stopped' })).not.toContain('shutdown')
  expect(ids({ template: true, state: 'stopped' })).not.toContain('start')
  expect(ids({}, { nodes: [{ name: 'pve', state: 'online' } as NodeRow] })).not.toContain('migrate')
})

test('forbidden actions stay, with the reason', () => {
  expect(offOf('reboot', {}, { offered: new Set() })).toBe('no permission')
  expect(offOf('reboot', {}, { isSignedIn: false })).toBe('sign in first')
})

test('an unknown state rules out nothing but a second start', () => {
  const unknown = { state: 'unknown', unknown: 'statistics-stalled', rawState: 'unknown' } as const
  for (const id of ['start', 'shutdown', 'reboot', 'stop', 'reset']) expect(offOf(id, unknown), id).toBeNull()
  expect(offOf('start', { ...unknown, rawState: 'running' })).toBe('state unknown, was running')
})

test('users who only see their own guests get the short list', () => {
  expect(ids({}, { hasOwnGuests: true })).toEqual(['console', 'reboot', 'shutdown', 'snapshot', 'backup'])
})

test('the actions of several guests open one plan for all', () => {
  const start = bulkActions([101, 102], context).find(({ id }) => id === 'start')
  expect(start?.target).toMatchObject({ link: { search: { runbook: 'many', action: 'start', guests: '101.102' } } })
})

test('a running guest can be removed, because the plan offers to shut it down', () => {
  expect(offOf('delete', {})).toBeNull()
})

test('what a tab offers is left to search, but stays in the menu of a selection', () => {
  expect(list({}).flatMap(({ id, searchOnly }) => (searchOnly ? id : []))).toEqual([
    'restore-test',
    'save-point',
    'hardware',
    'options',
  ])
  expect(
    bulkActions([101], context)
      .filter(({ searchOnly }) => !searchOnly)
      .map(({ id }) => id),
  ).toContain('save-point')
})

test.each([
  [false, 'stop'],
  [true, 'rescue'],
])('a menu has one way to stop (hanging: %s)', (hangs, expected) => {
  const more = { isShutdownOverdue: () => hangs }
  for (const actions of [list({}, more), bulkActions([101, 102], { ...context, ...more })])
    expect(actions.filter(({ icon }) => icon === 'stop').map(({ id }) => id)).toEqual([expected])
})

test.each([
  [2, true, true],
  [1, true, false],
  [2, false, false],
])('Create with %i nodes (permitted: %s) offers Join node: %s', (length, may, expected) => {
  const nodes = Array.from({ length }, () => ({}) as NodeRow)
  const actions = creationActions({ ...context, nodes, offered: new Set(may ? ['cluster-join'] : []) })
  expect(actions.some(({ id }) => id === 'join-node')).toBe(expected)
})
