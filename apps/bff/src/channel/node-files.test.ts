import { mkdirSync, symlinkSync } from 'node:fs'
import { isNodeFile, nodeFilePatterns, parseNodeFiles } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { fakeNode, type FakeNode } from './testing/node.ts'

let node: FakeNode
beforeEach(() => void (node = fakeNode()))
afterEach(() => node.remove())

const output = () => node.send({ name: 'node-files' }).out

test('every listed file is read as it is, and output that is cut off anywhere yields no partial file', () => {
  const text = '# a\n\n.\n/etc/subuid\nend\n'
  const files = Object.fromEntries(nodeFilePatterns.map((path) => [path.replace('*', String.raw`mnt-a\x2db`), text]))
  for (const path of Object.keys(files)) node.write(path, text)
  const whole = output()
  expect(parseNodeFiles(whole)).toEqual({ files, unread: [], isWhole: true })
  for (let length = 0; length < whole.length - 1; length += 1) {
    const cut = parseNodeFiles(whole.slice(0, length))
    expect([cut.isWhole, Object.values(cut.files).filter((read) => read !== text)]).toEqual([false, []])
  }
})

test('passwords, keys and the targets of links do not leave the node', () => {
  node.write('/root/private/a.conf', 'sesame\n')
  mkdirSync(`${node.root}/etc`, { recursive: true })
  symlinkSync(`${node.root}/root/private/a.conf`, `${node.root}/etc/modules`)
  symlinkSync(`${node.root}/root/private`, `${node.root}/etc/modprobe.d`)
  node.write('/etc/vzdump.conf', '-----BEGIN PRIVATE KEY-----\nsesame\n')
  node.write('/etc/systemd/system/nas.mount', 'Options=user=me%sesame,password=open sesame,vers=3')
  expect(output()).not.toContain('sesame')
  expect(parseNodeFiles(output())).toEqual({
    files: { '/etc/systemd/system/nas.mount': 'Options=user=me%********,password=********,vers=3\n' },
    unread: ['/etc/vzdump.conf'],
    isWhole: true,
  })
})

test.each(['/etc/pve/lxc/100.conf', '/etc/sysctl.d/../pve/lxc/100.conf'])('%s is not taken from the output', (path) =>
  expect(isNodeFile(path)).toBe(false),
)
