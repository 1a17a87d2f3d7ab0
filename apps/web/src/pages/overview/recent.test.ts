import type { ObjectVersion, HistoryEvent, SettingChange, TaskRow } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { loadHistoryStrings, loadPageStrings, loadStartupStrings, loadVersionStrings } from '../../messages/index.ts'
import { mergeRecentEvents, describeVersion } from './recent.ts'

const version = (...changes: SettingChange[]): ObjectVersion => ({
  id: 1,
  kind: 'guest',
  subject: '104',
  at: 2000,
  after: 1900,
  by: { user: 'lena@pve', at: 1950, run: null },
  settings: {},
  changes,
})
const task = (type: string, startedAt: number, more: Partial<TaskRow> = {}): TaskRow => ({
  id: `${type} ${startedAt}`,
  node: 'alder',
  type,
  subject: '104',
  user: 'mia@pve',
  token: null,
  startedAt,
  endedAt: startedAt + 20,
  state: 'ok',
  exit: 'OK',
  unconfirmed: false,
  ...more,
})
const restarted = (at: number): HistoryEvent => ({
  kind: 'guest',
  id: '104',
  name: 'paperless',
  at,
  what: 'restarted',
  from: null,
  to: null,
  times: 1,
})

test('a changed setting is said in the words of its form', async () => {
  const t = await loadStartupStrings('en')
  await Promise.all([loadPageStrings('en'), loadHistoryStrings('en'), loadVersionStrings('en')])
  const memory = { key: 'memory', from: '1024', to: '2048' }
  const say = (...changes: SettingChange[]) =>
    describeVersion(t, version(...changes), guestRow(104)).replaceAll(/\s/g, ' ')
  expect(say(memory)).toBe('Memory 1 GiB → 2 GiB')
  expect(say({ key: 'onboot', from: null, to: '1' })).toBe('Start at boot no → yes')
  expect(say({ key: 'cpulimit', from: null, to: '0.1' })).toMatch(/^CPU limit .*0\.1/)
  const card = 'virtio=BC:24:11:00:00:01,bridge=vmbr0'
  expect(say({ key: 'net0', from: card, to: `${card},link_down=1` })).toBe('Network disconnected (net0)')
  expect(say({ key: 'net0', from: `${card},link_down=1`, to: card })).toBe('Network connected (net0)')
})

test('a reboot is listed once with its user, and consoles and older events not at all', () => {
  const tasks = [
    task('qmreboot', 3000),
    task('qmstart', 3021),
    task('vncproxy', 3500, { state: 'failed' }),
    task('qmstop', 500),
  ]
  const recent = mergeRecentEvents(
    { versions: [version()], tasks, guests: [], changes: [restarted(3040), restarted(9000)] },
    1000,
  )
  expect(recent.map(({ at, user }) => [at, user])).toEqual([
    [9000, null],
    [3000, 'mia@pve'],
    [1950, 'lena@pve'],
  ])
})

const moved = (at: number, from: string, to: string): HistoryEvent => ({ ...restarted(at), what: 'moved', from, to })
const asRoot = (type: string, at: number, node: string) => task(type, at, { user: 'root@pam', node })
const underHa = { versions: [], guests: [guestRow(104, { ha: 'started' })] }

test('HA is named for the migration that nobody asked for', () => {
  const tasks = [task('hamigrate', 100), asRoot('qmigrate', 110, 'cedar'), asRoot('qmigrate', 150, 'alder')]
  const changes = [moved(175, 'alder', 'cedar'), moved(135, 'cedar', 'alder')]
  expect(mergeRecentEvents({ ...underHa, tasks, changes }, 0)).toMatchObject([
    { user: 'HA', movedTo: 'cedar' },
    { user: 'mia@pve', movedTo: 'alder' },
  ])
  expect(mergeRecentEvents({ ...underHa, guests: [guestRow(104)], tasks, changes }, 0)[0]?.user).toBe('root@pam')
})

test('a failover is one move by HA, not a start by root', () => {
  const sources = { ...underHa, tasks: [asRoot('qmstart', 100, 'alder')], changes: [moved(105, 'cedar', 'alder')] }
  expect(mergeRecentEvents(sources, 0)).toMatchObject([{ user: 'HA', change: { to: 'alder' } }])
})

test('a new storage is listed once', () => {
  const versions = [{ ...version(), kind: 'storage' as const, subject: 'tank' }]
  const changes: HistoryEvent[] = [{ ...restarted(1960), kind: 'storage', id: 'alder/tank', name: 'tank', what: 'new' }]
  expect(mergeRecentEvents({ versions, changes, tasks: [], guests: [] }, 0)).toMatchObject([{ user: 'lena@pve' }])
})
