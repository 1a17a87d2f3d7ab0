import { expect, test } from 'vitest'
import { node, now, subjectsOf, testReading } from '../../testing/inputs.ts'
import { nodeSettingsNotSaved } from './node-settings-not-saved.ts'

test.each([
  [3, 'online', ['node/alder/saved-settings']],
  [1, 'online', []],
  [3, 'offline', []],
] as const)('saving has failed for %i days on a node that is %s', (days, state, subjects) => {
  const failure = { since: now - days * 86_400, reason: 'incomplete', detail: '/etc/hosts' } as const
  const installations = testReading([{ node: 'alder', isMember: true, isReadable: true, reinstalledAt: null, failure }])
  expect(subjectsOf(nodeSettingsNotSaved, { installations, nodes: testReading([node('alder', { state })]) })).toEqual(
    subjects,
  )
})
