import { expect, test } from 'vitest'
import { inputsOf, subjectsOf, testReading } from '../../testing/inputs.ts'
import { boardPageDown } from './board-page-down.ts'

const facts = (state: 'up' | 'down' | 'starting', isOff = false) => ({
  tilePages: testReading([
    { tile: 'a', name: 'Photos', url: 'http://a.lan/', check: { state, status: 502, since: 1 }, isOff },
  ]),
})

test('reports a URL that is down, unless a guest of its tile does not run', () => {
  expect(subjectsOf(boardPageDown, facts('down'))).toEqual(['steward/boards/a'])
  expect(subjectsOf(boardPageDown, facts('down', true))).toEqual([])
  expect(subjectsOf(boardPageDown, facts('up'))).toEqual([])
})

test('is only resolved when the URL answers', () => {
  const subject = { kind: 'steward', id: 'boards/a' } as const
  const ends = [facts('up'), facts('starting'), facts('down', true)].map((given) =>
    boardPageDown.whenAbsent?.({ subject, inputs: inputsOf(given) }),
  )
  expect(ends).toEqual(['gone', 'unchecked', 'obsolete'])
})
