import { execFileSync, spawnSync } from 'node:child_process'
import { basename, dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { aptGet } from './apt-get.ts'

/**
 * Builds a container template for Proxmox VE in dist/: Debian 13 with Steward's package, which needs no internet when a
 * container is made of it. With a node, such as `root@pve1`, it also makes the container there, over SSH; with `--update`,
 * it updates the one that is there, for which the package is enough.
 */
const root = join(import.meta.dirname, '..')
/** The variables of install.sh. Without `NAME`: Windows' Linux sets it to the computer's own name. */
const choices = ['CTID', 'STORAGE', 'BRIDGE', 'ADDRESS', 'MEMORY', 'DISK']
const quoted = (word: string) => `'${word.replaceAll("'", String.raw`'\''`)}'`
const isRoot = process.getuid?.() === 0

const { values, positionals } = parseArgs({ options: { update: { type: 'boolean' } }, allowPositionals: true })
const [node] = positionals
if (node?.startsWith('-') || positionals.length > 1 || (values.update && node === undefined)) {
  console.error('Name one node, or none to make the template only: npx -y pnpm@12 package:lxc root@pve1 [--update]')
  process.exit(1)
}
const isMissing = (program: string) => spawnSync(program, ['--version']).error !== undefined
const needed = values.update ? [] : ['mmdebstrap', 'zstd']
for (const program of needed.filter(isMissing)) aptGet(program)
if (needed.some(isMissing)) {
  console.error(`This needs ${needed.join(' and ')}, on Debian: sudo apt install ${needed.join(' ')}`)
  process.exit(1)
}

const built = execFileSync(process.execPath, [join(root, 'tools/package.ts')], { encoding: 'utf8' })
const deb = built.trim().split('\n').at(-1) ?? ''
const file = values.update ? deb : makeTemplate()
console.log(file)
if (node !== undefined) runOnNode(node, values.update ? 'update.sh' : 'install.sh')

function makeTemplate(): string {
  const name = basename(deb, '.deb').replace(/^steward_/, 'steward-lxc_')
  const template = join(root, 'dist', `${name}.tar.zst`)
  // PVE writes the network's settings for ifupdown, and ifupdown needs a client for DHCP.
  const programs = ['systemd-sysv', 'dbus', 'ifupdown', 'dhcpcd-base', 'iproute2', 'ca-certificates', 'openssh-client']
  const hooks = [
    `copy-in "${deb}" /root`,
    'chroot "$1" sh -c "dpkg --install /root/*.deb > /dev/null && rm /root/*.deb"',
    // PVE leaves the network to ifupdown; without this, each start waits two minutes for the other service.
    'chroot "$1" systemctl --quiet mask systemd-networkd-wait-online.service',
    // Each container gets its own.
    'rm -f "$1/etc/hostname" "$1/etc/resolv.conf" && : > "$1/etc/machine-id"',
  ]
  const options = ['--variant=minbase', `--include=${programs.join(',')}`]
  const command = ['mmdebstrap', ...options, ...hooks.map((hook) => `--customize-hook=${hook}`), 'trixie', template]
  const [program = '', ...args] = isRoot ? command : ['sudo', ...command]
  const { status } = spawnSync(program, args, { stdio: ['inherit', 'ignore', 'inherit'] })
  // mmdebstrap has said why.
  if (status !== 0) process.exit(1)
  return template
}

/** Sends the file with the scripts into a folder of the node, and runs one there: one connection, one password. */
function runOnNode(address: string, script: string) {
  const files = [file, ...['install.sh', 'update.sh'].map((name) => join(root, 'deploy/lxc', name))]
  const chosen = choices
    .flatMap((name) => (process.env[name] ? [`${name}=${quoted(process.env[name])} `] : []))
    .join('')
  const there = `mkdir -p steward && tar -xf - -C steward && ${chosen}sh steward/${script} 'steward/${basename(file)}'`
  const send = 'node=$1 there=$2 && shift 2 && tar -cf - "$@" | ssh -- "$node" "$there"'
  const packed = files.flatMap((path) => ['-C', dirname(path), basename(path)])
  const { status } = spawnSync('sh', ['-c', send, 'sh', address, there, ...packed], { stdio: 'inherit' })
  process.exitCode = status ?? 1
}
