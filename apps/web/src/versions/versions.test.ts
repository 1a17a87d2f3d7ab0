import type { SettingChange, SettingsVersion, VersionKind, VersionSettings } from '@steward/contracts'
import { maskedValue } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { loadVersionStrings } from '../messages/index.ts'
import { loadStartupStrings } from '../messages/load-strings.ts'
import { changesBefore } from './changes-before.ts'
import { interfacesAddedOrRemoved, describeChangedSettings, describeChangeTime } from './describe-change.ts'
import { revertInput } from './revert-input.ts'
import { settingsSideBySide, shownChanges } from './shown-changes.ts'

const evening = new Date(2026, 9, 20, 21, 10).getTime() / 1000
const version = (given: Partial<SettingsVersion> = {}): SettingsVersion => ({
  id: 1,
  after: evening,
  at: evening + 240,
  by: null,
  changes: [{ key: 'memory', from: '2048', to: '4096' }],
  ...given,
})

test.each([
  [
    'net0',
    'virtio=BC:24:11:00:00:67,bridge=vmbr0,firewall=1',
    'e1000=BC:24:11:00:00:67,bridge=vmbr1,firewall=1,tag=20',
    [
      ['net0 model', 'virtio', 'e1000'],
      ['net0 bridge', 'vmbr0', 'vmbr1'],
      ['net0 tag', null, '20'],
    ],
  ],
  ['net0', 'name=eth0,bridge=vmbr0,type=veth', 'name=eth0,bridge=vmbr1,type=veth', [['net0 bridge', 'vmbr0', 'vmbr1']]],
  ['scsi0', 'nas:1/a=b.raw,size=8G', 'nas:1/a=b.raw,size=8G,ssd=1', [['scsi0 ssd', null, '1']]],
  ['scsi0', 'nas:1/a.raw,size=8G', 'nas:1/b.raw,size=8G', [['scsi0', 'nas:1/a.raw', 'nas:1/b.raw']]],
  ['description', 'a=1,b=2', 'a=1,b=3', [['description', 'a=1,b=2', 'a=1,b=3']]],
  ['net1', null, 'virtio=BC:24:11:00:00:68', [['net1', null, 'virtio=BC:24:11:00:00:68']]],
  ['lxc.mount.entry', 'a b\nc d', 'a b\nc d\ne f', [['lxc.mount.entry', null, 'e f']]],
  ['nodes', 'alder,birch', 'alder', [['nodes', 'alder,birch', 'alder']]],
])('of a line with options, only those are shown that differ: %s', (key, from, to, shown) => {
  expect(shownChanges([{ key, from, to }])).toEqual(shown.map(([what, was, is]) => ({ what, from: was, to: is })))
})

test('an interface’s address is shown once', () => {
  const changes = settingsSideBySide(
    { 'vmbr0.address': '10.0.0.2', 'vmbr0.cidr': '10.0.0.2/24', 'vmbr0.netmask': '24' },
    { 'vmbr0.address': '10.0.0.3', 'vmbr0.cidr': '10.0.0.3/16', 'vmbr0.netmask': '16' },
  )
  expect(shownChanges(changes).map(({ what }) => what)).toEqual(['vmbr0.cidr'])
})

test('a change is shown with its time, or with the two readings between which it happened', async () => {
  const t = await loadStartupStrings('en')
  await loadVersionStrings('en')
  const say = (given: Partial<SettingsVersion>, now: number) =>
    describeChangeTime(version(given), { t, locale: 'en', now })
  expect(say({}, evening + 600)).toBe('between 21:10 and 21:14')
  expect(say({}, evening + 86_400)).toBe('between 20 Oct 21:10 and 21:14')
  expect(say({ by: { user: 'mia@pve', at: evening + 180, run: null } }, evening + 600)).toBe('at 21:13')
  expect(say({ by: { user: 'mia@pve', at: evening + 180, run: null } }, evening + 86_400)).toBe('on 20 Oct 21:13')
  const packages = ['a', 'b'].map((key) => ({ key, from: '1', to: '2' }))
  expect(describeChangedSettings({ changes: packages }, 'packages', t)).toBe('2 packages')
  expect(describeChangedSettings(version(), 'guest', t)).toBe('memory')
})

test('only changes that may have been made before a problem are named with it', () => {
  const twoHours = 7200
  const since = evening + 300
  const found = (given: Partial<SettingsVersion>) => changesBefore([version(given)], since, twoHours).length
  expect(found({})).toBe(1)
  // Read after the problem had begun, but perhaps made before.
  expect(found({ at: since + 600 })).toBe(1)
  expect(found({ at: since + 600, by: { user: 'mia@pve', at: since + 60, run: null } })).toBe(0)
  expect(found({ after: since + 1, at: since + 600 })).toBe(0)
  expect(found({ after: since - 9000, at: since - 8000 })).toBe(0)
})

