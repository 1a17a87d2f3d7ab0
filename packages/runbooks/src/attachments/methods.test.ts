import { expect, test } from 'vitest'
import { password, stopped } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testConfirmation, testSteps, testWarnings } from '../testing/step-tables.ts'
import { planIn, plannedCalls, plannedStep } from '../testing/tables.ts'
import type { Method } from './method.ts'
import { attaching, reporting, udev } from './testing/situations.ts'

const methodIn = async (...changes: Situation[]) =>
  ((await planIn('guest-attach', combine(...changes))).plan.readings as { method: Method }).method
const media = { kind: 'directory', source: '/mnt/data/media' }
const directory = attaching('lxc', media)
const smb = { kind: 'share', protocol: 'smb', server: 'nas', share: 'media' }

test.for<[string, Situation, string, RegExp]>([
  ['is mapped', {}, ',idmap=u:107:1000:1;g:110:1000:1', /^$/],
  [
    'gets an ACL before PVE 9.2',
    { alder: { version: '9.1.4' } },
    '',
    /setfacl -m u:100107:rwX,d:u:100107:rwX[^]*-perm \/077 -prune/,
  ],
  ['gets an ACL on FUSE', reporting({ mounts: ['/mnt/data fuse.mergerfs rw pool'] }), '', /setfacl/],
  ['gets an ACL for a privileged container', { config: { unprivileged: null } }, '', /u:107:rwX/],
  ['is created for the user', reporting({ file: 'missing' }), '', /^test .* -e .*\ninstall -d -o 100107 -g 100110 /],
  ['is left alone if it is the user’s', reporting({ file: '41ed 100107 0 0 0 9 4096' }), '', /^$/],
  ['is left alone for reading', { input: { readOnly: true } }, ',ro=1', /^$/],
  ['is never mapped on NFS', reporting({ mounts: ['/mnt/data nfs4 rw nas:/data'] }), '', /^$/],
])('a directory %s, and no owner changes', async ([, change, options, commands]) => {
  const { setting, nodeLines } = await methodIn(directory, change)
  expect(setting?.line).toBe(`/mnt/data/media,mp=/mnt/media${options}`)
  expect(nodeLines.join('\n')).toMatch(commands)
  expect(nodeLines.join()).not.toMatch(/chown|chmod/)
})

test('a whole share is mounted for the user where its mount point is missing after a boot', async () => {
  const situation = attaching('lxc', { ...smb, username: 'HOME\\lena', password })
  const calls = (await plannedCalls('guest-attach', situation)).join('\n')
  for (const part of ['options=uid=100107,gid=100110,', 'domain=HOME', 'password=<secret>', 'create-subdirs=0'])
    expect(calls).toContain(part)
  expect(calls).toContain('mp0=/run/pve-shares/share-media,mp=/mnt/media')
  expect(JSON.stringify((await planIn('guest-attach', situation)).plan)).not.toContain(password)
})

test.for<[string, object, string]>([
  ['is reused for a directory in it', { directory: 'films' }, '/mnt/pve/nas/films'],
  ['is not reused as a whole, since its mount point would stay', {}, '/run/pve-shares/share-data'],
])('a known NFS storage %s', async ([, input, source]) => {
  const { setting } = await methodIn(attaching('lxc', { ...smb, protocol: 'nfs', share: '/data', ...input }), {
    'GET /storage': [{ storage: 'nas', type: 'nfs', server: 'nas', export: '/data', content: 'iso' }],
  })
  expect(setting?.line.split(',')[0]).toBe(source)
})

test.for<[object, true | undefined]>([
  [{ protocol: 'nfs', share: '/data' }, true],
  [{ protocol: 'nfs', share: '/data', directory: 'films' }, undefined],
  [{}, undefined],
])('only a whole NFS share can have an empty mount point, and needs a guard: %o', async ([input, needsGuard]) => {
  expect((await methodIn(attaching('lxc', { ...smb, ...input }))).needsGuard).toBe(needsGuard)
})

test('a VM asks for the password itself, and cannot write below an empty mount point', async () => {
  const lines = (await methodIn(attaching('qemu', { ...smb, username: 'lena', password }))).guestLines.join('\n')
  expect(lines).toMatch(/systemd-ask-password[^]*chattr \+i \/mnt\/media[^]*uid=107,gid=110.*nofail/)
  expect(lines).not.toContain(password)
})

