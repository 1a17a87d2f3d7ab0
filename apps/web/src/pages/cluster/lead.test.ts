import { expect, test } from 'vitest'
import { testPicture } from '../../facts/test-world.ts'
import { loadTexts } from '../../messages/index.ts'
import { leadOf } from './lead.ts'

test('a cluster whose quorum is not read yet is not called unreachable', async () => {
  const t = await loadTexts('en')
  const quorum = { ...testPicture({}).cluster.quorum, state: 'unknown' } as const
  expect(leadOf(t, { ...quorum, unknown: 'not-read-yet' })).toBe('Reading the cluster status')
  expect(leadOf(t, { ...quorum, unknown: 'read-failed' })).toBe('No node is reachable')
})
