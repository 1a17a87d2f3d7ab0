import { spawn } from 'node:child_process'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bundledProgram } from '@steward/testing/bundled-program'
import type { Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from '../acquire-simulator.ts'
import { simulatorEnvironment } from '../steward.ts'

/** The memory limits of the container and of `start`. */
const memoryFlags = ['--max-semi-space-size=4', '--max-old-space-size=256']

let simulator: Simulator
let child: ReturnType<typeof spawn>
let origin: string

beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'single-node', '--quiet'])
  const directory = mkdtempSync(join(tmpdir(), 'steward-memory-'))
  const tokenFile = join(directory, 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  child = spawn(process.execPath, [...memoryFlags, await bundledProgram('server')], {
    env: {
      PATH: process.env['PATH'] ?? '',
      NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
      STEWARD_DATA_DIR: directory,
      STEWARD_PORT: '0',
      ...simulatorEnvironment(simulator, tokenFile),
    },
  })
  origin = await new Promise<string>((done, fail) => {
    let output = ''
    child.stdout?.on('data', (chunk: Buffer) => {
      output += chunk.toString()
      const found = /http:\/\/127\.0\.0\.1:\d+/.exec(output)?.[0]
      if (found) done(found)
    })
    child.once('exit', () => fail(new Error(`it ended: ${output}`)))
  })
})
afterAll(async () => {
  child.kill('SIGTERM')
  await simulator.stop()
})

test.each([42, 1.9])(
  'responses of %i MB, thirty at once, are refused or served, and the process survives',
  async (megabytes) => {
    const reply = await fetch(`${origin}/api/session/sign-in`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'x-steward': '1' },
      body: JSON.stringify({ cluster: 'cluster', username: 'root', realm: 'pam', password: 'steward-demo' }),
    })
    const cookie = (reply.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
    await simulator.event('garbage')
    await simulator.event('garbage', { kind: 'large', path: '/tasks', megabytes })
    const node = simulator.nodes[0]?.name
    const calls = Array.from({ length: 30 }, async () => {
      const answer = await fetch(`${origin}/api/clusters/cluster/pve/nodes/${node}/tasks`, { headers: { cookie } })
      await answer.arrayBuffer()
      return answer.status
    })
    const statuses = await Promise.all(calls)
    expect(statuses.filter((status) => ![200, 502, 503, 504].includes(status))).toEqual([])
    expect((await fetch(`${origin}/healthz`)).status).toBe(200)
    expect(child.exitCode).toBeNull()
  },
)