test.for<[number | null, string | undefined]>([
  [107, undefined],
  [null, undefined],
  [0, 'attach.not-mounted-inside'],
])('a VM’s lines are only done once the share is there for the user, here for %s', async ([uid, problem]) => {
  const step = await plannedStep('guest-attach', 'mount', attaching('qemu', smb))
  const pve = readerFor({ 'guest.mountedShares': [{ path: '/mnt/media', uid }] })
  expect((await step.verify(pve, null))?.key).toBe(problem)
})

test('a VM’s lines unmount the path first, so that new options count', async () => {
  const lines = (await methodIn(attaching('qemu', smb))).guestLines.join('\n')
  expect(lines).toMatch(/umount \/mnt\/media[^]*chattr[^]* mount \/mnt\/media$/)
})

test.for<[string, string[], string]>([
  ['by its serial number', [...udev.stick('2', 'A'), ...udev.stick('3', 'B')], '/dev/serial/by-id/A'],
  [
    'by port if its twin has the same name',
    [...udev.stick('2', 'A'), ...udev.stick('3', 'A')],
    '/dev/serial/by-path/2',
  ],
  ['by number if it has no driver', udev.usb('2'), '/dev/bus/usb/001/002'],
])('a container gets a USB device %s', async ([, devices, path]) => {
  const situation = attaching('lxc', { kind: 'device', device: 'usb:1-2' })
  const { setting } = await methodIn(situation, { 'node.devices': [] }, reporting({ devices }))
  expect(setting).toEqual({ key: 'dev0', line: `${path},uid=107,gid=110` })
})

testSteps('guest-attach', directory, [
  ['the container runs', {}, 'change test'],
  ['it is stopped', { guest: stopped, input: { uid: 107 } }, 'change start test'],
  ['a line is replaced', { input: { key: 'mp0' }, config: { mp0: '/srv,mp=/srv' } }, 'shutdown change start test'],
  [
    'a raw line is replaced',
    { input: { key: 'entry0' }, 'guest.lxcValues': (_, key) => (key === 'lxc.idmap' ? [] : ['/srv srv none bind']) },
    'shutdown entries change start test',
  ],
  ['nothing can look inside', { 'node.runCommand': null, input: { uid: 107 } }, 'change'],
  ['it is a VM', attaching('qemu', media), 'prepare mapping shutdown change start mount test'],
])

testWarnings('guest-attach', directory, [
  ['the directory is on the root disk', reporting({ mounts: [] }), 'attach.on-root-disk'],
  ['a mount inside it stays hidden', reporting({ mounts: ['/mnt/data/media/tv zfs rw tank/tv'] }), 'attach.nested'],
  ['the test is switched off', { ...reporting({ switches: 'no' }), input: { uid: 107 } }, 'attach.untested-switch'],
])

test('a link is resolved, because PVE refuses it', async () => {
  const { setting } = await methodIn(directory, reporting({ real: '/mnt/data/films' }))
  expect(setting?.line).toMatch(/^\/mnt\/data\/films,mp=\/mnt\/media,/)
})

test('two shares of a VM never have the same file for their passwords', async () => {
  const fileOf = async (share: string) =>
    (await methodIn(attaching('qemu', { ...smb, share, username: 'lena' }))).guestLines
      .join()
      .match(/credentials=[^,]+/)?.[0]
  expect(await fileOf('电影')).not.toBe(await fileOf('照片'))
})

testConfirmation('guest-attach', attaching('lxc', { kind: 'device', source: '/dev/vg/data' }), [
  ['the path is a disk', reporting({ file: '61b0 0 6 8 0 0 0' }), 'web'],
  ['it is another device', reporting({ file: '21b0 0 6 8 0 0 0' }), null],
])

test('the run names the user that its plan has found', async () => {
  const { book, input, plan } = await planIn('guest-attach', directory)
  expect(book.resolveInput?.(input, plan.readings)).toMatchObject({ user: 'jellyfin', uid: 107, gid: 110 })
})

testWarnings('guest-attach', attaching('lxc', { kind: 'device', source: '/dev/bus/usb/001/007' }), [
  ['a USB device is typed by its number', reporting({ file: '21b0 0 0 bd 6 0 0' }), 'attach.usb-renumbered'],
])
