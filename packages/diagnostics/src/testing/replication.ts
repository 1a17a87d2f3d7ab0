import type { ReplicationJob } from '../engine/rule-input.ts'
import { keyedTestReadings, node, now, testReading } from './inputs.ts'

export const replicationJob = (more: Partial<ReplicationJob> = {}): ReplicationJob => ({
  id: '100-0',
  guest: 100,
  source: 'alder',
  target: 'birch',
  schedule: '*/15',
  last_sync: now - 400,
  last_try: now - 400,
  next_sync: now + 500,
  fail_count: 0,
  ...more,
})
export const replicationInputs = (
  list: readonly ReplicationJob[],
  target: 'online' | 'offline' = 'online',
  ghost = false,
) => ({
  nodes: testReading([node('alder'), node('birch', { state: target, ghost })]),
  nodeReplication: keyedTestReadings({ alder: list }),
})
