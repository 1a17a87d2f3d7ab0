import type { DiskSources } from '@steward/verdicts/disks'
import { diskRows, usualNode } from '@steward/verdicts/disks/testing'
import type { DiskGuest } from '../../pve-reader.ts'
import type { Situation } from '../../testing/situation.ts'

export const withPools = (...pools: DiskSources['pools']): Situation => ({
  'GET /nodes/{node}/disks/zfs': pools,
  'GET /nodes/{node}/disks/zfs/{name}': pools[0] ?? {},
})

/** The usual node's disks, and these. */
export const withDisks = (...more: DiskSources['disks'][]): Situation => ({
  'GET /nodes/{node}/disks/list': [...usualNode.disks, ...more.flat()],
})

export const withStorage = (storage: DiskSources['storages'][number]): Situation => ({
  'GET /storage': [...usualNode.storages, storage],
})

/** The only guest is the stopped VM `web`. */
export const withGuest = (config: Record<string, string> | null, more: Partial<DiskGuest> = {}): Situation => ({
  'disks.guests': [{ vmid: 101, name: 'web', config, backups: [], isHidden: false, isRunning: false, ...more }],
  'space.configLines': Object.entries(config ?? {}).map(([key, line]) => ({ vmid: 101, key, line })),
})

/** A node with the empty disks D and E besides its own. */
export const nodeWith = (input: Record<string, unknown>, sources: DiskSources = usualNode): Situation => ({
  input: { node: 'alder', ...input },
  ...withPools(...sources.pools),
  ...withGuest({ scsi0: 'fast:vm-101-disk-0' }),
  'GET /nodes/{node}/disks/list': [...sources.disks, ...diskRows('d'), ...diskRows('e')],
  'GET /nodes/{node}/disks/lvm': { children: sources.groups },
  'GET /nodes/{node}/disks/lvmthin': [{ vg: 'pve', lv: 'data' }],
  'GET /nodes/{node}/disks/directory': [],
  'GET /nodes/{node}/hardware/pci': [
    { id: '0000:01:00.0', class: '0x010601' },
    { id: '0000:02:00.0', class: '0x030000' },
  ],
  'GET /nodes/{node}/time': { time: 0, localtime: 0 },
  'GET /cluster/mapping/pci': [{ id: 'hba', map: ['node=alder,path=0000:01:00.0'] }],
  'GET /storage': sources.storages,
  'disks.report': sources.report,
  'disks.health': { disks: [], readAt: null, histories: new Map() },
})

export const usedDisk: Situation = { ...nodeWith({ serial: 'D' }), ...withDisks(diskRows('d', ['ext4'])) }
