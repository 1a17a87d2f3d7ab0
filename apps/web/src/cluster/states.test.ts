import type { Locale } from '@steward/messages'
import { beforeAll, expect, test } from 'vitest'
import type { T } from '../messages/index.ts'
import { loadStartupStrings } from '../messages/load-strings.ts'
import { guestStateDisplay, formatGuestMemory } from './guest-state.ts'
import { nodeStateDisplay } from './node-state.ts'
import { taskStateDisplay } from './task-state.ts'

const speak = new Map<Locale, T>()
beforeAll(async () => {
  for (const locale of ['en', 'zh-CN'] as const) speak.set(locale, await loadStartupStrings(locale))
})
const t = (locale: Locale) => {
  const strings = speak.get(locale)
  if (!strings) throw new Error('texts are not loaded')
  return strings
}
const guest = {
  state: 'running',
  rawState: 'running',
  unknown: null,
  template: false,
  offOnPurpose: null,
  lostWithNode: false,
  node: 'alder',
  ha: null,
  frozen: false,
  brokenByUpdate: false,
  beingChanged: false,
  pageCheck: null,
  obstacle: null,
  downSince: null,
  addresses: [],
  webPage: null,
  proposedWebPage: null,
  lastBackup: null,
  address: null,
  lock: null,
} as const
const node = {
  state: 'online',
  unknown: null,
  ghost: false,
  downSince: null,
  shutdownAt: null,
  maintenance: false,
  stalledSince: null,
} as const

test('a guest runs, is stopped, or is off on purpose with its reason', () => {
  expect(guestStateDisplay(guest, t('en'))).toEqual({ mark: 'run', tone: 'plain', word: 'running', reason: null })
  expect(guestStateDisplay({ ...guest, state: 'stopped' }, t('zh-CN'))).toMatchObject({ mark: 'stop', word: '已停止' })
  expect(guestStateDisplay({ ...guest, state: 'stopped', offOnPurpose: 'not-started-at-boot' }, t('en'))).toMatchObject(
    {
      mark: 'off',
      reason: 'start at boot is off',
    },
  )
  expect(guestStateDisplay({ ...guest, lock: 'backup' }, t('en')).reason).toBe('locked: backup')
})

test('memory above what the guest was given is said to be that of its process', () => {
  expect(formatGuestMemory(0.5, t('en'))).toBe('50\u00a0%')
  expect(formatGuestMemory(1.58, t('en'))).toBe('158\u00a0% (QEMU process)')
  expect(formatGuestMemory(null, t('en'))).toBe('?')
})

test('a node that has lost the others and answers is not offline', () => {
  expect(nodeStateDisplay({ ...node, state: 'cut-off' }, t('en'))).toMatchObject({
    mark: 'critical',
    word: 'disconnected from cluster',
  })
})

test('what is not known is never shown as fine', () => {
  expect(guestStateDisplay({ ...guest, unknown: 'node-offline' }, t('en'))).toMatchObject({
    mark: 'unknown',
    word: 'state unknown, was running',
  })
  // For a guest on a lost node, only PVE's last state is known.
  const lost = { ...guest, state: 'unknown', unknown: 'node-silent' } as const
  expect(guestStateDisplay(lost, t('zh-CN'))).toMatchObject({ word: '状态未知，之前运行中', reason: '节点无响应' })
  expect(guestStateDisplay({ ...lost, rawState: 'unknown' }, t('en')).word).toBe('unknown')
  expect(nodeStateDisplay({ ...node, unknown: 'statistics-stalled' }, t('en')).tone).toBe('warn')
  expect(nodeStateDisplay({ ...node, state: 'unknown', unknown: 'not-read-yet' }, t('en')).mark).toBe('unknown')
})

test('an unknown state is shown with PVE’s name for it', () => {
  expect(guestStateDisplay({ ...guest, state: 'other', rawState: 'watchdog' }, t('en'))).toMatchObject({
    mark: 'unknown',
    word: 'watchdog',
  })
})

test('a task that cannot be confirmed is not called running', () => {
  expect(taskStateDisplay({ state: 'running', exit: null, unconfirmed: true }, t('zh-CN')).mark).toBe('unknown')
  expect(taskStateDisplay({ state: 'failed', exit: 'got timeout', unconfirmed: false }, t('en'))).toMatchObject({
    mark: 'critical',
    reason: 'got timeout',
  })
})
