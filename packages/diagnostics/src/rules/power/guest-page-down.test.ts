import { expect, test } from 'vitest'
import { guest, paramsOf, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestPageDown } from './guest-page-down.ts'

const facts = (status: number | null, more: object = {}) => ({
  guests: testReading([
    guest(100, { webPage: 'http://a.lan/', pageCheck: { state: 'down', status, since: 1 }, ...more }),
  ]),
})

test('names the status of a failing page, or that there is none', () => {
  expect(paramsOf(guestPageDown, facts(502))).toMatchObject({ status: 502, url: 'http://a.lan/' })
  expect(paramsOf(guestPageDown, facts(404))).toMatchObject({ context: 'moved' })
  expect(paramsOf(guestPageDown, facts(null))).toMatchObject({ context: 'silent' })
})

test.each([{ state: 'stopped' }, { beingChanged: true }, { frozen: true }])('is silent for a guest with %j', (more) => {
  expect(subjectsOf(guestPageDown, facts(502, more))).toEqual([])
})
