import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { commandInput, dispatcherArguments, type ShellCommand } from '@steward/runbooks'
import { dispatcherPath, dispatcherScript } from '../dispatcher.ts'

/**
 * A fake node for the dispatcher: a directory stands in for `/`, and stubs that record their calls stand in for PVE's
 * programs. The dispatcher is the real one, except for the two lines that set these paths.
 */
export type FakeNode = {
  folder: string
  /** The path of the dispatcher. */
  dispatcher: string
  root: string
  /** Starts the forced command as sshd does. */
  ask(line: string | undefined, options?: AskOptions): RequestOptions
  /** Like `ask` for each line in turn. One shell sends them, which is much cheaper than this large process. */
  askEach(lines: readonly string[], shell?: string): (RequestOptions & { calls: string; syslog: string })[]
  /** Sends a listed command with its input. */
  send(command: ShellCommand, options?: AskOptions): RequestOptions
  /** Each call of a stand-in program: its name and arguments. */
  calls(): string[]
  syslog(): string
  write(path: string, text: string): void
  read(path: string): string
  has(path: string): boolean
  /** Replaces the body of a stand-in program; its calls are still recorded. */
  program(name: string, body: string): void
  /** Replaces text in the dispatcher. */
  change(from: string, to: string): void
  forget(): void
  remove(): void
}

/** `words` are command-line arguments, as a systemd unit would pass them. */
type AskOptions = { input?: string; env?: Record<string, string>; shell?: string; words?: readonly string[] }
type RequestOptions = { status: number | null; out: string; err: string }

/** The PVE and system programs that get stubs, including those that must never run on a test machine. */
const programs = [
  'qm',
  'pct',
  'pvecm',
  'ha-manager',
  'pvesm',
  'systemctl',
  'systemd-run',
  'ifreload',
  'journalctl',
  'corosync-cfgtool',
  'ssh-keygen',
  'chronyc',
  'timedatectl',
  'apt-get',
  'dpkg',
  'zfs',
  'zpool',
  'lvs',
  'lvextend',
  'unshare',
]

/** A corosync.conf in PVE's format (pve-cluster: src/PVE/Corosync.pm). */
export const sampleCorosyncConf = `logging {
  debug: off
  to_syslog: yes
}

nodelist {
  node {
    name: attic
    nodeid: 1
    quorum_votes: 1
    ring0_addr: 192.0.2.1
  }
  node {
    name: barn
    nodeid: 2
    quorum_votes: 1
    ring0_addr: 192.0.2.2
  }
  node {
    name: cellar
    nodeid: 3
    quorum_votes: 1
    ring0_addr: 192.0.2.3
  }
}

quorum {
  provider: corosync_votequorum
}

totem {
  cluster_name: house
  config_version: 3
  interface {
    linknumber: 0
  }
  ip_version: ipv4-6
  link_mode: passive
  secauth: on
  version: 2
}
`
/** /etc/pve/.members in pmxcfs's format (pve-cluster: src/pmxcfs/status.c); `online` by node. */
export const renderMembersFile = (online: Readonly<Record<string, boolean>>, quorate = true): string => {
  const rows = Object.entries(online).map(
    ([name, on], at) => `  "${name}": { "id": ${at + 1}, "online": ${Number(on)}, "ip": "192.0.2.${at + 1}"}`,
  )
  const cluster = `{ "name": "house", "version": 3, "nodes": ${rows.length}, "quorate": ${Number(quorate)} }`
  return `{\n"nodename": "attic",\n"version": 5,\n"cluster": ${cluster},\n"nodelist": {\n${rows.join(',\n')}\n  }\n}\n`
}
export const sampleInterfacesFile = `auto lo\niface lo inet loopback\n`

