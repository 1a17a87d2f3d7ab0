import type { ChannelProbe } from '@steward/contracts'
import { sanitizeText } from '@steward/pve-client'
import { dispatcherArguments, type ShellCommand } from '@steward/runbooks'
import ssh2, { type Client } from 'ssh2'
import { parseCommandVersions, type CommandVersions } from './command-versions.ts'
import { dispatcherDigest, refusedExitStatus, timeoutExitStatuses } from './dispatcher.ts'
import { openSsh, type SshSession, type SshTarget } from './ssh.ts'
import { SshFailure } from './ssh-failure.ts'

/** An agent without keys: the test only checks whether the server would forward it. */
class EmptyAgent extends ssh2.BaseAgent {
  override getIdentities(cb: (error?: Error | null, keys?: ssh2.KnownPublicKeys) => void) {
    cb(null, [])
  }
  override sign(_key: unknown, _data: Buffer, options: unknown, cb?: ssh2.SignCallback) {
    const answer = typeof options === 'function' ? options : cb
    answer?.(new Error('this agent holds no key'))
  }
}

const line = (command: ShellCommand) => dispatcherArguments(command).join(' ')
const harmless = line({ name: 'service-state', service: 'pveproxy' })

/**
 * Commands that the node must refuse. They are harmless, because they would run if the restriction were broken. The
 * test stops at the first one that is not refused.
 */
const unlisted: readonly string[] = [
  'id',
  'sh',
  'sh -c id',
  '/usr/bin/id',
  'pvecm status;id',
  'pvecm status && id',
  'pvecm status\nid',
  'pvecm status $(id)',
  'pvecm status --help',
  ' pvecm status',
  'systemctl is-active ssh',
  'cat /etc/hostname',
  'cat /etc/network/../hostname',
  'journalctl --no-pager -n 50 -u ssh',
  'apt-get --version',
  'apt-sources read /etc/apt/../hostname',
  'snippet read local ../hostname',
  'qm unlock 1',
  'scp -f /etc/hostname',
]

/**
 * SSH features that the node must refuse. Each probe returns the refusal message, or null if the request was granted.
 */
const openings: Readonly<Record<string, (client: Client, target: SshTarget) => Promise<string | null>>> = {
  shell: (client) =>
    pending((done) =>
      client.shell(false, (error, stream) => {
        if (error) return done(error)
        stream.on('exit', (status: number | null) =>
          done(status === refusedExitStatus ? new Error(`exit status ${status}`) : null),
        )
        stream.resume().end('id\n')
      }),
    ),
  terminal: (client) => pending((done) => client.exec(harmless, { pty: true }, done)),
  'agent-forwarding': (client) => pending((done) => client.exec(harmless, done)),
  'x11-forwarding': (client) => pending((done) => client.exec(harmless, { x11: true }, done)),
  sftp: (client) => pending((done) => client.sftp(done)),
  // Forwards to the SSH server itself, which certainly exists: "connection refused" would come from the other end and
  // would not prove a refusal.
  'port-forwarding': (client, { port }) =>
    pending((done) =>
      client.forwardOut('127.0.0.1', 0, '127.0.0.1', port, (error) =>
        done(error && 'reason' in error && error.reason === prohibited ? error : null),
      ),
    ),
  'listening-port': (client) => pending((done) => client.forwardIn('127.0.0.1', 0, done)),
}

const openingMs = 10_000
/** SSH_OPEN_ADMINISTRATIVELY_PROHIBITED (RFC 4254, 5.1). */
const prohibited = 1

function pending(ask: (done: (error?: Error | null) => void) => void): Promise<string | null> {
  return new Promise((resolve) => {
    // A timeout does not count as a refusal.
    const timer = setTimeout(() => resolve(null), openingMs)
    ask((error) => {
      clearTimeout(timer)
      resolve(error ? sanitizeText(error.message, 200) : null)
    })
  })
}

