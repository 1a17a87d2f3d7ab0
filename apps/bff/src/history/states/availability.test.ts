import { expect, test } from 'vitest'
import { availabilityOf } from './availability.ts'

const state = (at: number, word: string) => ({ at, state: word, node: null })
const always = [{ at: 0, until: 1000 }]

test('counts the time up and down', () => {
  const states = [state(0, 'running'), state(300, 'stopped'), state(400, 'running')]
  expect(availabilityOf({ states, watched: always, from: 100, to: 1000 })).toEqual({
    spans: [
      { from: 100, to: 300, is: 'up' },
      { from: 300, to: 400, is: 'down' },
      { from: 400, to: 1000, is: 'up' },
    ],
    upSec: 800,
    downSec: 100,
    unknownSec: 0,
    stops: 1,
    pauses: 0,
  })
})

test('a pause does not count as a stop, but stopping a paused guest does', () => {
  const of = (...names: string[]) =>
    availabilityOf({ states: names.map((word, at) => state(at * 100, word)), watched: always, from: 0, to: 1000 })
  expect(of('running', 'paused', 'running', 'stopped')).toMatchObject({ stops: 1, pauses: 1 })
  expect(of('running', 'paused', 'stopped')).toMatchObject({ stops: 1, pauses: 1 })
})

test('time without readings is unknown, unless the start time shows that the guest kept running', () => {
  const watched = [
    { at: 0, until: 200 },
    { at: 500, until: 1000 },
  ]
  const of = (word: string) => availabilityOf({ states: [state(0, word)], watched, from: 0, to: 1000 })
  expect(of('running')).toMatchObject({ upSec: 1000, unknownSec: 0 })
  expect(of('stopped')).toMatchObject({ downSec: 700, unknownSec: 300 })
  expect(of('available')).toMatchObject({ upSec: 700, unknownSec: 300 })
})

test('unknown time counts as neither up nor down, and time after a removal does not count', () => {
  const states = [state(0, 'running'), state(100, 'node-offline'), state(200, 'gone'), state(900, 'running')]
  expect(availabilityOf({ states, watched: always, from: 0, to: 1000 })).toMatchObject({
    upSec: 200,
    downSec: 0,
    unknownSec: 100,
  })
})
