import { diskLayoutOf, type DiskSources } from '@steward/verdicts/disks'
import type { NodeDisk, ObservedSince, ThinPool, ZfsPoolStatus } from '../engine/rule-input.ts'
import { keyedTestReadings, node, testReading, storage } from './inputs.ts'

type State = 'online' | 'offline'
/** Rule inputs for one node with these disks. */
export const diskInputs = (list: readonly (NodeDisk & { badSectors?: number })[], state: State = 'online') => ({
  nodes: testReading([node('alder', { state })]),
  nodeDisks: keyedTestReadings({ alder: list }),
})
export const zfsPoolInputs = (list: readonly ZfsPoolStatus[], state: State = 'online') => ({
  nodes: testReading([node('alder', { state })]),
  nodeZfs: keyedTestReadings({ alder: list }),
})
export const thinPoolInputs = (list: readonly ThinPool[], storages = [storage('alder', 'local-lvm')]) => ({
  nodes: testReading([node('alder')]),
  storages: testReading(storages),
  nodeThinPools: keyedTestReadings({ alder: list }),
})
export const layoutInputs = (sources: DiskSources) => ({
  nodes: testReading([node('alder')]),
  nodeLayout: keyedTestReadings({ alder: diskLayoutOf(sources) }),
})
export const observedDisks = (known: Pick<ObservedSince, 'disks' | 'unscrubbedSince'>) => ({
  observed: testReading<ObservedSince>({
    lockSince: new Map(),
    stateSince: new Map(),
    wentOff: new Set(),
    storageUsed: new Map(),
    ...known,
  }),
})
