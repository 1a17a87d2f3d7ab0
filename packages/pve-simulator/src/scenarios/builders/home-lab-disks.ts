import type { DiskDescription, NodeDescription } from '../../world/description.ts'
import { day, homeDisks, tib } from './common.ts'

const hardDisk = (name: string, serial: string, more: Partial<DiskDescription>): DiskDescription => ({
  devpath: `/dev/${name}`,
  size: 4_000_787_030_016,
  model: 'WDC WD40EFPX-68C',
  serial,
  type: 'hdd',
  health: 'PASSED',
  powerOnHours: 27_400,
  ...more,
})

const bootDisk = (serial: string, wearout: number): DiskDescription[] =>
  homeDisks.slice(0, 1).map((disk) => ({ ...disk, serial, wearout }))

/** birch has a disk from an old PC. cedar has a mirror, a spare for it, and a new SSD. */
export const homeLabDisks: Readonly<Record<'alder' | 'birch' | 'cedar', Pick<NodeDescription, 'disks' | 'zfs'>>> = {
  alder: { disks: bootDisk('S64DNF0R512345', 96) },
  birch: { disks: [...bootDisk('S64DNF0R530771', 93), hardDisk('sda', 'WD-WX12D3456789', { partitions: ['ntfs'] })] },
  cedar: {
    disks: [
      ...bootDisk('S64DNF0R59418K', 89),
      hardDisk('sda', 'WD-WX32D81A7XK2', { pool: 'media' }),
      hardDisk('sdb', 'WD-WX32D81C9PD4', { pool: 'media' }),
      {
        devpath: '/dev/sdc',
        size: 1_000_204_886_016,
        model: 'CT1000MX500SSD1',
        serial: '2412E8A3E61A',
        type: 'ssd',
        health: 'PASSED',
        wearout: 100,
        powerOnHours: 30,
      },
      hardDisk('sdd', 'WD-WX52D94F3RT8', { powerOnHours: 30 }),
    ],
    zfs: [{ name: 'media', size: Math.floor(3.6 * tib), alloc: Math.floor(1.9 * tib), scrubAge: 18 * day }],
  },
}
