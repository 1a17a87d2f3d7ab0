import { execFile, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text as readText } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { toStewardScript } from './export.ts'

const request = { runbook: 'guest-update', input: { vmid: 101 } }
const exported = (form: Parameters<typeof toStewardScript>[0], kind: string) =>
  toStewardScript(form, 'lab', { ...request, steps: [{ act: { kind } }] } as never)
const password = `a"b'$c`

for (const [form, program, needs] of [
  ['curl', 'sh', 'curl -V && jq -V'],
  ['python', 'python3', 'python3 -V'],
] as const)
  test.skipIf(spawnSync('sh', ['-c', needs]).status !== 0).each([
    ['pve', {}, 0, 'plan runs 7'],
    ['shell', {}, 0, 'sign-in plan runs 7 sign-out'],
    ['shell', { blocked: true }, 1, 'sign-in plan sign-out'],
    ['shell', { state: 'undone' }, 1, 'sign-in plan runs 7 sign-out'],
  ])(`the ${form} script for a %s step and the replies %j exits with %i`, async (kind, replies, status, expected) => {
    const calls: unknown[] = []
    const reply = {
      ...request,
      kind: 'signed-in',
      blocked: false,
      checks: [],
      missing: [],
      hash: 'h',
      id: 7,
      endedAt: 1,
      state: 'succeeded',
      ...replies,
    }
    const server = createServer((incoming, response) => {
      void readText(incoming).then((body) => {
        const { cookie, authorization } = incoming.headers
        const isKnown =
          kind === 'pve'
            ? authorization === 'PVEAPIToken=t'
            : cookie === 's=1' || JSON.parse(body).password === password
        if (isKnown) calls.push(incoming.url?.split('/').at(-1))
        response.setHeader('set-cookie', 's=1; Path=/').end(JSON.stringify(reply))
      })
    }).listen(0, '127.0.0.1')
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const env = { PATH: process.env['PATH'], STEWARD_URL: url, PVE_TOKEN: 't', PVE_PASSWORD: password }
    const [code] = await once(execFile(program, ['-c', exported(form, kind).text ?? ''], { env }), 'exit')
    expect([code, calls.join(' ')]).toEqual([status, expected])
  })

test('the playbook for a container hides the password, and always signs out', () => {
  const [{ tasks }] = parse(exported('ansible', 'shell').text ?? '', { logLevel: 'error' })
  expect(tasks.filter((task: object) => JSON.stringify(task).includes('PVE_PASSWORD'))).toMatchObject([
    { no_log: true },
  ])
  expect(JSON.stringify(tasks.at(-1).always)).toContain('session/sign-out')
})

test.each(['terraform', 'pulumi'] as const)('the export for %s says why there is none', (form) => {
  expect(exported(form, 'pve')).toMatchObject({ text: null, notes: [{ key: 'export.state-cannot' }] })
})
