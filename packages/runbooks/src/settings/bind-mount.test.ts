import { expect, test } from 'vitest'
import { disk, reportWithMounts } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'
import { planIn, testChecks } from '../testing/tables.ts'

const mount: Situation = { input: { vmid: 101, folder: '/srv/media', path: '/media' }, guest: { kind: 'lxc' } }
const call = (line: string) => [`PUT /nodes/alder/lxc/101/config ${line} digest`]

testCalls('guest-folder', mount, [
  ['it is read-only', { input: { readOnly: true } }, call('mp0=/srv/media,mp=/media,ro=1')],
  ['a volume has the first slot', { config: { mp0: `${disk},mp=/data` } }, call('mp1=/srv/media,mp=/media')],
  ['a pending volume has it', { pending: { mp0: `${disk},mp=/data` } }, call('mp1=/srv/media,mp=/media')],
])

testWarnings('guest-folder', mount, [
  ['it is a system directory', { input: { folder: '/etc/pve' } }, 'setting.system-folder'],
])

test('the suggested chown quotes the directory', async () => {
  const { plan } = await planIn('guest-folder', combine(mount, { input: { folder: '/srv /media' } }))
  expect(plan.checks.flatMap(({ command }) => command ?? [])).toEqual(["chown -R 100000:100000 '/srv /media'"])
})

const withShares = combine(mount, {
  'GET /storage': [
    { storage: 'nas', type: 'nfs', content: 'backup' },
    { storage: 'films', type: 'cifs', path: '/mnt/films', content: 'iso' },
    { storage: 'ceph', type: 'cephfs', content: 'iso' },
    { storage: 'data', type: 'dir', path: '/data/pve', content: 'images' },
    { storage: 'isos', type: 'dir', path: '/isos', content: 'iso' },
    { storage: 'tank', type: 'zfspool', pool: 'tank', content: 'rootdir' },
    { storage: 'far', type: 'nfs', path: '/far', nodes: 'beech', content: 'backup' },
  ],
  'node.report': reportWithMounts('/net/tv nas:/tv nfs4', '/auto/tv systemd-1 autofs', '/pool a:b fuse.mergerfs'),
})

testChecks('guest-folder', combine(withShares, { input: { owners: 'user' } }), [
  ['a user is mapped on an NFS storage', { input: { folder: '/mnt/pve/nas/tv' } }, 'setting.idmap-on-share'],
  ['all are mapped on SMB', { input: { folder: '/mnt/films', owners: 'same' } }, 'setting.idmap-on-share'],
  ['the share is no storage', { input: { folder: '/net/tv/' } }, 'setting.idmap-on-share'],
  [
    'a mapping would move to a share',
    { config: { mp0: '/srv,mp=/media,idmap=passthrough' }, input: { key: 'mp0', folder: '/net/tv', owners: 'keep' } },
    'setting.idmap-on-share',
  ],
  ['the container is privileged', { config: { unprivileged: null }, input: { folder: '/net/tv' } }, null],
  ['it is on CephFS', { input: { folder: '/mnt/pve/ceph/tv' } }, null],
])

testWarnings('guest-folder', combine(withShares, { input: { owners: 'user' } }), [
  ['the mounts are not known', { 'node.report': { files: {}, outputs: {}, failed: [] } }, 'setting.idmap-unsure'],
  ['it is on FUSE', { input: { folder: '/pool/tv' } }, 'setting.idmap-unsure'],
])

test.each([
  ['/mnt/pve/nas', 'folder-of-guests owners-server'],
  ['/mnt/pve/nas/dump', 'folder-of-guests owners-server'],
  ['/mnt/pve/nas/tv', 'owners-server'],
  ['/mnt/pve/nas2', 'chown'],
  ['/mnt/pve/ceph/tv', 'owners-grant'],
  ['/mnt/films', 'owners-smb'],
  ['/net', 'owners-grant'],
  ['/auto', 'owners-grant'],
  ['/auto/tv/new', 'owners-grant'],
  ['/data', 'folder-of-guests owners-grant'],
  ['/data/pve/images/102', 'folder-of-guests owners-grant'],
  ['/data/pve/media', 'chown'],
  ['/isos', 'owners-grant'],
  ['/tank', 'folder-of-guests owners-grant'],
  ['/tank/subvol-102-disk-0/srv', 'folder-of-guests owners-grant'],
  ['/tank/media', 'chown'],
  ['/far', 'chown'],
  ['/etc', 'system-folder owners-grant'],
])('without a mapping, %s gets: %s', async (folder, expected) => {
  const { plan } = await planIn('guest-folder', combine(withShares, { input: { folder } }))
  const found = plan.checks.flatMap(
    ({ id, says, command }) =>
      command?.split(' ')[0] ?? (/^(?:owners|guests|system)/.test(id) ? says.key.replace('setting.', '') : []),
  )
  expect(found.join(' ')).toBe(expected)
})
