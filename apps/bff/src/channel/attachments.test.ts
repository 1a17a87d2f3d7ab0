import { rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { queryNodeAttachments } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { fakeNode, type FakeNode } from './testing/node.ts'

let node: FakeNode
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => node.remove())

const testOf = (key: string) => node.send({ name: 'guest-tests-run', vmid: 108, uid: 107, key })

test('the access test has its own switch', () => {
  rmSync(join(node.root, 'etc/ssh/steward_guest_tests'))
  expect(testOf('mp0').status).toBe(126)
  expect(node.calls()).toEqual([])
})

test('the path of a test comes from the container’s current settings', () => {
  const settings = [
    'mp1: /srv/a,mp=/mnt/a/,ro=1',
    'dev0: path=/dev/ttyUSB0,gid=20',
    'lxc.mount.entry: /dev/dri dev/dri none bind',
    '[snapshot]',
    'mp2: /srv/b,mp=/etc',
  ]
  node.write('/etc/pve/lxc/108.conf', `${settings.join('\n')}\n`)
  expect(['mp1', 'dev0', 'entry0', 'mp2', 'entry1'].map((key) => testOf(key).status === 0)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ])
  expect(node.calls()).toEqual(
    ['/mnt/a', '/dev/ttyUSB0', '/dev/dri'].map((path) => `pct exec 108 -- /bin/sh -s -- access 107 ${path}`),
  )
})

test('the node’s report has owners and the names of directories, but no content or password', async () => {
  node.write('/srv/media/films/secret.txt', 'the content')
  symlinkSync('media', join(node.root, 'srv/link'))
  node.program('findmnt', 'case $* in *--fstab*) ;; *) echo "/mnt/ftp fuse rw ftp://lena:hunter2@nas/" ;; esac')
  node.program('udevadm', ':')
  const queries = [
    '/srv/media/films/secret.txt',
    '/srv/none',
    'list:/srv/media',
    'list:/srv/media/films',
    'real:/srv/link/films',
  ]
  const report = await queryNodeAttachments(queries, async (command) => {
    const { status, out } = node.send(command)
    expect(out).not.toMatch(/the content|hunter2|secret/)
    return { status, output: out }
  })
  expect(report).toMatchObject({
    files: { '/srv/media/films/secret.txt': { type: 'other' }, '/srv/none': { type: 'missing' } },
    mounts: [{ path: '/mnt/ftp', source: 'ftp://nas/' }],
    subdirectories: ['films'],
    realPath: '/srv/media/films',
  })
})
