import type { PveMessage } from '@steward/contracts'
import { expect, test } from 'vitest'
import { findingsOf, now, testReading } from '../../testing/inputs.ts'
import { pveMessageReceived } from './pve-message-received.ts'

const message = (more: Partial<PveMessage>): PveMessage => ({
  at: now - 60,
  sentAt: now - 60,
  severity: 'unknown',
  kind: 'system-mail',
  node: 'alder',
  topic: 'alder/system-mail/abc',
  title: 'SMART error (Health) detected on host: alder',
  text: 'Device: /dev/sda',
  state: 'told',
  ...more,
})
const found = (more: Partial<PveMessage>) =>
  findingsOf(pveMessageReceived, { pveMessages: testReading([message(more)]) }).map(
    ({ id, severity }) => `${severity} ${id}`,
  )

test('reports a mail to root as a problem of its node for a day', () => {
  expect(found({})).toEqual(['warning pve-message-received:node/alder/system-mail/abc'])
  expect(found({ at: now - 86_401 })).toEqual([])
})

test('ignores successful backups, and reports new packages as a notice and fencing as critical', () => {
  expect(found({ severity: 'info', kind: 'vzdump' })).toEqual([])
  expect(found({ severity: 'info', kind: 'package-updates' })[0]).toMatch(/^notice/)
  expect(found({ severity: 'error', kind: 'fencing' })[0]).toMatch(/^critical/)
})

test('reports a message without a node for the cluster', () => {
  expect(found({ node: null, topic: '/other' })).toEqual(['warning pve-message-received:cluster//other'])
})
