import { createHash } from 'node:crypto'
import { isIP, connect as connectSocket, type Socket } from 'node:net'
import { sanitizeText, ConnectFailure, guardedLookup } from '@steward/pve-client'
import ssh2, { type Client, type ClientChannel } from 'ssh2'
import { isAllowedAddress } from '../runtime/allowed-addresses.ts'
import { SshFailure, type SshFailureKind } from './ssh-failure.ts'

export type SshAddress = { host: string; port: number }
export type SshTarget = SshAddress & {
  user: string
  /** In OpenSSH's own format; ssh2 cannot read PKCS#8 for this type of key. */
  privateKey: string
  /** `SHA256:…` as `ssh-keygen -l` prints it. If the server has another key, the connection ends before the sign-in. */
  hostKey: string
}

/** The result of a command. */
export type SshResult = {
  /** null if a signal ended it. */
  status: number | null
  /** stdout and stderr in order of arrival, with control characters removed. Treat it as hostile input. */
  output: string
  /** SHA-256 of the original output. */
  digest: string
  /** Whether the output was truncated. */
  cut: boolean
}
export type SshOptions = { input?: string | null; timeoutMs?: number; env?: Record<string, string>; keptBytes?: number }

export type SshSession = {
  /** The raw client, for testing requests that the node must refuse. */
  client: Client
  exec(command: string, options?: SshOptions): Promise<SshResult>
  close(): void
}

const connectMs = 8_000
const answerMs = 30_000
/** The dispatcher sends no more for most commands. */
const usualKeptBytes = 64 * 1024

export const fingerprintOf = (key: Buffer): string =>
  `SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`

/** Reads a server's host key, without signing in. */
export async function fetchHostKey(address: SshAddress): Promise<string> {
  const target = { ...address, user: 'root', privateKey: '', hostKey: '' }
  try {
    const session = await openSsh(target)
    session.close()
  } catch (error) {
    if (error instanceof SshFailure && error.seen !== null) return error.seen
    throw error
  }
  throw new SshFailure('unreachable', 'the server presented no host key')
}

/**
 * Connects to a server that has the pinned host key, and signs in with Steward's key. `agent` is for testing whether
 * the server allows agent forwarding.
 *
 * @throws SshFailure, never with `sent`.
 */
export async function openSsh(target: SshTarget, agent: ssh2.BaseAgent | null = null): Promise<SshSession> {
  const socket = await openSocket(target)
  const client = new ssh2.Client()
  let seen: string | null = null
  await new Promise<void>((resolve, reject) => {
    const timer = setTimeout(() => fail(new SshFailure('timeout', 'the sign-in timed out')), connectMs)
    function fail(failure: SshFailure) {
      clearTimeout(timer)
      client.destroy()
      socket.destroy()
      reject(failure)
    }
    client.once('ready', () => {
      clearTimeout(timer)
      resolve()
    })
    client.on('error', (error) => fail(failureOf(error, target, seen)))
    client.once('close', () => fail(failureOf(new Error('the connection was closed'), target, seen)))
    client.connect({
      sock: socket,
      username: target.user,
      authHandler: target.privateKey === '' ? [] : ['publickey'],
      readyTimeout: connectMs,
      algorithms: { serverHostKey: ['ssh-ed25519'] },
      hostVerifier: (key: Buffer) => {
        seen = fingerprintOf(key)
        return seen === target.hostKey
      },
      ...(target.privateKey !== '' && { privateKey: target.privateKey }),
      ...(agent && { agent, agentForward: true }),
    })
  })
  return {
    client,
    exec: (command, options) => exec(client, command, options ?? {}),
    close() {
      client.end()
      // Closes the connection even if the server does not.
      setTimeout(() => socket.destroy(), 1000).unref()
    },
  }
}

/** Runs one command over a new connection. */
export async function runOverSsh(target: SshTarget, command: string, options: SshOptions = {}): Promise<SshResult> {
  const session = await openSsh(target)
  try {
    return await session.exec(command, options)
  } finally {
    session.close()
  }
}

