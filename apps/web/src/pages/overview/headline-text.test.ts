import { expect, test } from 'vitest'
import { testClusterData } from '../../cluster/testing/world.ts'
import { loadPageStrings, loadStartupStrings } from '../../messages/load-strings.ts'
import { withDefaultParams } from './headline.ts'
import { headlineSubtitleOf, describeInitialScan } from './headline-text.ts'

test('names guests of unknown state beside those that run, and checks only while there are some', async () => {
  const t = await loadStartupStrings('en')
  await loadPageStrings('en')
  const params = withDefaultParams({ online: 3, nodes: 3, running: 2 })
  const lead = (unknown: number, reading: string | null = null) =>
    headlineSubtitleOf(t, 'well', params, { unknown, reading })
  expect(lead(0)).toBe('3 nodes online, 2 guests running')
  expect(lead(3)).toBe('3 nodes online, 2 guests running · 3 unknown')
  expect(lead(0, 'still reading data')).toContain('· still reading data')
  const partly = withDefaultParams({ online: 2, nodes: 3, running: '4,378', count: 4378 })
  expect(headlineSubtitleOf(t, 'well', partly, { unknown: 0, reading: null })).toBe(
    '2 of 3 nodes online, 4,378 guests running',
  )
  const alone = withDefaultParams({ online: 1, nodes: 1, running: 1 })
  expect(headlineSubtitleOf(t, 'well', alone, { unknown: 0, reading: null })).toBe('1 node online, 1 guest running')
})

test('says what is still read for the first time, and about how long it takes', async () => {
  const t = await loadStartupStrings('en')
  await loadPageStrings('en')
  const complete = { complete: true, unchecked: [], saveFailed: false }
  const { cluster } = testClusterData({ cluster: { judgement: { ...complete, complete: false } } })
  expect(describeInitialScan(t, cluster, 'en')).toBe('still reading data')
  const firstLook = { part: 'guestConfigs', seconds: 40 }
  expect(describeInitialScan(t, { ...cluster, firstLook }, 'en')).toBe(
    'still reading: Guest configurations, about 40\u00a0s',
  )
  expect(describeInitialScan(t, { ...cluster, firstLook, judgement: complete }, 'en')).toBeNull()
})
