import { spawn, spawnSync, type ChildProcess } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { findProgram } from '@steward/testing/find-program'
import { freePort } from '../../testing/listen.ts'
import { pollInRealTime } from '../../testing/steward.ts'
import { sshSetupCommands } from '../install.ts'
import { makeKeyPair } from '../keys.ts'
import { fingerprintOf, type SshTarget } from '../ssh.ts'
import type { FakeNode } from './node.ts'

/** Whether sshd is installed. Throws if it is missing although STEWARD_REQUIRE names it. */
export const isSshdInstalled = (): boolean => {
  if (findProgram('sshd') !== null) return true
  if ((process.env['STEWARD_REQUIRE'] ?? '').split(',').includes('sshd'))
    throw new Error('sshd is missing, but STEWARD_REQUIRE requires it: node tools/find-sshd.ts')
  process.stdout.write('skipped: sshd is missing (node tools/find-sshd.ts installs it)\n')
  return false
}

/** A real OpenSSH server on loopback, set up with the commands that Steward shows. */
export type RealSshd = {
  target: SshTarget
  /** A key that root already had, without restrictions. */
  ownKey: string
  /** Replaces the line in Steward's key file. */
  authorize(line: string): void
  publicKey: string
  /** The files that the shown commands install, before their paths are changed to the test's directory. */
  installed: { dispatcher: string; keys: string; dropIn: string }
  log(): string
  /** Restarts the server on the same port with a new host key. */
  changeHostKey(): Promise<void>
  stop(): Promise<void>
}

type Place = { folder: string; port: number; user: string; config: string; ownKeys: string }

export async function startSshd(node: FakeNode): Promise<RealSshd> {
  const folder = join(node.folder, 'sshd')
  for (const made of ['', 'etc/ssh/sshd_config.d', 'usr/local/sbin']) mkdirSync(join(folder, made), { recursive: true })
  const user = userInfo().username
  const place = {
    folder,
    user,
    port: await freePort(),
    config: join(folder, 'sshd_config'),
    ownKeys: join(folder, 'own_keys'),
  }
  const steward = makeKeyPair('steward')
  const own = makeKeyPair('own')
  writeFileSync(place.ownKeys, `${own.publicKey}\n`)
  writeFileSync(place.config, configOf(place))
  let hostKey = newHostKey(folder)
  const installed = install(place, node, steward.publicKey)
  let log = ''
  const start = async () => {
    const child = spawn(findProgram('sshd') ?? '', ['-D', '-e', '-f', place.config], {
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    child.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()))
    await pollInRealTime(
      () => log.includes(`Server listening on 127.0.0.1 port ${place.port}`) || child.exitCode,
      'sshd',
    )
    if (child.exitCode !== null) throw new Error(`sshd did not start: ${log}`)
    return child
  }
  let child = await start()
  const sshd: RealSshd = {
    target: { host: '127.0.0.1', port: place.port, user, privateKey: steward.privateKey, hostKey },
    ownKey: own.privateKey,
    publicKey: steward.publicKey,
    installed,
    authorize: (line) => writeFileSync(join(folder, 'etc/ssh/steward_authorized_keys'), `${line}\n`),
    log: () => log,
    async changeHostKey() {
      await end(child)
      log = ''
      hostKey = newHostKey(folder)
      child = await start()
    },
    stop: () => end(child),
  }
  return sshd
}

const end = (child: ChildProcess) =>
  new Promise<void>((done) => {
    if (child.exitCode !== null) return done()
    child.once('exit', () => done())
    child.kill('SIGTERM')
  })

function configOf({ folder, port, ownKeys }: Place): string {
  // sshd does not start as root without this directory, which Debian's service normally creates.
  if (process.getuid?.() === 0) mkdirSync('/run/sshd', { recursive: true, mode: 0o755 })
  return [
    `Include ${folder}/etc/ssh/sshd_config.d/*.conf`,
    `Port ${port}`,
    'ListenAddress 127.0.0.1',
    `HostKey ${folder}/host_key`,
    `AuthorizedKeysFile ${ownKeys}`,
    'PidFile none',
    // The test's directory is under /tmp, which is world-writable.
    'StrictModes no',
    'UsePAM no',
    'PasswordAuthentication no',
    'KbdInteractiveAuthentication no',
    'PermitRootLogin yes',
    'X11Forwarding yes',
    'AllowAgentForwarding yes',
    'AllowTcpForwarding yes',
    // More permissive than Debian's configuration: the dispatcher itself must keep these variables out.
    // Keeps bash from reading the start-up file of the user who runs the tests.
    'SetEnv SHLVL=2',
    'AcceptEnv LANG LC_* PATH ENV BASH_ENV TERM SECRET',
    'Subsystem sftp internal-sftp',
    'LogLevel VERBOSE',
    '',
  ].join('\n')
}

function newHostKey(folder: string): string {
  const pair = makeKeyPair('host')
  writeFileSync(join(folder, 'host_key'), pair.privateKey)
  chmodSync(join(folder, 'host_key'), 0o600)
  return fingerprintOf(Buffer.from(pair.publicKey.split(' ')[1] ?? '', 'base64'))
}

/**
 * Runs the shown commands with their files redirected to the test's directory, then rewrites the paths inside those
 * files too.
 */
function install({ folder, config, user }: Place, node: FakeNode, publicKey: string) {
  const shown = sshSetupCommands(publicKey).install
  const script = shown
    .replace(/^(install -m \d+ \/dev\/\w+ )/gm, `$1${folder}`)
    .replace('sshd -t && systemctl reload ssh', `${findProgram('sshd')} -t -f ${config}`)
    .replaceAll('sshd -T -C user=root', `${findProgram('sshd')} -T -f ${config} -C user=root`)
  // Twice, as after an update of the dispatcher.
  const { status, stderr } = spawnSync('sh', ['-e'], { input: script.repeat(2) })
  if (status !== 0) throw new Error(`the shown commands failed: ${stderr.toString()}`)
  const files = {
    dispatcher: join(folder, 'usr/local/sbin/steward-dispatch'),
    keys: join(folder, 'etc/ssh/steward_authorized_keys'),
    dropIn: join(folder, 'etc/ssh/sshd_config.d/steward.conf'),
  }
  const read = (file: string) => readFileSync(file, 'utf8')
  const installed = { dispatcher: read(files.dispatcher), keys: read(files.keys), dropIn: read(files.dropIn) }
  writeFileSync(files.keys, installed.keys.replace('/usr/local/sbin/steward-dispatch', node.dispatcher))
  writeFileSync(
    files.dropIn,
    installed.dropIn
      .replace('Match User root', `Match User ${user}`)
      .replace('/etc/ssh/steward_authorized_keys', files.keys),
  )
  return installed
}
