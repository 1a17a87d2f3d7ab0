import type { QuorumView } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { readNodeLiveness } from './offline-nodes.ts'

const view = (notAsked: QuorumView['notAsked']): QuorumView => ({
  node: 'beech',
  quorate: null,
  online: null,
  readAt: null,
  notAsked,
})

/** The cluster has lost the node, and its own API does not answer. */
const call = (name: string) =>
  name === 'clusterStatus'
    ? Promise.resolve({ data: [{ type: 'node', name: 'beech', online: false }] })
    : Promise.reject(new PveError({ kind: 'timeout', reason: 'no answer in time', call: name, path: '/version' }))

test('a node whose machine accepts connections is not off, even if none of its services answer', async () => {
  // No other call is used.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const api = { call } as unknown as PveApi
  expect(await readNodeLiveness(api, 'beech', [view('silent')])).toBe('answers')
  expect(await readNodeLiveness(api, 'beech', [view('no-file-system')])).toBe('answers')
  expect(await readNodeLiveness(api, 'beech', [view('offline')])).toBe('silent')
  expect(await readNodeLiveness(api, 'beech', [])).toBe('silent')
})
