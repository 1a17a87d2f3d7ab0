import { expect, test } from 'vitest'
import { findingsOf, testReading } from '../../testing/inputs.ts'
import { stewardReleaseNewer } from './steward-release-newer.ts'

test('reports a newer version as a notice', () => {
  expect(findingsOf(stewardReleaseNewer, { newerVersions: testReading([]) })).toEqual([])
  expect(findingsOf(stewardReleaseNewer, { newerVersions: testReading(['2.0.1']) })).toMatchObject([
    { severity: 'notice', params: { version: '2.0.1' } },
  ])
})
