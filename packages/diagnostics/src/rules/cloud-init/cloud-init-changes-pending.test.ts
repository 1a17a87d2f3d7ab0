import { expect, test } from 'vitest'
import type { PendingRow } from '../../engine/rule-input.ts'
import {
  keyedTestReadings,
  config,
  findingsOf,
  guest,
  now,
  paramsOf,
  testReading,
  subjectsOf,
} from '../../testing/inputs.ts'
import { cloudInitChangesPending } from './cloud-init-changes-pending.ts'

const facts = (rows: PendingRow[], values: Parameters<typeof guest>[1] = {}, drive = true) => ({
  guests: testReading([guest(100, values)]),
  guestConfigs: keyedTestReadings({ 100: config(drive ? { ide2: 'local-lvm:vm-100-cloudinit,media=cdrom' } : {}) }),
  cloudInit: keyedTestReadings<readonly PendingRow[]>({ 100: rows }),
})

test('accepts a drive that matches the settings', () => {
  expect(subjectsOf(cloudInitChangesPending, facts([{ key: 'ciuser', value: 'admin' }]))).toEqual([])
  expect(
    subjectsOf(cloudInitChangesPending, facts([{ key: 'ciuser', value: 'admin', pending: 'admin', delete: 0 }])),
  ).toEqual([])
})

test('reports a value that was changed, added or removed since', () => {
  const rows = [
    { key: 'ipconfig0', value: 'ip=dhcp', pending: 'ip=192.0.2.7/24' },
    { key: 'nameserver', pending: '192.0.2.1' },
    { key: 'ciuser', value: 'admin', delete: 1 },
  ]
  expect(paramsOf(cloudInitChangesPending, facts(rows))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    keys: 'ciuser, ipconfig0, nameserver',
  })
})

test('does not show passwords and keys', () => {
  const rows = [{ key: 'cipassword', value: 'a', pending: 'secret' }]
  expect(JSON.stringify(findingsOf(cloudInitChangesPending, facts(rows)))).not.toContain('secret')
})

test('ignores stopped guests, guests without the drive, and readings from before the start', () => {
  const rows = [{ key: 'ciuser', value: 'admin', pending: 'lena' }]
  expect(subjectsOf(cloudInitChangesPending, facts(rows, { state: 'stopped' }))).toEqual([])
  expect(subjectsOf(cloudInitChangesPending, facts(rows, { startedAt: now }))).toEqual([])
  expect(subjectsOf(cloudInitChangesPending, facts(rows, {}, false))).toEqual([])
})

test('reports nothing for an empty and a missing reading', () => {
  expect(subjectsOf(cloudInitChangesPending, facts([]))).toEqual([])
  expect(subjectsOf(cloudInitChangesPending, { ...facts([]), cloudInit: keyedTestReadings({}) })).toEqual([])
})
