import { expect, test } from 'vitest'
import { vmInputs } from '../../testing/guests.ts'
import { keyedTestReadings, now, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestAgentSilent } from './guest-agent-silent.ts'
import { guestSilentSinceStart } from './guest-silent-since-start.ts'

test.each<[string, number | null, object, string[], boolean?]>([
  ['before the start', 700, {}, ['guest-silent-since-start']],
  ['after the start', 300, {}, ['guest-agent-silent']],
  ['never', null, {}, ['guest-agent-silent']],
  ['never, and no system has started', null, {}, ['guest-silent-since-start'], true],
  ['after the start, from a read-only system', 300, {}, ['guest-agent-silent'], true],
  ['before the start, but the page opens', 700, { pageCheck: { state: 'up' } }, ['guest-agent-silent']],
  ['before the start, and the page is down', 700, { pageCheck: { state: 'down' } }, []],
])('a silent agent has answered %s', (_, agoSec, row, expected, lacksSystem) => {
  const agentAnsweredAt = new Map(agoSec === null ? [] : [['100', now - agoSec]])
  const inputs = {
    ...vmInputs({ agent: '1' }, { startedAt: now - 600, ...row }),
    agents: keyedTestReadings({ 100: { answers: false, message: null, since: now - 60, lacksSystem } }),
    tasks: testReading([]),
    observed: testReading({
      lockSince: new Map(),
      stateSince: new Map(),
      wentOff: new Set<string>(),
      storageUsed: new Map(),
      agentAnsweredAt,
    }),
  }
  const reporting = [guestSilentSinceStart, guestAgentSilent].filter((rule) => subjectsOf(rule, inputs).length > 0)
  expect(reporting.map(({ id }) => id)).toEqual(expected)
})
