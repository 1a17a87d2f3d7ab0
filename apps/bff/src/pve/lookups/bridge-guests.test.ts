import { emptyClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { guestsByBridge } from './bridge-guests.ts'

test('a bridge may have the name of a property that every object has', () => {
  const guest = { id: '101', name: 'web', node: 'ash' }
  const config = { value: { values: { net0: 'virtio=02:00:00:00:00:01,bridge=constructor' } } }
  const poller = {
    clusterState: () => ({ ...emptyClusterState, guests: new Map([['101', guest]]) }),
    gathered: () => ({ inputs: { guestConfigs: { read: new Map([['101', config]]) } } }),
  }
  const view = { access: { row: { guests: (row: unknown) => row } } }
  // Only the values that are read here.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const seen = { poller, view } as unknown as Parameters<typeof guestsByBridge>[0]
  expect(Object.entries(guestsByBridge(seen, 'ash'))).toEqual([['constructor', [{ id: '101', name: 'web' }]]])
})