export function fakeNode(): FakeNode {
  const folder = mkdtempSync(join(tmpdir(), 'steward-node-'))
  const bin = join(folder, 'bin')
  const root = join(folder, 'root')
  const callsFile = join(folder, 'calls')
  const logFile = join(folder, 'syslog')
  const dispatcher = join(folder, 'steward-dispatch')
  // The SSH server may run as another user, and must be able to read the directory.
  chmodSync(folder, 0o755)
  for (const made of [bin, root]) mkdirSync(made)
  const script = (file: string, text: string) => {
    writeFileSync(file, text)
    chmodSync(file, 0o755)
  }
  const node: FakeNode = {
    folder,
    dispatcher,
    root,
    ask(line, { input = '', env = {}, shell = '/bin/sh', words = [] } = {}) {
      const result = spawnSync(shell, [dispatcher, ...words], {
        input,
        env: { ...env, ...(line !== undefined && { SSH_ORIGINAL_COMMAND: line }) },
        maxBuffer: 2 ** 24,
      })
      return { status: result.status, out: result.stdout.toString(), err: result.stderr.toString() }
    },
    askEach(lines, shell = '/bin/sh') {
      const files = [join(folder, 'out'), join(folder, 'err'), callsFile, logFile]
      const [out, err] = files
      const send = `SSH_ORIGINAL_COMMAND=$line ${shell} ${dispatcher} </dev/null >>${out} 2>>${err}; echo $?`
      const separate = files.map((file) => `printf '\\0' >>${file}`).join('; ')
      for (const file of files) writeFileSync(file, '')
      const loop = `for line; do ${send}; ${separate}; done`
      const { stdout } = spawnSync('/bin/sh', ['-c', loop, 'sh', ...lines], { env: {}, encoding: 'utf8' })
      const parts = files.map((file) => readFileSync(file, 'utf8').split('\0'))
      const statuses = stdout.split('\n')
      return lines.map((_, at) => {
        const [output = '', errors = '', calls = '', syslog = ''] = parts.map((texts) => texts[at])
        return { status: Number.parseInt(statuses[at] ?? '', 10), out: output, err: errors, calls, syslog }
      })
    },
    send: (command, options) =>
      node.ask(dispatcherArguments(command).join(' '), { input: commandInput(command) ?? '', ...options }),
    calls: () => (existsSync(callsFile) ? readFileSync(callsFile, 'utf8').split('\n').slice(0, -1) : []),
    syslog: () => (existsSync(logFile) ? readFileSync(logFile, 'utf8') : ''),
    write(path, text) {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), text)
    },
    read: (path) => readFileSync(join(root, path), 'utf8'),
    has: (path) => existsSync(join(root, path)),
    program: (name, body) =>
      script(join(bin, name), `#!/bin/sh\nprintf '%s\\n' "${name} $*" >>${callsFile}\n${body}\n`),
    change(from, to) {
      const text = readFileSync(dispatcher, 'utf8')
      if (!text.includes(from)) throw new Error(`the dispatcher has no "${from}"`)
      script(dispatcher, text.replace(from, to))
    },
    forget: () => rmSync(callsFile, { force: true }),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  }
  script(dispatcher, dispatcherScript)
  node.change('PATH=/usr/sbin:/usr/bin:/sbin:/bin\n', `PATH=${bin}:/usr/bin:/bin\n`)
  node.change('\nroot=\n', `\nroot=${root}\n`)
  for (const name of programs) node.program(name, `echo "${name} says hello"`)
  script(join(bin, 'logger'), `#!/bin/sh\nprintf '%s\\n' "$*" >>${logFile}\n`)
  node.write(dispatcherPath, dispatcherScript)
  node.write('/etc/pve/corosync.conf', sampleCorosyncConf)
  node.write('/etc/corosync/corosync.conf', sampleCorosyncConf)
  node.write('/etc/pve/.members', renderMembersFile({ attic: true, barn: false, cellar: true }))
  node.write('/etc/ssh/steward_guest_updates', '')
  node.write('/etc/ssh/steward_guest_inspection', '')
  node.write('/etc/ssh/steward_guest_tests', '')
  node.write('/etc/ssh/steward_guest_applications', '')
  node.write('/etc/pve/lxc/108.conf', 'mp0: /srv/media,mp=/mnt/media\n')
  node.write('/etc/network/interfaces', sampleInterfacesFile)
  node.write('/etc/apt/sources.list.d/pve.sources', 'URIs: http://download.proxmox.com/debian/pve\n')
  node.write('/etc/apt/auth.conf.d/secret.conf', 'password never-shown\n')
  for (const folder of ['/var/backups', '/var/log', '/boot', '/proc']) node.write(`${folder}/.keep`, '')
  return node
}

