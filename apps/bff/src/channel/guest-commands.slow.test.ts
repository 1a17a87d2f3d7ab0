import { spawn, type ChildProcess } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs'
import type { ShellCommand } from '@steward/runbooks'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { pollInRealTime } from '../testing/steward.ts'
import { parseLockHolders } from './lock-holders.ts'
import { fakeNode, renderMembersFile, type FakeNode } from './testing/node.ts'

let node: FakeNode
const started: ChildProcess[] = []
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => {
  for (const child of started.splice(0)) if (child.pid) process.kill(-child.pid, 'SIGKILL')
  node.remove()
})
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')

describe('the process that holds a guest’s lock file', () => {
  // The command sees all processes of this machine, among them those of a real PVE or of another test run.
  const vmid = 900_000_000 + process.pid
  const file = `/var/lock/qemu-server/lock-${vmid}.conf`
  const start = (script: string) => {
    const child = spawn('sh', ['-c', script], { detached: true, stdio: 'ignore' })
    started.push(child)
    return child
  }
  const holders = () => parseLockHolders(node.send({ name: 'lock-holders', kind: 'qemu', vmid }).out)
  beforeEach(() => {
    node.write(file, '')
    rmSync(`${node.root}/proc`, { recursive: true })
    // Uses the real /proc, because only the kernel knows which process holds a lock.
    symlinkSync('/proc', `${node.root}/proc`)
  })

  test('is named, but not a process that waits for the lock', async () => {
    expect(holders()).toEqual([])
    const holder = start(`exec flock -o ${node.root}${file} sleep 60`)
    await pollInRealTime(() => holders().length > 0, 'the lock to be taken')
    const waiter = start(`exec flock ${node.root}${file} true`)
    const isWaiting = () => new RegExp(`-> FLOCK .* ${waiter.pid} `).test(readFileSync('/proc/locks', 'utf8'))
    await pollInRealTime(isWaiting, 'the second process to wait')
    expect(waiter.exitCode).toBeNull()
    expect(holders()).toEqual([{ pid: holder.pid, command: 'flock' }])
  })

  test('is named even if it inherited the lock from a process that has ended', async () => {
    const { pid } = start(`exec 9>${node.root}${file}; flock 9; sleep 60 & exec 9>&-; exec sleep 61`)
    await pollInRealTime(() => readFileSync(`/proc/${pid}/comm`, 'utf8') === 'sleep\n', 'the shell to close the file')
    await pollInRealTime(() => holders().some(({ command }) => command === 'sleep'), 'its child to start')
    expect(holders()).toEqual([{ pid: expect.any(Number), command: 'sleep' }])
  })
})

test('the type of each path is shown, and nothing in a path is run', () => {
  node.write('/srv/my photos/.keep', '')
  node.write('/dev/.keep', '')
  symlinkSync('/dev/null', `${node.root}/dev/ttyUSB0`)
  symlinkSync('/nowhere', `${node.root}/dev/unplugged`)
  const paths = ['/srv/my photos', '/dev/ttyUSB0', '/dev/.keep', '/dev/unplugged', '/srv/*', '/srv/$(echo my) photos']
  const { status, out } = node.send({ name: 'path-types', content: `${paths.join('\n')}\n` })
  expect([status, out]).toEqual([0, 'directory\ndevice\nother\nmissing\nmissing\nmissing\n'])
})

describe('a guest’s configuration', () => {
  const from = '/etc/pve/nodes/barn/qemu-server/100.conf'
  const to = '/etc/pve/nodes/attic/qemu-server/100.conf'
  const move = (more: Partial<Extract<ShellCommand, { name: 'guest-config-move' }>> = {}) =>
    node.send({ name: 'guest-config-move', kind: 'qemu', vmid: 100, from: 'barn', to: 'attic', ...more })
  const members = '/etc/pve/.members'
  beforeEach(() => {
    node.write(from, 'cores: 2\n')
    node.write('/etc/pve/nodes/attic/qemu-server/101.conf', '')
    node.program('pvecm', 'printf "%s\\n" "    Nodeid      Votes Name" "         1          1 attic (local)"')
  })

  test('moves to another node when its own node is off', () => {
    expect(move()).toEqual({ status: 0, out: 'moved to attic\n', err: '' })
    expect([node.has(from), node.read(to)]).toEqual([false, 'cores: 2\n'])
  })

  test('moves from the folder of a node that is no longer a member', () => {
    node.write(members, renderMembersFile({ attic: true, cellar: true }))
    expect(move().status).toBe(0)
  })

  test.each([
    ['its node is online', { attic: true, barn: true }, 'barn is online'],
    ['the target is not a member', { barn: false, cellar: true }, 'attic is no member'],
  ])('stays when %s', (_, online, args) => {
    node.write(members, renderMembersFile(online))
    expect(move()).toMatchObject({ status: 1, err: `steward-dispatch: ${args}\n` })
    expect(node.has(from)).toBe(true)
  })

  test("stays if only the cluster file system of its node has stopped, or the node's state is not known", () => {
    node.program('pvecm', 'printf "%s\\n" "         1          1 attic (local)" "         2          1 barn"')
    expect(move().err).toContain('barn is still heard by corosync')
    node.program('pvecm', 'exit 1')
    expect(move().err).toContain('cannot tell')
    node.write(members, renderMembersFile({ attic: true, barn: false }, false))
    expect(move().err).toContain('no quorum')
    rmSync(`${node.root}${members}`)
    expect(move().err).toContain('no quorum')
    expect(node.has(from)).toBe(true)
  })

  test('never replaces another guest’s configuration, of either kind', () => {
    node.write('/etc/pve/nodes/attic/lxc/100.conf', 'memory: 512\n')
    expect(move().err).toContain('attic has a guest 100')
    expect(move({ vmid: 102 }).err).toContain('barn has no such guest')
    expect(node.has(from)).toBe(true)
  })
})

