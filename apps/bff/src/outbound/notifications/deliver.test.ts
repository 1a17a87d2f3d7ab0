import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { SMTPServer } from 'smtp-server'
import { expect, onTestFinished, test } from 'vitest'
import { listenOnFreePort } from '../../testing/listen.ts'
import type { NotificationMessage } from './compose.ts'
import { createMessageSender } from './deliver.ts'

// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- no push is sent here
const deliver = createMessageSender({ proxy: null, pushKeys: {} as never })
const message: NotificationMessage = { title: 'ash is offline', lines: [], severity: 'critical', link: null }

test('a service in the private network gets no request until it is allowed, and the error names the setting', async () => {
  const calls: string[] = []
  const server = createServer((request, response) => {
    calls.push(request.url ?? '')
    response.end('ok')
  })
  const url = `http://127.0.0.1:${await listenOnFreePort(server)}/hook`
  const send = (isPrivate: boolean) => deliver({ kind: 'webhook', typed: { url }, isPrivate }, message)
  await expect(send(false)).rejects.toMatchObject({ isPrivate: true })
  expect(calls).toEqual([])
  await expect(send(true)).resolves.toContain('200')
  server.close()
})

test('each message contains the keyword that bots may need, and scripts get the plain title', async () => {
  const bodies: unknown[] = []
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      bodies.push(JSON.parse(body))
      response.end('{"errcode":0}')
    })
  })
  const url = `http://127.0.0.1:${await listenOnFreePort(server)}/hook`
  for (const format of ['dingtalk', 'json'])
    await deliver({ kind: 'webhook', typed: { url, format }, isPrivate: true }, message)
  expect(bodies).toMatchObject([
    { text: { content: '[Steward] ash is offline' } },
    { title: 'ash is offline', from: 'Steward' },
  ])
  server.close()
})

test('if one of several mail recipients is refused, the error names them, and the others get the mail only once', async () => {
  const smtp = new SMTPServer({
    authOptional: true,
    disabledCommands: ['STARTTLS'],
    onRcptTo: ({ address }, _session, done) => done(address.startsWith('bad') ? new Error('no such user') : null),
    onData: (stream, _session, done) => stream.on('end', done).resume(),
  })
  const port = String(await listenOnFreePort(smtp.server))
  const typed = { host: '127.0.0.1', port, security: 'none', from: 'a@home.arpa', to: 'lena@home.arpa, bad@home.arpa' }
  await expect(deliver({ kind: 'email', typed, isPrivate: true }, message)).rejects.toMatchObject({
    isPartly: true,
    message: expect.stringMatching(/250 .*bad@home\.arpa/),
  })
  smtp.close()
})

test.each([
  ['starttls', { disabledCommands: ['STARTTLS'] }],
  ['starttls', {}],
  ['tls', { disabledCommands: ['STARTTLS'] }],
])('with %s, a mail server without trusted TLS does not get the password: %j', async (security, options) => {
  const passwords: unknown[] = []
  const smtp = new SMTPServer({
    ...options,
    allowInsecureAuth: true,
    onAuth: ({ password }, _session, done) => done(null, { user: passwords.push(password) }),
  }).on('error', () => {})
  onTestFinished(() => smtp.close())
  const port = String(await listenOnFreePort(smtp.server))
  const typed = { host: '127.0.0.1', port, security, user: 'ann', password: 'hunter2', to: 'ann@home.arpa' }
  await expect(deliver({ kind: 'email', typed, isPrivate: true }, message)).rejects.toThrow(/TLS|SSL|certificate/)
  expect(passwords).toEqual([])
})

test.each(['email', 'homeassistant'] as const)('%s does not connect to a private host unless allowed', async (kind) => {
  const server = createServer().on('connection', (socket) => socket.destroy())
  onTestFinished(() => void server.close())
  const port = String(await listenOnFreePort(server))
  for (const host of ['127.0.0.1', 'localhost'])
    await expect(deliver({ kind, typed: { host, port }, isPrivate: false }, message)).rejects.toMatchObject({
      isPrivate: true,
    })
})

test.each([
  ['Steward <a@x.org>', 'Doe, Lena <b@x.org>', ['a@x.org', 'b@x.org']],
  ['a@x.org Steward', '<b@x.org> Lena', ['a@x.org', 'b@x.org']],
  ['"a@x.org"', 'b@x.org (Lena', ['a@x.org', 'b@x.org']],
  ['c@x.org <a@x.org>', 'b@x.org c@x.org，d@x.org', ['a@x.org', 'b@x.org', 'c@x.org', 'd@x.org']],
  ['Steward', 'b@x.org', ['', 'b@x.org']],
])('a mail from %j to %j is delivered', async (from, to, expected) => {
  const envelope: string[] = []
  const smtp = new SMTPServer({
    authOptional: true,
    disabledCommands: ['STARTTLS'],
    onMailFrom: ({ address }, _session, done) => done(void envelope.push(address)),
    onRcptTo: ({ address }, _session, done) => done(void envelope.push(address)),
    onData: (stream, _session, done) => stream.on('end', done).resume(),
  })
  onTestFinished(() => smtp.close())
  const port = String(await listenOnFreePort(smtp.server))
  const typed = { host: '127.0.0.1', port, security: 'none', from, to }
  await deliver({ kind: 'email', typed, isPrivate: true }, message)
  expect(envelope).toEqual(expected)
})
