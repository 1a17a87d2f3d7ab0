import { spawn, type ChildProcess } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'node:tls'
import { createGunzip } from 'node:zlib'
import { findProgram } from '@steward/testing/find-program'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { WebSocket } from 'ws'
import type { Simulator } from '@steward/testing/start-simulator'
import { issueServerCertificate, createRootCertificate } from '../../http/certificate/authority.ts'
import { freePort } from '../listen.ts'
import { openSimulator } from '../simulator.ts'
import { simulatorEnvironment, startSteward, pollInRealTime, type TestSteward } from '../steward.ts'

const required = (process.env['STEWARD_REQUIRE'] ?? '').split(',')
const manual = readFileSync(join(import.meta.dirname, '../../../../../docs/running.md'), 'utf8')
const name = 'steward.example.org'

/** The block from the manual with the test's ports and files. */
function blockFor(language: string, changes: Record<string, string>): string {
  let block = new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``).exec(manual)?.[1] ?? ''
  for (const [from, to] of Object.entries(changes)) {
    expect(block).toContain(from)
    block = block.replace(from, to)
  }
  return block
}

type Ports = { steward: number; proxy: number }
const proxies = [
  {
    program: 'nginx',
    file: findProgram('nginx'),
    start: (file: string, directory: string, { steward, proxy }: Ports) => {
      const site = blockFor('nginx', {
        '443': `127.0.0.1:${proxy}`,
        '127.0.0.1:8088': `127.0.0.1:${steward}`,
        '/etc/ssl/steward.pem': join(directory, 'cert.pem'),
        '/etc/ssl/steward.key': join(directory, 'key.pem'),
      })
      const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path tmp;`)
      const settings = `daemon off; pid nginx.pid; events {} http { access_log off; ${temporary.join(' ')}\n${site} }`
      writeFileSync(join(directory, 'nginx.conf'), settings)
      return spawn(file, ['-p', directory, '-e', 'stderr', '-c', 'nginx.conf'], { stdio: 'ignore' })
    },
  },
  {
    program: 'caddy',
    file: findProgram('caddy'),
    start: (file: string, directory: string, { steward, proxy }: Ports) => {
      const site = blockFor('caddyfile', { [name]: `${name}:${proxy}`, '8088': String(steward) })
      // With certificates of its own authority, and only on loopback.
      const own = `admin off\nlocal_certs\nskip_install_trust\nauto_https disable_redirects\ndefault_bind 127.0.0.1\n`
      writeFileSync(join(directory, 'Caddyfile'), `{\n${own}storage file_system ${directory}\n}\n${site}`)
      const env = { ...process.env, HOME: directory, XDG_CONFIG_HOME: directory, XDG_DATA_HOME: directory }
      return spawn(file, ['run', '--config', join(directory, 'Caddyfile')], { stdio: 'ignore', env })
    },
  },
]

let simulator: Simulator
let steward: TestSteward
let directory: string
let port: number
beforeAll(async () => {
  simulator = await openSimulator(['--scenario', 'healthy'])
  directory = mkdtempSync(join(tmpdir(), 'steward-proxy-'))
  writeFileSync(join(directory, 'token'), simulator.readingToken)
  const env = { STEWARD_TRUSTED_PROXY: '127.0.0.1', STEWARD_NAMES: name }
  steward = await startSteward({ ...simulatorEnvironment(simulator, join(directory, 'token')), ...env })
  port = Number(new URL(await steward.app.listen({ port: 0, host: '127.0.0.1' })).port)
  const { cert, key } = await issueServerCertificate(
    await createRootCertificate(name, [name], Date.now()),
    [name],
    Date.now(),
  )
  writeFileSync(join(directory, 'cert.pem'), cert)
  writeFileSync(join(directory, 'key.pem'), key)
})
afterAll(async () => {
  await steward.end()
  await simulator.stop()
  rmSync(directory, { recursive: true, force: true })
})

/** Caddy listens before it has issued its certificate. */
const answers = (at: number) =>
  new Promise<boolean>((done) => {
    const socket = connect({ host: '127.0.0.1', port: at, servername: name, rejectUnauthorized: false })
    socket.on('error', () => done(false)).once('secureConnect', () => (socket.destroy(), done(true)))
  })

describe.each(proxies)('behind $program', ({ program, file, start }) => {
  test.skipIf(file === null && !required.includes(program))(
    'people sign in, watch, upload and open consoles',
    async () => {
      const own = join(directory, program)
      mkdirSync(join(own, 'tmp'), { recursive: true })
      for (const other of ['cert.pem', 'key.pem']) writeFileSync(join(own, other), readFileSync(join(directory, other)))
      const proxy = await freePort()
      const server: ChildProcess = start(file ?? program, own, { steward: port, proxy })
      onTestFinished(() => void server.kill())
      await pollInRealTime(() => answers(proxy), program)
      const cookies: string[] = []
      const encodings = new Map<string, string | undefined>()
      const headers = () => ({
        host: `${name}:${proxy}`,
        origin: `https://${name}:${proxy}`,
        'x-steward': 'used',
        'accept-encoding': 'gzip',
        cookie: cookies.join('; '),
      })
      const trust = { host: '127.0.0.1', port: proxy, servername: name, rejectUnauthorized: false }
      /** `until`: stop reading an endless response once it matches this. */
      const ask = (method: string, path: string, body?: Buffer | object, until?: RegExp) =>
        new Promise<string>((done, fail) => {
          const bytes = Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body ?? {}))
          const type = Buffer.isBuffer(body) ? 'application/octet-stream' : 'application/json'
          const more = method === 'GET' ? {} : { 'content-type': type, 'content-length': bytes.length }
          const call = request({ ...trust, method, path, headers: { ...headers(), ...more } }, (answer) => {
            cookies.push(...(answer.headers['set-cookie'] ?? []).map((cookie) => cookie.split(';')[0] ?? ''))
            let text = ''
            encodings.set(path, answer.headers['content-encoding'])
            const plain = encodings.get(path) === 'gzip' ? answer.pipe(createGunzip()) : answer
            plain.on('data', (chunk: Buffer) => {
              text += chunk.toString()
              if (!until?.test(text)) return
              done(text)
              call.destroy()
            })
            plain.on('end', () =>
              answer.statusCode === 200 ? done(text) : fail(new Error(`${answer.statusCode} ${text}`)),
            )
          })
          call.on('error', fail)
          call.end(method === 'GET' ? undefined : bytes)
        })

      const cluster = '/api/clusters/cluster'
      await ask('POST', '/api/session/sign-in', {
        cluster: 'cluster',
        username: 'root',
        realm: 'pam',
        password: 'steward-demo',
      })
      await ask('GET', `${cluster}/live`, undefined, /\n\n/)
      expect(JSON.parse(await ask('GET', `${cluster}/guests`))).toMatchObject({ rows: expect.any(Array) })
      for (const path of ['live', 'guests']) expect(encodings.get(`${cluster}/${path}`), path).toBe('gzip')

      const image = Buffer.alloc(12 * 1024 * 1024, 1)
      const requested = { node: 'ash', storage: 'local', content: 'iso', name: `${program}.iso`, bytes: image.length }
      const { id } = JSON.parse(await ask('POST', `${cluster}/uploads`, requested))
      await ask('PUT', `${cluster}/uploads/${id}`, image)

      const { console: screen } = JSON.parse(await ask('POST', `${cluster}/consoles`, { node: 'ash' }))
      const socket = new WebSocket(`wss://127.0.0.1:${proxy}${cluster}/consoles/${screen}`, 'binary', {
        ...trust,
        headers: headers(),
      })
      const greeting = await new Promise((done) => {
        socket.on('message', (data: Buffer) => done(data.toString('latin1')))
        socket.on('error', done)
      })
      expect(greeting).toBe('RFB 003.008\n')
      socket.close()
    },
  )
})