const back = (kind: VersionKind, subject: string, changes: SettingChange[], settings: VersionSettings) =>
  revertInput({ kind, subject, changes, settings })

test('former settings are restored once, and say what had replaced them', () => {
  const { changes } = version()
  expect(back('guest', '103', changes, { memory: '4096' })).toEqual({
    runbook: 'guest-put-back',
    input: { vmid: 103, lines: { memory: '2048' }, replaced: { memory: '4096' } },
  })
  expect(back('guest', '103', changes, { memory: '2048' })).toBeNull()
  expect(back('guest', '103', [{ key: 'description', from: '笔'.repeat(4000), to: null }], {})).toBeNull()
})

test('a removed job comes back with the change that removed it, a removed storage not at all', () => {
  expect(back('job', 'nightly', [{ key: 'schedule', from: '02:00', to: null }], {})?.runbook).toBe('settings-put-back')
  expect(back('job', 'nightly', [{ key: 'schedule', from: '01:00', to: '02:00' }], {})).toBeNull()
  expect(back('storage', 'nas', [{ key: 'type', from: 'nfs', to: null }], {})).toBeNull()
  expect(back('packages', 'alder', [{ key: 'corosync', from: '1', to: '2' }], { corosync: '2' })).toBeNull()
})

test('corosync.conf is reverted for all members at once', () => {
  const settings = {
    'ash.nodeid': '1',
    'ash.quorum_votes': '2',
    'ash.ring0_addr': '10.0.0.1',
    'elm.nodeid': '2',
    'elm.ring0_addr': '10.0.0.9',
    'elm.ring1_addr': '10.1.0.2',
  }
  const changes = [
    { key: 'elm.ring0_addr', from: '10.0.0.2', to: '10.0.0.9' },
    { key: 'elm.ring1_addr', from: null, to: '10.1.0.2' },
  ]
  expect(back('corosync', 'corosync.conf', changes, settings)?.input).toEqual({
    members: [
      { name: 'ash', votes: 2, links: { 0: '10.0.0.1' } },
      { name: 'elm', votes: 1, links: { 0: '10.0.0.2' } },
    ],
  })
  expect(back('corosync', 'corosync.conf', [{ key: 'elm.nodeid', from: null, to: '2' }], settings)).toBeNull()
})

test('a bridge is added or removed only if nothing else has changed with it', () => {
  const added = [
    { key: 'vmbr9.autostart', from: null, to: '1' },
    { key: 'vmbr9.type', from: null, to: 'bridge' },
  ]
  expect(interfacesAddedOrRemoved(added)).toBe('added')
  expect(interfacesAddedOrRemoved(added.map(({ key, to }) => ({ key, from: to, to: null })))).toBe('removed')
  expect(interfacesAddedOrRemoved([...added, { key: 'vmbr0.mtu', from: null, to: '9000' }])).toBeNull()
  expect(interfacesAddedOrRemoved([...added, { key: 'vmbr8.type', from: 'bridge', to: null }])).toBeNull()
  expect(interfacesAddedOrRemoved([{ key: 'vmbr0.5.mtu', from: null, to: '9000' }])).toBeNull()
})

test('no plan is offered for settings that no run can revert', () => {
  const options = { key: 'options', from: 'vers=3', to: maskedValue }
  const content = { key: 'content', from: 'iso', to: 'backup' }
  const settings = { type: 'cifs', options: maskedValue, content: 'backup' }
  expect(back('storage', 'nas', [options], settings)).toBeNull()
  expect(back('storage', 'nas', [content, options], settings)).toMatchObject({ runbook: 'settings-put-back' })
  expect(back('storage', 'nas', [{ key: 'server', from: 'a', to: 'b' }], settings)).toBeNull()
  for (const [key, from] of [
    ['args', maskedValue],
    ['lxc.cap.drop', 'sys_time'],
    ['scsi1', 'local-lvm:vm-101-disk-1,size=8G'],
    ['unused0', 'local-lvm:vm-101-disk-1'],
  ] as const)
    expect(back('guest', '101', [{ key, from, to: null }], { name: 'web' })).toBeNull()
})

test('only the chosen settings are reverted', () => {
  const changes = [...version().changes, { key: 'tags', from: null, to: 'a' }]
  const whole = { kind: 'guest', subject: '103', changes, settings: { memory: '4096', tags: 'a' } } as const
  expect(revertInput(whole, ['memory'])?.input).toEqual({ vmid: 103, lines: { tags: null }, replaced: { tags: 'a' } })
  expect(revertInput(whole, ['memory', 'tags'])).toBeNull()
})
