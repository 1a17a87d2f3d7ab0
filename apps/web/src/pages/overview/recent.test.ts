import type { ObjectVersion, HistoryEvent, SettingChange, TaskRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { loadHistoryStrings, loadStartupStrings, loadVersionStrings } from '../../messages/index.ts'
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

test('a changed setting is said with its values, and memory in GiB', async () => {
  const t = await loadStartupStrings('en')
  await Promise.all([loadHistoryStrings('en'), loadVersionStrings('en')])
  const memory = { key: 'memory', from: '1024', to: '2048' }
  const say = (...changes: SettingChange[]) => describeVersion(t, version(...changes), 'paperless')
  expect(say(memory)).toBe('paperless: memory 1 → 2 GiB')
  expect(say({ ...memory, from: '512' })).toBe('paperless: memory 512 MiB → 2 GiB')
  expect(say({ key: 'onboot', from: null, to: '1' })).toBe('paperless: onboot not set → 1')
  expect(say(memory, { key: 'cores', from: '1', to: '2' })).toBe('paperless: memory, cores changed')
})

test('a reboot is listed once with its user, and consoles and older events not at all', () => {
  const tasks = [
    task('qmreboot', 3000),
    task('qmstart', 3021),
    task('vncproxy', 3500, { state: 'failed' }),
    task('qmstop', 500),
  ]
  const recent = mergeRecentEvents({ versions: [version()], tasks, changes: [restarted(3040), restarted(9000)] }, 1000)
  expect(recent.map(({ at, user }) => [at, user])).toEqual([
    [9000, null],
    [3000, 'mia@pve'],
    [1950, 'lena@pve'],
  ])
})
