import { expect, test } from 'vitest'
import { findingsOf, node, now, storage, testReading } from '../../testing/inputs.ts'
import { corosyncRestarting } from './corosync-restarting.ts'

const found = (restart: { run: number; at: number } | null) =>
  findingsOf(corosyncRestarting, {
    corosyncRestart: testReading(restart),
    nodes: testReading([node('alder')]),
    guests: testReading([]),
    storages: testReading([storage('alder', 'nas', { shared: true })]),
  })

test('names the change, and explains lost quorum and lost nodes', () => {
  const [finding] = found({ run: 17, at: now - 119 })
  expect(finding?.params).toEqual({ run: 17 })
  expect(finding?.explains.map(({ id }) => id)).toEqual(['quorum', 'votes', 'nas', 'alder', 'alder/nas'])
})

test('is silent without a restart, and after two minutes', () => {
  expect([...found(null), ...found({ run: 17, at: now - 120 })]).toEqual([])
})
