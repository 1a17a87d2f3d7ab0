import type { UpsReading } from '@steward/contracts'
import { expect, test } from 'vitest'
import {
  advanceHistory,
  canWaitLonger,
  emptyHistory,
  historyAfterRestart,
  mayStartAgain,
  shutdownReasonOf,
} from './power-policy.ts'
import { advanceRehearsal, beginRehearsal } from './rehearsal.ts'

const mains: UpsReading = {
  source: 'mains',
  isLow: false,
  isForced: false,
  isWorn: false,
  isDischarging: false,
  model: null,
  chargePercent: 100,
  loadPercent: 30,
  runtimeSec: 1500,
  untilLowSec: 1380,
}
const battery: UpsReading = { ...mains, source: 'battery' }
const automatic = { waitSec: 300, estimate: { expectedSec: 200, worstSec: 500, guestsSec: 100 } }
type Phase = [seconds: number, reading: UpsReading | null]

/** The facts after each reading, five seconds apart. */
function play(phases: Phase[], { history = emptyHistory, isRehearsal = false } = {}) {
  const readings = phases.flatMap(([seconds, reading]) => Array.from({ length: seconds / 5 }, () => reading))
  return readings.map((reading, index) => {
    history = advanceHistory(history, reading, index * 5)
    return { history, reading, automatic, isRehearsal, now: index * 5 }
  })
}
function firstShutdown(...args: Parameters<typeof play>) {
  const facts = play(...args).find(shutdownReasonOf)
  return facts ? `${shutdownReasonOf(facts)} at ${facts.now}` : null
}

test.each<[string, Phase[], string | null]>([
  ['a lasting outage', [[900, battery]], 'time at 300'],
  [
    'a flicker',
    [
      [10, { ...battery, untilLowSec: 60 }],
      [900, mains],
    ],
    null,
  ],
  [
    'two short outages',
    [
      [200, battery],
      [60, mains],
      [200, battery],
    ],
    null,
  ],
  [
    'a moment of mains power',
    [
      [200, battery],
      [10, mains],
      [200, battery],
    ],
    'time at 300',
  ],
  [
    'mains power at the end of the countdown',
    [
      [295, battery],
      [900, mains],
    ],
    null,
  ],
  ['a calibration', [[900, { ...mains, source: 'calibration', isLow: true }]], null],
  [
    'silence on mains power',
    [
      [10, mains],
      [900, null],
    ],
    null,
  ],
  [
    'silence after the mains have returned',
    [
      [60, battery],
      [5, mains],
      [900, null],
    ],
    null,
  ],
  [
    'silence on battery',
    [
      [60, battery],
      [900, null],
    ],
    'silent at 75',
  ],
  [
    'one lost answer',
    [
      [60, battery],
      [5, null],
      [900, battery],
    ],
    'time at 300',
  ],
  [
    'a low battery for a moment',
    [
      [5, { ...battery, isLow: true }],
      [60, battery],
    ],
    null,
  ],
  ['a low battery', [[60, { ...battery, isLow: true }]], 'low at 10'],
  ['a low battery on mains power', [[900, { ...mains, isLow: true }]], null],
  [
    'a runtime that only covers the shutdown',
    [
      [100, battery],
      [100, { ...battery, untilLowSec: 500 }],
    ],
    'time at 100',
  ],
  ['no runtime', [[900, { ...battery, untilLowSec: null }]], 'time at 300'],
  [
    'NUT’s own shutdown',
    [
      [20, mains],
      [20, { ...mains, isForced: true }],
    ],
    'forced at 20',
  ],
])('%s shuts down: %j', (_, phases, expected) => expect(firstShutdown(phases)).toBe(expected))

test('a forced shutdown that was carried out is not repeated after the boot', () => {
  const history = historyAfterRestart({ ...emptyHistory, forced: { since: -900, isHandled: true } }, 0)
  expect(
    firstShutdown(
      [
        [60, null],
        [60, { ...mains, isForced: true }],
      ],
      { history },
    ),
  ).toBeNull()
})

test('the countdown survives a restart, but not a long absence', () => {
  const outage = { since: -280, isOnBattery: true, extraSec: 0, isCancelled: false, isRequested: false }
  const after = (seenAt: number) => ({
    history: historyAfterRestart({ ...emptyHistory, outage: { ...outage, seenAt } }, 0),
  })
  expect(firstShutdown([[60, battery]], after(-20))).toBe('time at 20')
  expect(firstShutdown([[200, null]], after(-200))).toBeNull()
})

test('in a rehearsal only a low battery shuts down', () => {
  expect(
    firstShutdown(
      [
        [400, battery],
        [20, null],
        [20, { ...battery, isLow: true }],
      ],
      { isRehearsal: true },
    ),
  ).toBe('low at 430')
})

test.each([
  [1100, true],
  [1099, false],
  [null, false],
])('with %s s until the battery is low, waiting longer is offered: %s', (untilLowSec, isOffered) => {
  expect(play([[5, { ...battery, untilLowSec }]]).map(canWaitLonger)).toEqual([isOffered])
})

test.each<[Partial<UpsReading>, number | undefined]>([
  [{}, 180],
  [{ isForced: true }, undefined],
  [{ untilLowSec: 499, chargePercent: 40 }, undefined],
  [{ untilLowSec: 499 }, 180],
  [{ untilLowSec: null, chargePercent: 79 }, undefined],
  [{ untilLowSec: null, chargePercent: null }, 1860],
])('when the mains return after a minute with %j, the guests start again at %s', (values, at) => {
  expect(
    play([
      [60, battery],
      [2000, { ...mains, ...values }],
    ]).find(mayStartAgain)?.now,
  ).toBe(at)
})

test.each<[Phase[], string[] | null, string]>([
  [
    [
      [20, mains],
      [30, battery],
      [5, mains],
    ],
    [],
    'passed',
  ],
  [
    [
      [30, battery],
      [5, mains],
    ],
    ['nas'],
    'unreachable',
  ],
  [
    [
      [5, battery],
      [5, mains],
    ],
    null,
    'too-short',
  ],
  [[[20, { ...mains, isDischarging: true }]], null, 'reported-as-mains'],
  [[[60, null]], null, 'silent'],
  [[[1000, mains]], null, 'not-noticed'],
  [[[700, battery]], [], 'too-long'],
])('a rehearsal with %#: %j lost ends as %s', (phases, unreachable, result) => {
  const end = play(phases).reduce((last, facts) => (last.endedAt === null ? advanceRehearsal(last, facts) : last), {
    ...beginRehearsal(0),
    unreachable,
  })
  expect(end.failure ?? end.state).toBe(result)
})
