import { createDecipheriv, createECDH, createPublicKey, hkdfSync, randomBytes, verify } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type IncomingHttpHeaders } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openDatabase, type Database } from '../../data/store/database.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { pushKeyStore } from '../../data/store/tables/push-keys.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import type { NotificationMessage } from './compose.ts'
import { createMessageSender, DeliveryError } from './deliver.ts'
import { createPushKeys, pushPayloadOf, type PushKeys } from './push.ts'

/** A browser with its key pair and secret, which reads the messages of its push service. */
const browser = createECDH('prime256v1')
const publicKey = browser.generateKeys()
const secret = randomBytes(16)

const received: { headers: IncomingHttpHeaders; body: Buffer }[] = []
const service = createServer((request, response) => {
  void buffer(request).then((body) => {
    received.push({ headers: request.headers, body })
    if (request.url === '/gone') response.writeHead(410).end('push subscription has unsubscribed or expired')
    else response.writeHead(201).end()
  })
})

let directory: string
let database: Database
let keys: PushKeys
let endpoint: string
beforeAll(async () => {
  endpoint = `http://127.0.0.1:${await listenOnFreePort(service)}`
  directory = mkdtempSync(join(tmpdir(), 'steward-push-'))
  database = await openDatabase(directory)
  keys = createPushKeys(pushKeyStore(database, loadSecretCipher(directory, null)))
})
afterAll(async () => {
  service.close()
  await database.destroy()
  rmSync(directory, { recursive: true, force: true })
})

const send = (path: string, message: NotificationMessage) =>
  createMessageSender({ proxy: null, pushKeys: keys })(
    {
      kind: 'push',
      typed: { endpoint: endpoint + path, p256dh: publicKey.toString('base64url'), auth: secret.toString('base64url') },
      isPrivate: true,
    },
    message,
  )

/** Decrypts a message as browsers do (RFC 8291). */
function open(sealed: Buffer): unknown {
  const salt = sealed.subarray(0, 16)
  const sender = sealed.subarray(21, 21 + (sealed[20] ?? 0))
  const text = sealed.subarray(21 + sender.length)
  const info = Buffer.concat([Buffer.from('WebPush: info\0'), publicKey, sender])
  const shared = Buffer.from(hkdfSync('sha256', browser.computeSecret(sender), secret, info, 32))
  const derive = (name: string, bytes: number) =>
    Buffer.from(hkdfSync('sha256', shared, salt, `Content-Encoding: ${name}\0`, bytes))
  const cipher = createDecipheriv('aes-128-gcm', derive('aes128gcm', 16), derive('nonce', 12))
  cipher.setAuthTag(text.subarray(-16))
  const plain = Buffer.concat([cipher.update(text.subarray(0, -16)), cipher.final()]).toString()
  // The text is followed by a mark and padding.
  return JSON.parse(plain.slice(0, plain.lastIndexOf('\u0002')))
}

const message: NotificationMessage = {
  title: 'Storage nas is 99 % full',
  lines: ['空间不足', 'Cluster: home'],
  severity: 'critical',
  link: 'https://steward.lan/c/home/findings?id=storage-filling%3Astorage%2Fnas',
}

test('only the browser can read a message, and its service knows the sender', async () => {
  expect(await send('/one', message)).toBe('201')
  const [{ headers, body } = { headers: {}, body: Buffer.alloc(0) }] = received
  expect(open(body)).toMatchObject({
    title: `[Steward] ${message.title}`,
    body: '空间不足\nCluster: home',
    link: message.link,
    isLoud: true,
  })
  expect(headers).toMatchObject({ 'content-encoding': 'aes128gcm', urgency: 'high', ttl: '86400' })

  const [, token = '', key = ''] = /^vapid t=([^,]+), k=(.+)$/.exec(headers.authorization ?? '') ?? []
  expect(key).toBe(await keys.publicKey())
  const point = Buffer.from(key, 'base64url')
  const coordinate = (from: number) => point.subarray(from, from + 32).toString('base64url')
  const jwk = { kty: 'EC', crv: 'P-256', x: coordinate(1), y: coordinate(33) }
  const [head, claims = '', signature = ''] = token.split('.')
  const signed = { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' as const }
  expect(verify('sha256', Buffer.from(`${head}.${claims}`), signed, Buffer.from(signature, 'base64url'))).toBe(true)
  expect(JSON.parse(Buffer.from(claims, 'base64url').toString())).toMatchObject({ aud: endpoint })
})

test('an expired subscription is reported as such, without its address', async () => {
  const failure = await send('/gone', message).catch((error: unknown) => error)
  expect(failure).toBeInstanceOf(DeliveryError)
  expect(String(failure)).toContain('410 push subscription has unsubscribed')
})

test('the keys stay the same, and are sealed in the database', async () => {
  const again = createPushKeys(pushKeyStore(database, loadSecretCipher(directory, null)))
  expect(await again.publicKey()).toBe(await keys.publicKey())
  const files = ['steward.db', 'steward.db-wal'].map((name) => readFileSync(join(directory, name), 'latin1')).join('')
  expect(files).toContain('push-keys')
  expect(files).not.toContain('privateKey')
})

test('a long message is cut to the limit of push services', () => {
  const long = pushPayloadOf({
    ...message,
    lines: Array.from({ length: 12 }, (_, line) => `${line} ${'问题'.repeat(200)}`),
  })
  expect(Buffer.byteLength(long)).toBeLessThanOrEqual(2800)
  expect(JSON.parse(long).body).toMatch(/^0 问题/)
})
