import { createHash, randomBytes } from 'node:crypto'
import { request } from 'node:http'
import { Readable } from 'node:stream'
import type { Upload } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { expectEventually } from '../expect-eventually.ts'
import { eventually, type TestBrowser } from '../steward.ts'

let world: RunWorld
let port: number
beforeAll(async () => {
  world = await openWorld('healthy')
  const address = await world.steward.app.listen({ port: 0, host: '127.0.0.1' })
  port = Number(new URL(address).port)
})
afterAll(() => world.end())

const piece = randomBytes(1024 * 1024)
/** `mib` pieces; `between` is called before each. */
async function* bytes(mib: number, between = async (_at: number): Promise<void> => {}) {
  for (let at = 0; at < mib; at += 1) {
    await between(at)
    yield piece
  }
}
const sumOf = (mib: number) => {
  const hash = createHash('sha256')
  for (let at = 0; at < mib; at += 1) hash.update(piece)
  return hash.digest('hex')
}

const uploadOf = (name: string, mib: number, more: object = {}) => ({
  params,
  body: { node: 'ash', storage: 'local', content: 'iso' as const, name, bytes: mib * piece.length, ...more },
})

/** Sends a file like a browser, with a known length and read piece by piece. */
function send(id: string, length: number, file: AsyncIterable<Buffer>, browser: TestBrowser = world.root) {
  const answer = Promise.withResolvers<{ status: number; body: string }>()
  const call = request(
    {
      port,
      method: 'PUT',
      path: `/api/clusters/${cluster}/uploads/${id}`,
      headers: {
        'x-steward': 'used',
        cookie: browser.cookie(),
        'content-type': 'application/octet-stream',
        'content-length': length,
      },
    },
    (response) => {
      let body = ''
      response.on('data', (text: Buffer) => (body += text.toString()))
      response.on('end', () => answer.resolve({ status: response.statusCode ?? 0, body }))
    },
  )
  call.on('error', answer.reject)
  Readable.from(file, { highWaterMark: 1 })
    .on('error', () => call.destroy())
    .pipe(call)
  return { call, answer: answer.promise }
}

const state = async (id: string): Promise<Upload> => world.root.call('readUpload', { params: { cluster, upload: id } })
const volumes = async () => {
  const { text } = await world.root.get(`/api/clusters/${cluster}/pve/nodes/ash/storage/local/content?content=iso`)
  return text
}

test('a file passes through Steward unchanged, and exists when its task has ended', async () => {
  const { id, volid } = await world.root.call('announceUpload', uploadOf('my file.iso', 20, { sha256: sumOf(20) }))
  expect(volid).toBe('local:iso/my_file.iso')
  const { status, body } = await send(id, 20 * piece.length, bytes(20)).answer
  expect(status, body).toBe(200)
  await expectEventually(() => state(id)).toMatchObject({ state: 'done', sha256: sumOf(20) })
  expect(await volumes()).toContain(`"volid":"${volid}"`)
  expect((await world.root.refusal('announceUpload', uploadOf('my file.iso', 1))).says).toHaveProperty('name')
  const [entry] = await world.root.call('listAudit', { query: { text: 'my_file' } })
  expect(entry).toMatchObject({ action: 'upload', user: 'root@pam', outcome: 'done' })
})

test('a refusal by PVE after the upload is shown with PVE’s own message', async () => {
  const { id } = await world.root.call('announceUpload', uploadOf('other.iso', 2, { sha256: sumOf(3) }))
  expect((await send(id, 2 * piece.length, bytes(2)).answer).status).toBe(200)
  await expectEventually(() => state(id)).toMatchObject({ state: 'failed' })
  expect((await state(id)).words).toContain('checksum mismatch')
  expect(await volumes()).not.toContain('other.iso')
})

test('cancelling stops an upload in the middle and leaves no data', async () => {
  const { id } = await world.root.call('announceUpload', uploadOf('half.iso', 50))
  const half = async (at: number) => {
    if (at === 25) await world.root.call('cancelUpload', { params: { cluster, upload: id } })
  }
  // The connection is closed, because the rest is not needed.
  const { answer } = send(id, 50 * piece.length, bytes(50, half))
  expect(
    await answer.then(
      ({ status }) => status,
      () => 'cut',
    ),
  ).not.toBe(200)
  expect(await state(id)).toMatchObject({ state: 'cancelled', upid: null })
  expect(await volumes()).not.toContain('half.iso')
})

