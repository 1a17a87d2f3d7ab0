import type { NodeDisk, ThinPool, ZfsPoolStatus } from '../engine/rule-input.ts'
import { byKey, node, read, storage } from './inputs.ts'

type State = 'online' | 'offline'
/** Rule inputs for one node with these disks. */
export const disks = (list: readonly NodeDisk[], state: State = 'online') => ({
  nodes: read([node('alder', { state })]),
  nodeDisks: byKey({ alder: list }),
})
export const zfs = (list: readonly ZfsPoolStatus[], state: State = 'online') => ({
  nodes: read([node('alder', { state })]),
  nodeZfs: byKey({ alder: list }),
})
export const thin = (list: readonly ThinPool[], storages = [storage('alder', 'local-lvm')]) => ({
  nodes: read([node('alder')]),
  storages: read(storages),
  nodeThinPools: byKey({ alder: list }),
})
