import { expect, test } from 'vitest'
import { type ApplicationLine, groupApplications, isPreselected, mayJoinBatch, mayUpdate } from './groups.ts'

const line = (name: string, more: object = {}) =>
  ({
    name,
    guest: { state: 'running' },
    mayConfigure: true,
    update: 'available',
    isHeldBack: false,
    coverage: { outside: [] },
    last: null,
    ...more,
  }) as unknown as ApplicationLine

test('an application only counts as up to date after a check, and while its guest runs', () => {
  const groups = groupApplications([
    line('newer'),
    line('updating', { update: 'not-checked', last: { outcome: null } }),
    line('current', { update: 'up-to-date' }),
    line('off', { update: 'up-to-date', guest: { state: 'stopped' } }),
    line('limited', { update: 'not-checked' }),
    line('pinned', { update: 'pinned' }),
    line('edited', { update: 'left-alone' }),
  ])
  expect(Object.entries(groups).map(([group, lines]) => `${group}: ${lines.map(({ name }) => name).join()}`)).toEqual([
    'waiting: newer,updating',
    'upToDate: current',
    'unchecked: off,limited',
    'excluded: pinned,edited',
  ])
})

test.each([
  ['with all its data in the snapshot', {}, [true, true, true]],
  ['with data on a share', { coverage: { outside: [{ reason: 'share' }] } }, [true, true, false]],
  ['without a known coverage', { coverage: null }, [true, true, false]],
  ['after a failed update', { isHeldBack: true }, [true, false, true]],
  ['of another user', { mayConfigure: false }, [false, false, true]],
])('whether one %s has its own plan, joins a batch, and is ticked', (_, more, expected) => {
  expect([mayUpdate, mayJoinBatch, isPreselected].map((holds) => holds(line('notes', more)))).toEqual(expected)
})