function openSocket({ host, port }: SshAddress): Promise<Socket> {
  if (isIP(host) && !isAllowedAddress(host))
    return Promise.reject(new SshFailure('refused-address', 'connections to this address are not allowed'))
  return new Promise((resolve, reject) => {
    const socket = connectSocket({ host, port, lookup: guardedLookup(isAllowedAddress) })
    const timer = setTimeout(() => {
      socket.destroy()
      reject(new SshFailure('unreachable', 'the connection timed out'))
    }, connectMs)
    socket.once('error', (error) => {
      clearTimeout(timer)
      const refused = error instanceof ConnectFailure && error.kind === 'target-refused'
      reject(new SshFailure(refused ? 'refused-address' : 'unreachable', sanitizeText(error.message, 300)))
    })
    socket.once('connect', () => {
      clearTimeout(timer)
      // The protocol consists of many small messages.
      socket.setNoDelay(true)
      resolve(socket)
    })
  })
}

function failureOf(error: Error & { level?: string }, target: SshTarget, seen: string | null): SshFailure {
  const message = sanitizeText(error.message, 300)
  if (seen !== null && seen !== target.hostKey)
    return new SshFailure('host-key-changed', 'the server presented a different host key', { seen })
  if (error.level === 'client-authentication') return new SshFailure('key-refused', message)
  return new SshFailure('unreachable', message)
}

function exec(client: Client, command: string, options: SshOptions) {
  const { input = null, timeoutMs = answerMs, env, keptBytes = usualKeptBytes } = options
  return new Promise<SshResult>((resolve, reject) => {
    const timer = setTimeout(() => fail('timeout', 'no answer within the time limit'), timeoutMs)
    const hungUp = () => fail('lost', 'the connection was lost')
    client.once('close', hungUp)
    function done() {
      clearTimeout(timer)
      client.off('close', hungUp)
    }
    function fail(kind: SshFailureKind, message: string) {
      done()
      client.destroy()
      // The request may have arrived even without an answer.
      reject(new SshFailure(kind, message, { sent: true }))
    }
    try {
      client.exec(command, env ? { env } : {}, (error, stream) => {
        if (error) {
          done()
          return reject(new SshFailure('lost', sanitizeText(error.message, 300)))
        }
        void collect(stream, keptBytes, () => fail('lost', 'it sent more than any command does')).then((end) => {
          done()
          if (end) resolve(end)
          else reject(new SshFailure('lost', 'the connection was lost', { sent: true }))
        })
        stream.end(input ?? '')
      })
    } catch (error) {
      done()
      reject(new SshFailure('lost', error instanceof Error ? error.message : String(error)))
    }
  })
}

/** null if the stream ended without a result. */
function collect(stream: ClientChannel, keptBytes: number, flooded: () => void): Promise<SshResult | null> {
  const chunks: Buffer[] = []
  let kept = 0
  let seen = 0
  const take = (chunk: Buffer) => {
    seen += chunk.length
    // The dispatcher limits its output, so this is another program.
    if (seen > 4 * keptBytes) return flooded()
    const part = chunk.subarray(0, Math.max(0, keptBytes - kept))
    kept += part.length
    chunks.push(part)
  }
  stream.on('data', take)
  stream.stderr.on('data', take)
  return new Promise((resolve) => {
    let ended: { status: number | null } | null = null
    stream.on('exit', (status: number | null) => (ended = { status }))
    stream.on('error', () => resolve(null))
    stream.on('close', () => {
      const bytes = Buffer.concat(chunks)
      resolve(
        ended && {
          ...ended,
          output: sanitizeText(bytes.toString('utf8'), keptBytes),
          digest: createHash('sha256').update(bytes).digest('hex'),
          cut: seen >= keptBytes,
        },
      )
    })
  })
}