describe('a cloud-init snippet', () => {
  const folder = '/mnt/pve/nas/snippets'
  const file = `${folder}/steward-agent.yaml`
  const text = '#cloud-config\npackages: [qemu-guest-agent]\n# für 阿里\n'
  const place = { storage: 'nas', file: 'steward-agent.yaml' }
  const write = (content: string, digest = 'none') => node.send({ name: 'snippet-write', ...place, digest, content })
  const storage = (state: string) =>
    node.program('pvesm', `case $1 in status) echo "nas nfs ${state} 1 1 1" ;; *) echo ${file} ;; esac`)
  beforeEach(() => {
    node.write(`${folder}/vendor.yaml`, 'theirs\n')
    storage('active')
  })

  test('is written, read, replaced and removed; it is readable for everybody and not executable', () => {
    expect(write(text)).toEqual({ status: 0, out: 'written\n', err: '' })
    expect(node.send({ name: 'snippet-read', ...place }).out).toBe(text)
    expect(statSync(`${node.root}${file}`).mode & 0o777).toBe(0o644)
    expect(write('new: 1\n').err).toContain('changed meanwhile')
    expect(write('new: 1\n', sha256(text)).status).toBe(0)
    const remove = () => node.send({ name: 'snippet-remove', ...place, digest: sha256('new: 1\n') })
    expect(remove().status).toBe(0)
    expect(remove().err).toContain('changed meanwhile')
    expect(readdirSync(`${node.root}${folder}`)).toEqual(['vendor.yaml'])
  })

  test('is not written if the storage is unavailable or does not accept snippets', () => {
    for (const state of ['inactive', 'disabled']) {
      storage(state)
      expect(write(text).err).toContain('nas holds no snippets or is not available')
    }
    node.program('pvesm', 'case $1 in status) echo "Name Type Status" ;; esac')
    expect(write(text).status).toBe(1)
    expect(node.has(file)).toBe(false)
  })

  test('is not executable, and links are not followed', () => {
    const script = '#!/bin/sh\nid\n'
    expect(node.ask(`snippet write nas steward-agent.yaml none ${script.length}`, { input: script }).err).toContain(
      'is a program',
    )
    const bytes = 'a: \u001b[2J\n'
    expect(node.ask(`snippet write nas steward-agent.yaml none ${bytes.length}`, { input: bytes }).status).toBe(1)
    node.write('/etc/shadow', 'secret\n')
    symlinkSync(`${node.root}/etc/shadow`, `${node.root}${file}`)
    expect(node.send({ name: 'snippet-read', ...place })).toMatchObject({ status: 1, out: '' })
    expect(write(text, sha256('secret\n')).err).toContain('it is a link')
    expect(node.read('/etc/shadow')).toBe('secret\n')
  })

  test('is not left on a storage where every file is executable', () => {
    // Imitates a CIFS mount, whose options determine the file mode.
    node.program('chmod', `exec /bin/chmod 755 "$2"`)
    expect(write(text).err).toContain('can be run as a program')
    expect(readdirSync(`${node.root}${folder}`)).toEqual(['vendor.yaml'])
  })

  test('leaves nothing behind if it cannot be written', () => {
    mkdirSync(`${node.root}${file}`)
    chmodSync(`${node.root}${file}`, 0o755)
    expect(write(text).status).toBe(1)
    expect(readdirSync(`${node.root}${folder}`).toSorted()).toEqual(['steward-agent.yaml', 'vendor.yaml'])
  })
})
