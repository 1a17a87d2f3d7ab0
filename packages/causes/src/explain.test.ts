import { expect, test } from 'vitest'
import type { Knowledge } from './context.ts'
import { explain } from './explain.ts'
import { fillCommand, fillText } from './text.ts'

const known: Knowledge = {
  node: 'pve',
  vmid: 101,
  guest: { kind: 'lxc', config: { rootfs: 'local:101/vm-101-disk-0.raw', memory: '1024', dev0: '/dev/dri/card2' } },
}
const failedStart = (status: string, more: Knowledge = {}) =>
  explain({ type: 'vzstart', status, log: [] }, { ...known, ...more })

test('an unknown cause gets the next checks, and only what was really checked counts as fine', () => {
  const { cause, lines, repairs, ruledOut } = failedStart('something odd failed', {
    changedSettings: { memory: '512' },
    isQuorate: true,
  })
  expect(cause).toBeNull()
  expect(lines).toEqual([{ text: 'something odd failed' }])
  expect(repairs).toMatchObject([
    { input: { debug: true } },
    { input: { changes: [{ key: 'memory', from: '1024', to: '512' }] } },
  ])
  expect(ruledOut.map(({ en }) => en)).toEqual(['The cluster has quorum'])
})

test.each([
  ['All disks exist', { scsi1: '/dev/disk/by-id/ata-X' }],
  ['The node has enough free memory', { hugepages: '1024' }],
  ['No lock, device, bind mount or hook script', { virtiofs0: 'photos' }],
  ['No lock, device, bind mount or hook script', { serial0: '/dev/ttyS0' }],
])('“%s” is not claimed of a VM with %j', (claim, settings) => {
  const claimsFor = (more: object): string[] =>
    failedStart('something odd failed', {
      guest: { kind: 'qemu', config: { scsi0: 'tank:vm-101-disk-0', memory: '1024', serial0: 'socket', ...more } },
      exists: { 'tank:vm-101-disk-0': true },
      freeMemoryBytes: 2 ** 33,
    }).ruledOut.map(({ en }) => en)
  expect(claimsFor({})).toContain(claim)
  expect(claimsFor(settings)).not.toContain(claim)
})

test.each([
  [['/dev/dri/card0', '/dev/dri/renderD128'], 'gpu-renamed'],
  [['/dev/dri/card0', '/dev/dri/card1'], 'container-device-missing'],
  [undefined, 'container-device-missing'],
])('with the GPUs %j, a missing card is %s', (gpuDevices, id) => {
  expect(failedStart('Device /dev/dri/card2 does not exist', { gpuDevices }).cause?.id).toBe(id)
})

test.each(['a; reboot', '$(id)', '-rf', '../etc', 'a\nb', ''])('the value %j never gets into a command', (path) => {
  expect(fillCommand('ls {{path}}', { path })).toBe('ls PATH')
})

test('placeholders in a value are not expanded, and direction marks are removed', () => {
  expect(fillText({ en: '{{a}} {{b}}', 'zh-CN': '' }, { a: '{{b}}$&\u202E', b: 1 }).en).toBe('{{b}}$& 1')
})

test('only a reading after the failure shows that its cause has gone', () => {
  const isGone = (more: Knowledge) =>
    failedStart("bridge 'vmbr1' does not exist", { bridges: ['vmbr1'], ...more }).cause?.isGone
  expect(isGone({})).toBe(true)
  expect(isGone({ outdated: ['bridges', 'guest'] })).toBe(false)
})
