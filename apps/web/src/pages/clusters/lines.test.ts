import type { ClusterStatus, ClusterListEntry, FindingRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { testFinding, testClusterData } from '../../cluster/testing/world.ts'
import { rankClusters } from './lines.ts'

const now = 5000
const line = (
  name: string,
  findings: FindingRow[],
  cluster: Partial<ClusterStatus> = {},
  readAt = now,
): ClusterListEntry => ({
  id: name,
  name,
  state: {
    facts: testClusterData({ cluster }).cluster,
    readAt,
    findings,
    nodes: { online: 1, all: 1 },
    guests: { running: 0, unknown: 0 },
    backups: { succeeded: 0, failed: 0, older: 0, unknown: 0, hasJobs: false, newestAt: null },
    updates: { packages: 0, security: [], unchecked: 0, unknown: [], isReading: false },
  },
})

test('clusters are listed worst first, and none that is unknown comes after a healthy one', () => {
  const lines = [
    line('a fine', []),
    { id: 'b', name: 'b signed out', state: null },
    line('c stale', [], {}, 1),
    line('d warning', [testFinding('disk-worn')]),
    line('e away', [], { connection: { state: 'away', since: 1, nextTryAt: 2, message: '' } }),
    line('f critical', [testFinding('quorum-lost', { severity: 'critical' })]),
  ]
  expect(rankClusters(lines, now).map(({ name }) => name)).toEqual(lines.map(({ name }) => name).toReversed())
})