test('an upload whose browser disconnects is shown as failed', async () => {
  const { id } = await world.root.call('announceUpload', uploadOf('gone.iso', 50))
  const { call, answer } = send(
    id,
    50 * piece.length,
    bytes(50, async (at) => {
      if (at === 10) call.destroy()
    }),
  )
  await expect(answer).rejects.toThrow()
  await expectEventually(() => state(id)).toMatchObject({ state: 'failed', problem: { key: 'upload.cut' } })
})

test.each([
  ['a name that PVE refuses', { name: 'disk.txt' }, 'name'],
  ['a storage that does not accept such files', { storage: 'local-lvm' }, 'storage'],
  ['a file that is larger than the free space', { bytes: 10 ** 15 }, 'storage'],
  ['a node that does not exist', { node: 'nowhere' }, 'storage'],
])('refuses before the upload: %s', async (_, change, field) => {
  const requested = uploadOf('new.iso', 1)
  const refusal = await world.root.refusal('announceUpload', { ...requested, body: { ...requested.body, ...change } })
  expect(refusal.says).toHaveProperty(field)
})

test('users without the permission, and uploads that were not announced, are refused', async () => {
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  expect((await auditor.refusal('announceUpload', uploadOf('new.iso', 1))).code).toBe('forbidden')
  const { id } = await world.root.call('announceUpload', uploadOf('new.iso', 1))
  expect((await send(id, piece.length, bytes(1), auditor).answer.catch(() => ({ status: 404 }))).status).toBe(404)
  expect((await state(id)).state).toBe('ready')
})

test('a file that is shorter than announced is the fault of the request, not of PVE', async () => {
  const { id } = await world.root.call('announceUpload', uploadOf('short.iso', 2))
  const { status, body } = await send(id, piece.length, bytes(1)).answer
  expect([status, body]).toEqual([400, expect.stringContaining('1048576 bytes, but 2097152 were announced')])
})

// Last, because Steward may go on seeing the storage as full until PVE's next metrics.
test('a node or storage that becomes full during an upload is named', async () => {
  await world.simulator.event('root-fill', { node: 'ash', free: 5 * piece.length })
  const first = await world.root.call('announceUpload', uploadOf('large.iso', 20))
  await send(first.id, 20 * piece.length, bytes(20)).answer.catch(() => null)
  await expectEventually(() => state(first.id)).toMatchObject({ state: 'failed' })
  expect(await state(first.id)).toMatchObject({ problem: { key: 'upload.temp-full', params: { node: 'ash' } } })
  await world.simulator.event('root-fill', { node: 'ash', free: 1e11 })
  const { id } = await world.root.call('announceUpload', uploadOf('large.iso', 20))
  await world.simulator.event('storage-fill', { storage: 'local', percent: 100 })
  await send(id, 20 * piece.length, bytes(20)).answer
  await expectEventually(() => state(id)).toMatchObject({ problem: { key: 'storage.ran-full' } })
  await world.simulator.event('storage-fill', { storage: 'local', percent: 40 })
  expect(await volumes()).not.toContain('large.iso')
})

test('no upload begins while changes are paused', async () => {
  await world.root.call('changeFreeze', { params, body: { frozen: true } })
  expect((await world.root.refusal('announceUpload', uploadOf('paused.iso', 1))).code).toBe('frozen')
  await world.root.call('changeFreeze', { params, body: { frozen: false } })
})

test('an upload ends with its user’s access', async () => {
  const { id } = await world.root.call('announceUpload', uploadOf('late.iso', 20))
  async function signOut(at: number) {
    if (at !== 2) return
    await eventually(async () => (await state(id)).state === 'sending', 'the upload to begin')
    await world.root.call('signOutEverywhere')
  }
  await expect(send(id, 20 * piece.length, bytes(20, signOut)).answer).rejects.toThrow(/ECONNRESET|EPIPE|hang up/)
  expect((await world.root.call('readSession')).session).toBeNull()
})
