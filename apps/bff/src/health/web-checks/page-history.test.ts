import { expect, test } from 'vitest'
import { emptyPageHistory, recordResponse, recordStop } from './page-history.ts'

/** A status, `-` for no response, or an event. A trailing `*` marks a check while the guest boots. */
const after = (events: string) =>
  events.split(' ').reduce((history, event, now) => {
    if (event === 'stop') return recordStop(history)
    const response = { status: Number.parseInt(event) || null, isRefused: event === 'refused' }
    return recordResponse(history, response, { now, isExcused: event.endsWith('*') })
  }, emptyPageHistory).check

test.each([
  ['200 502 502', 'up'],
  ['200 502 502 200 502', 'up'],
  ['200 - - -', 'down'],
  ['502 502 502', 'down'],
  ['502 502 502 401', 'up'],
  ['502 502 502 -*', 'down'],
  ['502 502 502 stop', 'starting'],
  ['200 -* -* -* - -', 'starting'],
  ['200 -* - - -', 'down'],
  ['- - - -', 'never-reached'],
  ['refused', 'needs-approval'],
  ['refused 502', 'pending'],
])('after %s a page is %s', (events, state) => {
  expect(after(events).state).toBe(state)
})

test('an outage dates from its first failure, and has the latest status', () => {
  expect(after('200 502 502 502 503')).toEqual({ state: 'down', status: 503, since: 1 })
})
