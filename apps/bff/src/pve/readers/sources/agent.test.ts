import { expect, test } from 'vitest'
import { fillableFileSystems } from './agent.ts'

const system = (name: string, mountpoint: string, type = 'ext4', used = 50) => ({
  name,
  mountpoint,
  type,
  'total-bytes': 100,
  'used-bytes': used,
})

test('lists each device once and leaves out images that are always full', () => {
  const reported = [
    system('sda1', '/var/lib/docker'),
    system('sda1', '/'),
    system('loop3', '/snap/core22/1380', 'squashfs', 100),
    system('sr0', '/media/cdrom', 'iso9660', 100),
    { name: 'sdb1', mountpoint: '/srv', type: 'xfs' },
  ]
  expect(fillableFileSystems(reported)).toEqual([{ mount: '/', used: 50, max: 100 }])
})

test('lists drives of Windows without its recovery partition', () => {
  const reported = [
    system('\\\\?\\Volume{1}\\', 'System Reserved', 'NTFS', 95),
    system('\\\\?\\Volume{2}\\', 'C:\\', 'NTFS'),
  ]
  expect(fillableFileSystems(reported).map(({ mount }) => mount)).toEqual(['C:\\'])
})
