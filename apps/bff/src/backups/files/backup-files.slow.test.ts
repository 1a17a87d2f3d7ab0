import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorldOf, type RunWorld } from '../../changes/runs/testing/world.ts'
import { attachmentHeader, downloadName } from './backup-files.ts'

const backup = (name: string, vmid: number, state: string) => ({
  name: `backup/${name}`,
  content: 'backup',
  format: 'pbs-ct',
  size: 1000,
  vmid,
  verification: { state, upid: 'UPID:pbs' },
})
const names = {
  good: 'ct/101/2026-01-02T02:30:00Z',
  damaged: 'ct/101/2026-01-01T02:30:00Z',
  vm: 'vm/102/2026-01-02T02:30:00Z',
}
const volumeOf = (which: keyof typeof names) => `pbs:backup/${names[which]}`
const params = { cluster, node: 'pve' }
const base64 = (path: string) => Buffer.from(path).toString('base64')

let world: RunWorld
let origin: string
beforeAll(async () => {
  const volumes = [backup(names.good, 101, 'ok'), backup(names.damaged, 101, 'failed'), backup(names.vm, 102, 'ok')]
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [
      { id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 1e12 },
      { id: 'pbs', type: 'pbs', content: 'backup', total: 1e12, volumes },
    ],
    guests: [{ vmid: 101, node: 'pve', type: 'lxc', config: { hostname: 'web' } }],
    access: {
      users: [{ userid: 'tom@pve', password: 'correct horse' }],
      acl: [
        { path: '/vms/101', ugid: 'tom@pve', roleid: 'PVEVMUser' },
        { path: '/storage/pbs', ugid: 'tom@pve', roleid: 'PVEDatastoreUser' },
      ],
    },
  })
  origin = await world.steward.app.listen({ port: 0, host: '127.0.0.1' })
})
afterAll(() => world.end())

const list = async (which: keyof typeof names, path?: string) =>
  (await world.root.call('listBackupFiles', { params, query: { volume: volumeOf(which), path: path && base64(path) } }))
    .entries

function download(which: keyof typeof names, path: string, bytes?: number, browser = world.root) {
  const query = new URLSearchParams({
    volume: volumeOf(which),
    path: base64(path),
    ...(bytes !== undefined && { bytes: String(bytes) }),
  })
  return fetch(`${origin}/api/clusters/${cluster}/nodes/pve/backup-files/download?${query.toString()}`, {
    headers: { cookie: browser.cookie() },
  })
}
const isComplete = async (response: Promise<Response>) =>
  response.then(async (reply) => reply.ok && (await reply.arrayBuffer()).byteLength > 0).catch(() => false)

test('a file is listed and downloaded, and the audit log has the download', async () => {
  expect(await list('good')).toMatchObject([{ name: 'root.pxar.didx', kind: 'directory' }])
  expect(await list('good', '/root.pxar.didx/etc')).toContainEqual(
    expect.objectContaining({ name: 'hostname', kind: 'file', bytes: 4 }),
  )
  const response = await download('good', '/root.pxar.didx/etc/hostname', 4)
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-length': '4',
    'content-type': 'application/octet-stream',
    'x-content-type-options': 'nosniff',
  })
  expect(await response.text()).toBe('web\n')
  expect((await world.root.get('/api/audit')).text).toContain('/root.pxar.didx/etc/hostname')
  expect((await download('good', '/root.pxar.didx/etc/motd', 0)).status).toBe(200)
})

test('a directory is downloaded as a zip archive', async () => {
  const response = await download('good', '/root.pxar.didx/var')
  expect(response.headers.get('content-disposition')).toContain('filename="var.zip"')
  expect(await response.text()).toContain('var/log/syslog')
})

test('a download that PVE cuts short fails, whatever its size', async () => {
  const syslog = '/root.pxar.didx/var/log/syslog'
  const bytes = (await list('good', '/root.pxar.didx/var/log'))?.[0]?.bytes ?? expect.fail('no size')
  expect(await isComplete(download('good', syslog, bytes))).toBe(true)
  expect(await isComplete(download('good', syslog, bytes - 1))).toBe(false)
  expect(await isComplete(download('damaged', syslog, bytes))).toBe(false)
  expect(await isComplete(download('damaged', '/root.pxar.didx/var'))).toBe(false)
  expect((await download('damaged', '/root.pxar.didx/etc/hostname', 4)).status).toBe(502)
  expect((await download('good', '/root.pxar.didx/missing')).status).toBe(502)
})

test('a disk that the node is still opening is asked for again', async () => {
  expect(await list('vm', '/drive-scsi0.img.fidx')).toBeNull()
  expect(await list('vm', '/drive-scsi0.img.fidx')).toMatchObject([{ name: 'part', kind: 'disk' }])
})

test('users only read the backups of their own guests', async () => {
  const tom = world.steward.browser()
  await tom.signIn(cluster, 'tom@pve', 'correct horse')
  expect(await isComplete(download('good', '/root.pxar.didx/etc/hostname', 4, tom))).toBe(true)
  expect((await tom.refusal('listBackupFiles', { params, query: { volume: volumeOf('vm') } })).code).toBe('pve-refused')
  expect((await download('vm', '/drive-scsi0.img.fidx/part/1/etc', undefined, tom)).status).toBe(403)
  expect((await download('good', '/root.pxar.didx/etc', undefined, world.steward.browser())).status).toBe(401)
})

test('an archive on another kind of storage is bad input', async () => {
  const query = { volume: 'nas:backup/vzdump-lxc-101-2026_01_01-02_30_00.tar.zst' }
  expect((await world.root.refusal('listBackupFiles', { params, query })).code).toBe('bad-input')
})

test.each([
  ['/a/"x"\r\nSet-Cookie: y', '_x___Set-Cookie_ y'],
  ['/a/photo\u202Egpj.exe', 'photo_gpj.exe'],
  ['/a/..', 'download'],
  ['/a/..\\..\\b', '.._.._b'],
])('the file %j is saved as %j', (path, name) => {
  expect(downloadName(base64(path), false)).toBe(name)
})

test('a name in another script is encoded', () => {
  expect(attachmentHeader("发票 (1)'.txt")).toBe(
    `attachment; filename="__ _1__.txt"; filename*=UTF-8''%E5%8F%91%E7%A5%A8%20%281%29%27.txt`,
  )
})