const digest = '0'.repeat(64)

/** At least one sample of each command. */
export const sampleCommands: { [N in ShellCommand['name']]: readonly Extract<ShellCommand, { name: N }>[] } = {
  'guest-unlock': [
    { name: 'guest-unlock', kind: 'qemu', vmid: 100 },
    { name: 'guest-unlock', kind: 'lxc', vmid: 999_999_999 },
  ],
  'container-unmount': [{ name: 'container-unmount', vmid: 108 }],
  'lock-holders': [
    { name: 'lock-holders', kind: 'qemu', vmid: 101 },
    { name: 'lock-holders', kind: 'lxc', vmid: 108 },
  ],
  'path-types': [{ name: 'path-types', content: '/dev/ttyUSB0\n/srv/my photos\n' }],
  'service-state': [{ name: 'service-state', service: 'pveproxy' }],
  'guest-config-move': [
    { name: 'guest-config-move', kind: 'qemu', vmid: 100, from: 'barn', to: 'attic' },
    { name: 'guest-config-move', kind: 'lxc', vmid: 108, from: 'gone', to: 'cellar' },
  ],
  'service-log': [{ name: 'service-log', service: 'corosync' }],
  'service-restart': [{ name: 'service-restart', service: 'pvestatd' }],
  'pvecm-status': [{ name: 'pvecm-status' }],
  'pvecm-nodes': [{ name: 'pvecm-nodes' }],
  'corosync-links': [{ name: 'corosync-links' }],
  'pvecm-expected': [{ name: 'pvecm-expected', votes: 1 }],
  'pvecm-delnode': [{ name: 'pvecm-delnode', node: 'pve-2' }],
  'pvecm-updatecerts': [{ name: 'pvecm-updatecerts' }, { name: 'pvecm-updatecerts', unmergeKnownHosts: true }],
  'qdevice-setup': [{ name: 'qdevice-setup', address: '192.0.2.9' }],
  'qdevice-remove': [{ name: 'qdevice-remove' }],
  'ghost-list': [{ name: 'ghost-list', node: 'gone' }],
  'ghost-remove': [{ name: 'ghost-remove', node: 'gone', digest }],
  'ha-maintenance': [
    { name: 'ha-maintenance', node: 'attic', on: true },
    { name: 'ha-maintenance', node: 'attic', on: false },
  ],
  'ghost-keys': [{ name: 'ghost-keys', node: 'gone' }],
  'ghost-keys-remove': [{ name: 'ghost-keys-remove', node: 'gone' }],
  'corosync-read': [{ name: 'corosync-read' }, { name: 'corosync-read', local: true }],
  'corosync-replace': [{ name: 'corosync-replace', digest, content: sampleCorosyncConf }],
  'corosync-replace-local': [
    { name: 'corosync-replace-local', digest, content: sampleCorosyncConf },
    { name: 'corosync-replace-local', digest: 'none', content: sampleCorosyncConf },
  ],
  'interfaces-read': [{ name: 'interfaces-read' }],
  'interfaces-append': [{ name: 'interfaces-append', digest, content: 'auto vmbr1\n' }],
  'interfaces-hold': [
    { name: 'interfaces-hold', digest, seconds: 30 },
    { name: 'interfaces-hold', digest, seconds: 600 },
  ],
  'interfaces-keep': [{ name: 'interfaces-keep', digest }],
  'interfaces-return': [{ name: 'interfaces-return', digest }],
  'interfaces-held': [{ name: 'interfaces-held' }],
  'host-key': [{ name: 'host-key', type: 'ed25519' }],
  'known-host-key': [{ name: 'known-host-key', node: 'attic' }],
  'time-sources': [{ name: 'time-sources' }],
  'time-state': [{ name: 'time-state' }],
  'apt-sources': [{ name: 'apt-sources' }],
  'apt-sources-read': [
    { name: 'apt-sources-read', file: '/etc/apt/sources.list' },
    { name: 'apt-sources-read', file: '/etc/apt/sources.list.d/pve.sources' },
  ],
  'apt-sources-replace': [
    {
      name: 'apt-sources-replace',
      file: '/etc/apt/sources.list.d/new.sources',
      digest: 'none',
      content: 'Types: deb\n',
    },
    { name: 'apt-sources-replace', file: '/etc/apt/sources.list', digest, content: '# empty\n' },
  ],
  'packages-preview': [{ name: 'packages-preview' }],
  'packages-upgrade': [{ name: 'packages-upgrade', digest }],
  'packages-state': [{ name: 'packages-state' }],
  'guest-inspection-enabled': [{ name: 'guest-inspection-enabled' }],
  'guest-inspection-run': [
    { name: 'guest-inspection-run', vmid: 108 },
    { name: 'guest-inspection-run', vmid: 108, target: 'localhost:443' },
  ],
  'guest-inspection-attachments': [{ name: 'guest-inspection-attachments', vmid: 108 }],
  'guest-tests-enabled': [{ name: 'guest-tests-enabled' }],
  'guest-tests-run': [{ name: 'guest-tests-run', vmid: 108, uid: 1000, key: 'mp0' }],
  'guest-applications-enabled': [{ name: 'guest-applications-enabled' }],
  'guest-applications-list': [{ name: 'guest-applications-list', vmid: 108 }],
  'guest-applications-count': [{ name: 'guest-applications-count', vmid: 108 }],
  'guest-applications-health': [{ name: 'guest-applications-health', vmid: 108, project: '2fa_web-1' }],
  'guest-applications-start': [
    { name: 'guest-applications-start', vmid: 108, id: '0123456789abcdef', project: 'wiki', action: 'pull' },
  ],
  'guest-applications-state': [{ name: 'guest-applications-state', vmid: 108, id: '0123456789abcdef', action: 'up' }],
  'guest-applications-restart': [{ name: 'guest-applications-restart', vmid: 108, project: 'wiki', service: '_Db.1' }],
  'node-attachments': [{ name: 'node-attachments', content: '/etc\nlist:/etc\n108:/mnt/media\n' }],
  'guest-updates-enabled': [{ name: 'guest-updates-enabled' }],
  'guest-updates-count': [{ name: 'guest-updates-count', vmid: 108 }],
  'guest-updates-health': [{ name: 'guest-updates-health', vmid: 108 }],
  'guest-updates-start': [{ name: 'guest-updates-start', vmid: 108, id: '0123456789abcdef', digest }],
  'guest-updates-state': [{ name: 'guest-updates-state', vmid: 108, id: '0123456789abcdef' }],
  'snippet-read': [{ name: 'snippet-read', storage: 'local', file: 'steward-agent.yaml' }],
  'snippet-write': [
    {
      name: 'snippet-write',
      storage: 'nas-1.x',
      file: 'steward-a_b.c.yaml',
      digest: 'none',
      content: '#cloud-config\n',
    },
  ],
  'snippet-remove': [{ name: 'snippet-remove', storage: 'local', file: 'steward-agent.yaml', digest }],
  'zfs-snapshots': [
    { name: 'zfs-snapshots', dataset: 'rpool/data/vm-101-disk-0' },
    { name: 'zfs-snapshots', dataset: 'tank/subvol-102-disk-1' },
  ],
  'space-report': [
    { name: 'space-report', of: 'thin' },
    { name: 'space-report', of: 'zfs' },
    { name: 'space-report', of: 'root' },
  ],
  'zfs-datasets': [
    { name: 'zfs-datasets', of: 'tank', withSnapshots: false },
    { name: 'zfs-datasets', of: 'rpool/data/vm-101-disk-0', withSnapshots: true },
  ],
  'zfs-damage': [{ name: 'zfs-damage', pool: 'tank' }],
  'zfs-scrub': [{ name: 'zfs-scrub', pool: 'tank' }],
  'container-trim': [{ name: 'container-trim', vmid: 108 }],
  'thin-pool-grow': [
    { name: 'thin-pool-grow', pool: 'pve/data', part: 'data', mib: 4096 },
    { name: 'thin-pool-grow', pool: 'vg-1/thin_pool.a', part: 'metadata', mib: 8 },
  ],
  'packages-clean': [{ name: 'packages-clean' }],
  'node-files': [{ name: 'node-files' }],
  temperatures: [{ name: 'temperatures' }],
  'dispatcher-digest': [{ name: 'dispatcher-digest' }],
  'command-versions': [{ name: 'command-versions' }],
}
