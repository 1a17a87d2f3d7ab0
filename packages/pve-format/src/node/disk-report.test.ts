import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseBootStatus, parseDiskLinks, parseMounts } from './disk-report.ts'

const mounts = [
  'TARGET             SOURCE               FSTYPE OPTIONS',
  '/                  /dev/mapper/pve-root ext4   rw,relatime',
  '|-/mnt/my disk     /dev/sdb1[/photos]   xfs    rw',
  '| `-/mnt/B\\xc3\\xbc tank/photos          zfs    rw',
].join('\n')
const links = '/dev/disk/by-uuid/:\ntotal 0\nlrwxrwxrwx 1 root root 10 Dec  3 04:00 1A2B-3C4D -> ../../sda2'
const boot =
  'System currently booted with legacy bios\n1A2B-3C4D is configured with: uefi (versions: 6.8), grub (versions: 6.8)\nWARN: /dev/disk/by-uuid/5E6F-7A8B does not exist'

test('reads mounts with spaces, escaped bytes and subdirectories', () => {
  expect(parseMounts(mounts).map((mount) => Object.values(mount))).toEqual([
    ['/', '/dev/mapper/pve-root', 'ext4'],
    ['/mnt/my disk', '/dev/sdb1', 'xfs'],
    ['/mnt/B\u00C3\u00BC', 'tank/photos', 'zfs'],
  ])
})

test('reads links', () => {
  expect([...parseDiskLinks(links)]).toEqual([['/dev/disk/by-uuid/1A2B-3C4D', '/dev/sda2']])
})

test('reads the boot partitions that exist', () => {
  expect(parseBootStatus(boot)).toEqual({
    firmware: 'bios',
    partitions: [{ uuid: '1A2B-3C4D', loaders: ['uefi', 'grub'] }],
  })
  expect(parseBootStatus('E: /etc/kernel/proxmox-boot-uuids does not exist.')).toBeNull()
})

test('damaged output only gives well-formed values', async () => {
  const whole = [mounts, links, boot].join('\n')
  const property = fc.property(fc.nat(whole.length), fc.nat(20), fc.string(), (at, length, noise) => {
    const text = whole.slice(0, at) + noise + whole.slice(at + length)
    for (const path of [...parseMounts(text).map((mount) => mount.path), ...parseDiskLinks(text).values()])
      expect(path).toMatch(/^\//)
    for (const { uuid } of parseBootStatus(text)?.partitions ?? []) expect(uuid).toHaveLength(9)
  })
  await fc.assert(property, { seed: 1 })
})

test.each([
  ['uefi (versions: )', []],
  ['uefi (versions: 6.8.4-2-pve), grub (versions: 6.14.8-2-pve, 6.8.4-2-pve)', ['grub']],
])('a boot loader only counts with the newest kernel: %s', (line, loaders) => {
  const status = parseBootStatus(`System currently booted with uefi\n1A2B-3C4D is configured with: ${line}`)
  expect(status?.partitions[0]?.loaders).toEqual(loaders)
})
