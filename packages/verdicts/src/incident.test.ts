import { expect, test } from 'vitest'
import { incidentLineOf } from './incident.ts'

test.each([
  ['active', null, 'stopping'],
  ['active', 100, 'down'],
  ['partly-resolved', 100, 'still-off'],
] as const)(
  'in an incident that is %s, whose shutdown has ended at %s, awaited guests are "%s"',
  (state, endedAt, line) => {
    expect(incidentLineOf('down', { state, problems: [{ rule: 'ups-shutdown-running', endedAt }] })).toBe(line)
  },
)
