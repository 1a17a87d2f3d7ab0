import { expect, test } from 'vitest'
import {
  aclByPath,
  maskedValue,
  inOneSpelling,
  redactSetting,
  groupRawLxcSettings,
  parseAclRoles,
  settingsById,
  storableSettingsOf,
} from './stored-settings.ts'

test('the order in which PVE prints a list does not count as a difference', () => {
  const first = { storage: 'nas', content: 'iso,backup,images', nodes: 'pve2,pve1', digest: 'a' }
  const other = { nodes: 'pve1,pve2', content: 'images,iso,backup', storage: 'nas', digest: 'b' }
  const settings = { content: 'backup,images,iso', nodes: 'pve1,pve2' }
  expect(settingsById([first], 'storage')).toEqual(new Map([['nas', settings]]))
  expect(settingsById([other], 'storage')).toEqual(new Map([['nas', settings]]))
})

test('a structured value is written as PVE accepts it, however it was read or stored', () => {
  const spellings = [
    { 'keep-weekly': '4', 'keep-daily': 7 },
    '{"keep-weekly":"4","keep-daily":"7"}',
    'keep-weekly=4,keep-daily=7',
  ]
  for (const value of spellings) expect(inOneSpelling('prune-backups', value)).toBe('keep-daily=7,keep-weekly=4')
  expect(inOneSpelling('comment', '{"half')).toBe('{"half')
  expect(inOneSpelling('vmid', '105,101')).toBe('105,101')
})

test('passwords are left out, also among free options', () => {
  const kept = (row: Record<string, unknown>) =>
    Object.entries(storableSettingsOf(row, /^$/)).flatMap(([key, line]) => (line === maskedValue ? [] : key))
  expect(storableSettingsOf({ password: 'a', options: 'password=a' }, /^$/)).toEqual({ options: maskedValue })
  expect(kept({ password: 'a', 'encryption-key': 'b', options: 'vers=3,password=c', username: 'd' })).toEqual([
    'username',
  ])
  expect(kept({ options: ['wpa-ssid home', 'wpa-psk horse'] })).toEqual([])
  expect(kept({ options: ['wireless-key s:horse'] })).toEqual([])
  expect(kept({ options: ['post-up curl -u lena:horse https://dns.example.org'] })).toEqual([])
  expect(kept({ args: '-object secret,id=s0,data=horse' })).toEqual([])
  expect(kept({ args: '-cpu host,kvm=off -device virtio-keyboard-pci' })).toEqual(['args'])
  expect(kept({ http_proxy: 'http://lena:horse@proxy:3128/' })).toEqual([])
  expect(kept({ http_proxy: 'http://proxy:3128/', options: 'vers=4.2' })).toEqual(['http_proxy', 'options'])
})

test('the access list names the roles of each holder on each path', () => {
  const acl = aclByPath([
    { path: '/vms', type: 'user', ugid: 'mia@pve', roleid: 'PVEVMUser', propagate: 0 },
    { path: '/vms', type: 'user', ugid: 'mia@pve', roleid: 'PVEAuditor', propagate: 1 },
    { path: '/', type: 'group', ugid: 'admins', roleid: 'Administrator' },
  ])
  expect(Object.fromEntries(acl)).toEqual({
    '/vms': { 'mia@pve': 'PVEAuditor, PVEVMUser (propagate=0)' },
    '/': { '@admins': 'Administrator' },
  })
  expect(Object.fromEntries(parseAclRoles(acl.get('/vms')?.['mia@pve'] ?? null))).toEqual({
    PVEAuditor: true,
    PVEVMUser: false,
  })
})

test.each([
  'redis-server --requirepass horse',
  'redis-server --masterauth horse',
  'env API_KEY=horse app',
  'env MYSQL_PWD=horse app',
  'app --db postgres://lena:horse@db/app',
])('the command of a container is hidden if it has a password: %s', (line) => {
  expect(redactSetting('entrypoint', line)).toBe(maskedValue)
})

test('of raw lines with the same key, only those with a secret are hidden', () => {
  const tun = '/dev/net/tun dev/net/tun none bind,create=file'
  const settings = groupRawLxcSettings([
    ['lxc.mount.entry', tun],
    ['lxc.environment', 'A=horse'],
    ['lxc.mount.entry', '//nas/a a cifs password=horse 0 0'],
    ['lxc.keyring.session', '0'],
    ['lxc.cap.drop', ''],
  ])
  expect(Object.entries(settings).map(([key, line]) => [key, redactSetting(key, line)])).toEqual([
    ['lxc.mount.entry', `${tun}\n${maskedValue}`],
    ['lxc.environment', maskedValue],
    ['lxc.keyring.session', '0'],
    ['lxc.cap.drop', ''],
  ])
})
