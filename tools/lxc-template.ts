import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { createInterface } from 'node:readline/promises'
import { parseArgs } from 'node:util'
import { installDebianPackage } from '@steward/testing/apt-get'
import { writeChecksums } from './packaging/checksums.ts'

/**
 * Builds a container template for Proxmox VE in dist/: Debian 13 with Steward's package, so that creating a container
 * needs no internet. Given a node, such as `root@pve1`, it also creates the container there over SSH. With `--update`,
 * it updates the existing container, which only needs the package.
 */
const root = join(import.meta.dirname, '..')
const scripts = ['install.sh', 'update.sh'].map((name) => join(root, 'deploy/lxc', name))
/** The variables passed on to install.sh. `NAME` is omitted, because WSL sets it to the computer's name. */
const choices = ['CTID', 'STORAGE', 'BRIDGE', 'ADDRESS', 'MEMORY', 'DISK', 'KEEP']
const quoted = (word: string) => `'${word.replaceAll("'", String.raw`'\''`)}'`
const chosen = choices.flatMap((name) => (process.env[name] ? [`${name}=${quoted(process.env[name])} `] : [])).join('')
const isRoot = process.getuid?.() === 0
const isMissing = (program: string) => spawnSync(program, ['--version']).error !== undefined

const { values, positionals } = parseArgs({
  options: { update: { type: 'boolean' }, 'official-node': { type: 'boolean' } },
  allowPositionals: true,
})
const [node] = positionals
if (node?.startsWith('-') || positionals.length > 1 || (values.update && node === undefined))
  fail('Name one node, or none to make the template only: npx -y pnpm@12 package:lxc root@pve1 [--update]')
if (!values.update) await requirePrograms(['mmdebstrap', 'zstd'])

const sockets = mkdtempSync(join(tmpdir(), 'steward-ssh-'))
/** All commands share one connection, so the password is asked once, before the build. */
const ssh = ['ssh', '-o', 'ControlMaster=auto', '-o', `ControlPath=${sockets}/node`, '-o', 'ControlPersist=30m']
process.once('SIGINT', () => process.exit(130))
process.once('exit', () => {
  if (node !== undefined) spawnSync('ssh', [...ssh.slice(1), '-O', 'exit', '--', node], { stdio: 'ignore' })
  rmSync(sockets, { recursive: true, force: true })
})

if (node !== undefined) checkNode(node)
console.error('Building the package …')
const built = execFileSync(
  process.execPath,
  [join(root, 'tools/package.ts'), ...(values['official-node'] ? ['--official-node'] : [])],
  { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] },
)
const deb = built.trim().split('\n').at(-1) ?? ''
const file = values.update ? deb : makeTemplate()
console.log(file)
if (node !== undefined) {
  console.error(`Copying it to ${node} …`)
  // update.sh decides what to keep in its own directory, so that no earlier package is overwritten.
  const script = values.update ? 'update.sh' : 'install.sh'
  runOnNode(node, [file, ...scripts], `${chosen}sh "$folder/${script}" "$folder/${basename(file)}"`)
}

function fail(message: string): never {
  console.error(message)
  process.exit(1)
}

async function requirePrograms(programs: readonly string[]) {
  const missing = programs.filter(isMissing)
  if (missing.length > 0 && isRoot && (await mayInstall(missing)))
    for (const program of missing) installDebianPackage(program)
  if (programs.some(isMissing))
    fail(`This needs ${programs.join(' and ')}, on Debian: sudo apt install ${programs.join(' ')}
On other systems, install from the node's own shell: docs/install.md`)
}

/**
 * Asks before installing programs. Scripts cannot answer a prompt, so for them the programs are installed, as they
 * always have been.
 */
async function mayInstall(programs: readonly string[]): Promise<boolean> {
  if (!process.stdin.isTTY) return true
  using terminal = createInterface({ input: process.stdin, output: process.stderr })
  return /^y/i.test(await terminal.question(`Install ${programs.join(' and ')} on this computer? [y/N] `))
}

function checkNode(address: string) {
  const architecture = process.arch === 'x64' ? 'amd64' : process.arch
  const wrong = `This computer builds for ${architecture}, which the node does not run. Install from the node's own shell.`
  const same = `{ [ "$(dpkg --print-architecture)" = ${architecture} ] || { echo ${quoted(wrong)} >&2; false; }; }`
  runOnNode(address, scripts, values.update ? same : `${same} && ${chosen}sh "$folder/install.sh" --check`)
}

function makeTemplate(): string {
  const name = basename(deb, '.deb').replace(/^steward_/, 'steward-lxc_')
  const template = join(root, 'dist', `${name}.tar.zst`)
  if (existsSync(template)) return template
  console.error('Building the template; this takes a few minutes …')
  const unfinished = join(root, 'dist/unfinished.tar.zst')
  // PVE writes the network's settings for ifupdown, and ifupdown needs a client for DHCP.
  const programs = ['systemd-sysv', 'dbus', 'ifupdown', 'dhcpcd-base', 'iproute2', 'ca-certificates', 'openssh-client']
  const hooks = [
    // install.sh moves the package to the node, so that the first update can be rolled back.
    `upload "${deb}" /root/steward.deb`,
    'chroot "$1" sh -c "dpkg --install /root/steward.deb > /dev/null"',
    // PVE leaves the network to ifupdown; without this, each start waits two minutes for the other service.
    'chroot "$1" systemctl --quiet mask systemd-networkd-wait-online.service',
    // Each container gets its own host name, resolver settings and machine ID.
    'rm -f "$1/etc/hostname" "$1/etc/resolv.conf" && : > "$1/etc/machine-id"',
  ]
  const options = ['--variant=minbase', `--include=${programs.join(',')}`]
  const command = ['mmdebstrap', ...options, ...hooks.map((hook) => `--customize-hook=${hook}`), 'trixie', unfinished]
  const [program = '', ...args] = isRoot ? command : ['sudo', ...command]
  process.umask(0o022)
  const { status } = spawnSync(program, args, { stdio: ['inherit', 'ignore', 'inherit'] })
  // mmdebstrap has already printed the error.
  if (status !== 0) process.exit(1)
  renameSync(unfinished, template)
  writeChecksums(dirname(template))
  return template
}

/** Copies files into a temporary directory on the node (`$folder`), and runs a command there. Exits if that fails. */
function runOnNode(address: string, files: readonly string[], command: string) {
  const there = `folder=$(mktemp -d -p /var/tmp) && trap 'rm -rf "$folder"' EXIT && tar -xf - -C "$folder" && ${command}`
  const packed = files.flatMap((path) => ['-C', dirname(path), basename(path)])
  const send = [
    ['tar', '-cf', '-', ...packed],
    [...ssh, '--', address, there],
  ].map((words) => words.map(quoted).join(' '))
  const { status } = spawnSync('sh', ['-c', send.join(' | ')], { stdio: 'inherit' })
  if (status !== 0) process.exit(status ?? 1)
}
