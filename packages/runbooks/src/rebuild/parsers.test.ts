import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { idRangesOf, parseConfig } from './guests/config-file.ts'
import { parseMacAddresses } from './network/cards.ts'
import { sourceOfPath } from './storages/sources.ts'
import { printMounts } from '../testing/samples.ts'

test('a card in a bond has its own MAC address, under each of its names', () => {
  const text =
    '3: eno2: <UP> master bond0\n    link/ether 02:00:00:00:00:01 brd ff permaddr 02:00:00:00:00:0A\n    altname enp2s0'
  expect(Object.fromEntries(parseMacAddresses(text))).toEqual({
    eno2: '02:00:00:00:00:0a',
    enp2s0: '02:00:00:00:00:0a',
  })
})

const sourceIn = (fstab: string, mounts: string) =>
  sourceOfPath({ files: { '/etc/fstab': fstab }, outputs: { findmnt: mounts } }, '/mnt/my data/films')

test.each([
  [
    'a disk that was not mounted',
    String.raw`UUID="ab-12" /mnt/my\040data/ xfs`,
    printMounts(),
    { device: 'UUID=ab-12' },
  ],
  ['a share', 'nas:/films /mnt nfs vers=4', printMounts('/mnt nas:/films nfs4'), { device: 'nas:/films' }],
  ['a share with a password file', '//nas/films /mnt cifs credentials=/root/smb', printMounts(), { device: null }],
  ['a disk without a known UUID', '/dev/sdb1 /mnt ext4', printMounts('/mnt /dev/sdb1 ext4'), { device: null }],
  ['a dataset', '', printMounts('/mnt tank/media zfs'), { kind: 'pool', name: 'tank' }],
  ['a volume beside the root file system', '', printMounts('/mnt /dev/mapper/pve-films ext4'), { kind: 'boot' }],
  ['an unknown mount', '', '', { kind: 'mount', device: null }],
])('finds a directory on %s', (_, fstab, mounts, expected) => {
  expect(sourceIn(fstab, mounts)).toMatchObject(expected)
})

test('no text makes a parser fail, or puts anything but numbers into usermod', async () => {
  const pieces = ['\n', ' ', '1: ', 'link/ether ', 'lxc.idmap: ', 'u 0 1 2', '[', '/mnt', 'UUID=', 'SOURCE', '; reboot']
  const texts = fc
    .array(fc.oneof(fc.constantFrom(...pieces), fc.string()), { maxLength: 30 })
    .map((parts) => parts.join(''))
  await fc.assert(
    fc.property(texts, (text) => {
      parseMacAddresses(text)
      sourceIn(text, text)
      for (const range of idRangesOf(parseConfig(text))) expect(range).toMatch(/^--add-sub[ug]ids \d+-\d+$/)
    }),
    { seed: 53 },
  )
})
