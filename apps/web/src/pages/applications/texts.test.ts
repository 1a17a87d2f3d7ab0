import type { ApplicationService, ApplicationUpdateRecord, RollbackCoverage } from '@steward/contracts'
import { expect, test } from 'vitest'
import { loadPageStrings, loadStartupStrings } from '../../messages/index.ts'
import { changeLines, coveredLines, outsideLines } from './coverage-lines.ts'
import { aftermathOf, resultHeadlineOf, verdictOf } from './update-result.ts'

const t = await loadStartupStrings('en')
await loadPageStrings('en')

const coverage: RollbackCoverage = {
  method: 'snapshot',
  covered: [{ kind: 'volume', name: 'pgdata' }],
  outside: [{ name: '/mnt/nas', reason: 'share', source: '//nas/data' }],
  others: [
    { kind: 'application', name: 'wiki', startsAtBoot: false },
    { kind: 'unknown', name: '', startsAtBoot: false },
  ],
}
const broken = {
  outcome: 'broken',
  says: null,
  images: [{ from: '1.0', to: '2.0' }],
  coverage,
  broken: ['web'],
  error: null,
  savedAt: 1000,
  startedAt: 1010,
  rolledBackAt: null,
  restoredAt: null,
  rollback: null,
  checkedPage: null,
  hasOldImages: true,
  hasWayBack: true,
}
const undone = { outcome: 'rolled-back', rollback: 'guest', rolledBackAt: 1130, restoredAt: 1200, areTagsBack: true }
const storyOf = (more: object) => ({
  record: { ...broken, ...more } as ApplicationUpdateRecord,
  name: 'notes',
  guest: 'host',
  t,
})
const textsOf = (lines: readonly { text: string }[]) => lines.map(({ text }) => text.replaceAll('\u00a0', ' '))

test('a plan names what changes, what else is rolled back, and what is left', () => {
  const services = [
    { name: 'db', tag: '17', version: null, update: 'up-to-date' },
    { name: 'web', tag: 'latest', version: '1.0', update: 'available' },
  ] as ApplicationService[]
  expect(changeLines({ services, sharedTags: [{ name: 'wiki', image: 'web:latest' }] }, t)).toMatchObject([
    { text: 'web 1.0 → newer image', small: 'The tag “latest” can bring a new major version' },
    { text: 'db 17 stays as it is' },
    { text: 'wiki uses the same tag' },
  ])
  expect(textsOf(coveredLines(coverage, 'host', t))).toEqual([
    'Images, containers and their data in host',
    'The other application too',
    'Anything else in host too',
    'May stay off after a rollback: wiki',
  ])
  expect(outsideLines(coverage, 'host', t)[0]?.small).toBe('/mnt/nas (//nas/data) stays as the new version leaves it')
})

test.each([
  [{}, 'notes 2.0 does not work'],
  [{ outcome: 'check-failed', images: [{ from: null, to: null }] }, 'The new image of notes could not be checked'],
  [{ outcome: 'updated-unchecked', isKept: true }, 'notes 2.0 is kept without a passed check'],
  [{ isResolved: true }, 'notes 2.0 is running'],
  [undone, 'notes 2.0 did not work, and 1.0 runs again'],
  [{ ...undone, broken: [] }, 'notes runs 1.0 again'],
  [{ ...undone, restoredAt: null }, 'notes is rolled back, but was not seen working'],
  [{ ...undone, restoredAt: null, rollback: 'images' }, 'notes was not seen working with its old images'],
  [{ outcome: 'not-installed' }, null],
])('a result says only what its record shows: %j', (more, head) => {
  const story = storyOf(more)
  const verdict = verdictOf(story.record)
  expect(verdict && resultHeadlineOf(story, verdict, 2000).head).toBe(head)
})

test('a rollback names the minutes lost, and old images alone leave all data as it is', () => {
  expect(textsOf(aftermathOf(storyOf(undone)).lost)).toEqual([expect.stringMatching(/^What host saved .* \(3 min\)$/)])
  const { lost, left, checked } = aftermathOf(storyOf({ ...undone, rollback: 'images', areTagsBack: false }))
  expect([lost, left, checked].map(textsOf)).toEqual([
    [],
    ['All data of notes', '/mnt/nas (//nas/data)'],
    ['All that worked before works again', 'The tags were not seen to name the old images'],
  ])
})
