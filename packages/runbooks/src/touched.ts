import type { FindingArea } from '@steward/contracts'
import type { TouchedObject } from './reader/safety.ts'

const node = (id: string, ...areas: FindingArea[]): TouchedObject => ({
  kind: 'node',
  id,
  ...(areas.length > 0 && { areas }),
})

/** The objects that an act changes. Their open problems are listed in its plan. */
export const touched = {
  cluster: { kind: 'cluster', id: '' } satisfies TouchedObject,
  /** A whole node, or only these areas of it. */
  node,
  guest: ({ vmid }: { vmid: number }): TouchedObject => ({ kind: 'guest', id: String(vmid), withStorages: true }),
  storage: (place: { node: string; storage: string }): TouchedObject => ({
    kind: 'storage',
    id: place.storage,
    node: place.node,
  }),
}
