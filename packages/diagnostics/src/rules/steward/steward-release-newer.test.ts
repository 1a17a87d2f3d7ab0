import { expect, test } from 'vitest'
import { findingsOf, read } from '../../testing/inputs.ts'
import { stewardReleaseNewer } from './steward-release-newer.ts'

test('reports a newer version as a notice', () => {
  expect(findingsOf(stewardReleaseNewer, { newerVersions: read([]) })).toEqual([])
  expect(findingsOf(stewardReleaseNewer, { newerVersions: read(['2.0.1']) })).toMatchObject([
    { severity: 'notice', params: { version: '2.0.1' } },
  ])
})
