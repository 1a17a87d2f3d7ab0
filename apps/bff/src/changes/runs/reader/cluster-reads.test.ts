import { PveError, type PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { readMembership, readCorosyncFileVersion } from './cluster-reads.ts'

/** Three nodes, of which `birch` is cut off and is asked first. */
function splitCluster() {
  const names = ['alder', 'birch', 'cedar']
  const answers: Record<string, (node: string) => unknown> = {
    clusterStatus: (at) => [
      { type: 'cluster', name: 'home', quorate: at === 'birch' ? 0 : 1, version: 5, nodes: 3 },
      ...names.map((name) => ({ type: 'node', name, online: (name === 'birch') === (at === 'birch') ? 1 : 0 })),
    ],
    clusterConfigNodes: () => names.map((node) => ({ node, ring0_addr: `${node}.home` })),
    clusterConfigJoin: () => ({ nodelist: [] }),
    clusterConfigTotem: (at) => ({ config_version: at === 'birch' ? '5' : '9' }),
  }
  const call = async (name: string, _: object, { via = 'birch' }: { via?: string } = {}) => {
    if (via === 'cedar') throw new PveError({ kind: 'timeout', reason: 'no answer', call: name, path: '' })
    return { data: answers[name]?.(via) }
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only the calls of this test
  return { call } as unknown as PveApi
}

test('the side with quorum shows which nodes are online, whichever node is asked first', async () => {
  const now = await readMembership(splitCluster())
  expect(now).toMatchObject({ quorate: true })
  expect(now?.members.filter(({ online }) => online).map(({ name }) => name)).toEqual(['alder', 'cedar'])
})

test('reads the version of the file on the side with quorum', async () => {
  expect(await readCorosyncFileVersion(splitCluster())).toBe(9)
})
