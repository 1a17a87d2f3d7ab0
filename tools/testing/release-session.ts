import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { ApiSender } from './replay-requests.ts'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import type { SimulatorInfo } from '@steward/testing/start-simulator'

/** Starts a program, and returns a way to wait for its output. */
export function startProgram(script: string, args: readonly string[], env: Record<string, string> = {}) {
  const child = spawn(process.execPath, [script, ...args], {
    env: { PATH: process.env['PATH'] ?? '', ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  killChildOnExit(child)
  const found = async (sought: RegExp) => {
    let output = ''
    for await (const line of createInterface({ input: child.stdout })) {
      output += `${line}\n`
      if (sought.test(output)) return output
    }
    throw new Error(`${script} ended: ${output}`)
  }
  const ended = new Promise<void>((done) => child.once('exit', () => done()))
  const stop = (signal: NodeJS.Signals) => {
    child.kill(signal)
    return ended
  }
  return { found, stop }
}

/**
 * The values for the placeholders in the recorded steps, such as the simulated cluster's address and the setup code.
 */
export function placeholderValues({ nodes: [node, other], readingToken }: SimulatorInfo, greeting: string) {
  return {
    code: /code:\s+(\S+)/.exec(greeting)?.[1],
    host: node?.host,
    port: node?.port,
    fingerprint: node?.fingerprint,
    token: readingToken,
    sshPort: other?.sshPort,
    now: Math.floor(Date.now() / 1000),
    inHalfAnHour: Math.floor(Date.now() / 1000) + 1800,
    inSixHours: Math.floor(Date.now() / 1000) + 6 * 3600,
  }
}

/** Creates a client that keeps its cookies while Steward is updated, as a browser would. Events go to the simulator. */
export function createStepClient(address: { url: string; control: string }, cookies: Map<string, string>): ApiSender {
  const json = { 'content-type': 'application/json' }
  return async (method, path, body) => {
    if (method === 'EVENT') {
      const event = { method: 'POST', headers: json, body: JSON.stringify(body) }
      return { status: (await fetch(`${address.control}${path}`, event)).status, body: null }
    }
    const cookie = [...cookies].map((pair) => pair.join('=')).join('; ')
    const response = await fetch(`${address.url}${path}`, {
      method,
      headers: { cookie, 'x-steward': '1', ...(body !== undefined && json) },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    })
    for (const text of response.headers.getSetCookie()) {
      const [, key = '', value = ''] = /^([^=]+)=([^;]*)/.exec(text) ?? []
      cookies.set(key, value)
    }
    return { status: response.status, body: await response.json() }
  }
}