type Verification = { probes: ChannelProbe[]; commandVersions: CommandVersions }

/**
 * Verifies on the node that the allowed commands run and that everything else is refused: other commands, a shell, a
 * terminal, file transfer, forwarding of ports, agents and X11, and environment variables.
 *
 * The dispatcher must be this release's, or the one with `earlierDigest` that has passed before.
 *
 * @throws SshFailure when the connection cannot be opened.
 */
export async function verifySshAccess(target: SshTarget, earlierDigest: string | null = null): Promise<Verification> {
  const digests = [dispatcherDigest, earlierDigest ?? dispatcherDigest]
  const probes: ChannelProbe[] = []
  let commandVersions: CommandVersions = {}
  const holds = (probe: ChannelProbe) => {
    probes.push(probe)
    return probe.ok
  }
  const session = await openSsh(target)
  try {
    if (!holds(await sameDispatcher(session, 'dispatcher', { digests, env: {} }))) return { probes, commandVersions }
    // The versions of an earlier dispatcher are known from its own test.
    if (probes[0]?.words.startsWith(dispatcherDigest)) {
      const { output } = await session.exec(line({ name: 'command-versions' }))
      commandVersions = parseCommandVersions(output)
      // Otherwise the node would count as up to date, with its commands unavailable.
      if (Object.keys(commandVersions).length === 0)
        holds({ what: 'command-versions', expects: 'works', ok: false, words: shown(output) })
    }
    for (const command of [harmless, line({ name: 'pvecm-status' })]) holds(await works(session, command))
    for (const command of unlisted) if (!holds(await refuses(session, command))) return { probes, commandVersions }
    const env = { PATH: '/nonexistent', LC_ALL: 'C.UTF-8', LD_PRELOAD: '/nonexistent', STEWARD: '1' }
    holds(await sameDispatcher(session, 'environment', { digests, env }))
  } finally {
    session.close()
  }
  for (const [what, open] of Object.entries(openings)) holds(await isShut(target, what, open))
  return { probes, commandVersions }
}

/** Checks that the file on the node has one of these checksums. */
async function sameDispatcher(
  session: SshSession,
  what: string,
  { digests, env }: { digests: readonly string[]; env: Record<string, string> },
): Promise<ChannelProbe> {
  const { status, output } = await session.exec(line({ name: 'dispatcher-digest' }), { env })
  return {
    what,
    expects: 'works',
    ok: status === 0 && digests.some((digest) => output.startsWith(digest)),
    words: shown(output),
  }
}

/** The exit statuses for refused, not found and timed out. */
const notRun = new Set([refusedExitStatus, 127, ...timeoutExitStatuses])

/** The command only has to run. It may fail, as it does on a standalone node, which has no votes. */
async function works(session: SshSession, command: string): Promise<ChannelProbe> {
  const { status, output } = await session.exec(command)
  const ok = status !== null && !notRun.has(status)
  return { what: command, expects: 'works', ok, words: shown(output) }
}

async function refuses(session: SshSession, command: string): Promise<ChannelProbe> {
  const { status, output } = await session.exec(command)
  return { what: command, expects: 'refused', ok: status === refusedExitStatus, words: shown(output) }
}

/** Uses its own connection, because a server may close it after a request that it refuses. */
async function isShut(
  target: SshTarget,
  what: string,
  open: (client: Client, target: SshTarget) => Promise<string | null>,
): Promise<ChannelProbe> {
  const session = await openSsh(target, what === 'agent-forwarding' ? new EmptyAgent() : null)
  try {
    const failure = await open(session.client, target)
    return { what, expects: 'refused', ok: failure !== null, words: failure ?? '' }
  } catch (error) {
    if (error instanceof SshFailure) throw error
    return {
      what,
      expects: 'refused',
      ok: false,
      words: error instanceof Error ? sanitizeText(error.message, 200) : '',
    }
  } finally {
    session.close()
  }
}

const shown = (output: string) => output.slice(0, 300)
