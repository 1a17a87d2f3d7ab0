import { spawn, type ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import type { Simulator } from '@steward/testing/start-simulator'
import { storeConnections } from './store-connections.ts'

export const root = join(import.meta.dirname, '..')

export type RunningSteward = {
  url: string
  pid: number
  cookie(username?: string): Promise<string>
  stop(): Promise<void>
}

type Options = {
  demo?: boolean
  script?: string
  stored?: readonly string[]
  fill?: (dataDir: string) => Promise<void>
}

/**
 * Starts the bundled Steward, connected to the simulator with its read token.
 * - `demo` starts it in demo mode, which knows all node addresses immediately.
 * - `script` starts it with another entry point.
 * - `stored` lists the IDs of stored connections, which also know all addresses; `cluster` always exists.
 * - `fill` writes other data before the start.
 */
export async function startSteward(
  simulator: Simulator,
  { demo = false, script = 'dist/steward/steward.mjs', stored = [], fill }: Options = {},
): Promise<RunningSteward> {
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-bench-'))
  const tokenFile = join(dataDir, 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  if (stored.length > 0) await storeConnections(simulator, stored, dataDir)
  await fill?.(dataDir)
  const node = simulator.nodes[0]
  const child = spawn(process.execPath, [join(root, script)], {
    env: {
      ...process.env,
      STEWARD_PORT: '0',
      STEWARD_LOG_LEVEL: 'error',
      STEWARD_DATA_DIR: dataDir,
      ...(demo
        ? { STEWARD_DEMO_CONTROL_URL: simulator.control }
        : {
            STEWARD_PVE_URL: `https://${node?.host}:${node?.port}`,
            STEWARD_PVE_FINGERPRINT: node?.fingerprint ?? '',
            STEWARD_PVE_TOKEN_FILE: tokenFile,
          }),
    },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  killChildOnExit(child)
  const url = await urlOf(child)
  await waitUntilReady(url)
  return {
    url,
    pid: child.pid ?? 0,
    cookie: (username = 'root@pam') =>
      signIn({ url, simulator, cluster: demo ? simulator.scenario : 'cluster' }, username),
    async stop() {
      const gone = new Promise((done) => child.once('exit', done))
      child.kill('SIGTERM')
      await gone
      rmSync(dataDir, { recursive: true, force: true })
    },
  }
}

async function urlOf(child: ChildProcess): Promise<string> {
  if (!child.stdout) throw new Error('no output')
  for await (const line of createInterface({ input: child.stdout })) {
    const found = /Steward is at (\S+)/.exec(line)
    if (found?.[1]) {
      child.stdout.resume()
      return found[1]
    }
  }
  throw new Error('Steward did not start')
}

export async function waitUntilReady(url: string) {
  for (let tries = 0; tries < 6000; tries += 1) {
    const response = await fetch(`${url}/readyz`).catch(() => null)
    if (response?.ok) return
    await new Promise((done) => setTimeout(done, 25))
  }
  throw new Error('Steward did not become ready')
}

type Place = { url: string; simulator: Simulator; cluster: string }

async function signIn({ url, simulator, cluster }: Place, username: string): Promise<string> {
  const account = simulator.accounts.find((item) => item.username === username)
  const [name, realm] = username.split('@')
  const response = await fetch(`${url}/api/session/sign-in`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-steward': '1' },
    body: JSON.stringify({ cluster, username: name, realm, password: account?.password }),
  })
  if (!response.ok) throw new Error(`sign-in: ${response.status} ${await response.text()}`)
  return (response.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
}
