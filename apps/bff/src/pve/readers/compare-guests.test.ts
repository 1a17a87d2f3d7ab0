import { expect, test } from 'vitest'
import { isAnotherGuest, type Cause } from './compare-guests.ts'

const container = (values: object) => ({ kind: 'lxc' as const, name: 'web', config: JSON.stringify(values) })
const web = { hostname: 'web', net0: 'name=eth0,hwaddr=BC:24:11:00:00:01' }
const [first, second] = [{ meta: `uid=${'a'.repeat(20)}` }, { meta: `uid=${'b'.repeat(20)}` }]

test.each<[string, object, object, Cause, boolean]>([
  ['gains a uid', web, { ...web, ...first }, 'unobserved', false],
  ['has nothing to compare but gains a uid', {}, first, 'unobserved', false],
  ['has another uid, and the same name and address', { ...web, ...first }, { ...web, ...second }, 'changed', true],
  [
    'keeps its uid under another name and address',
    { ...web, ...first },
    { hostname: 'db', ...first },
    'removed',
    false,
  ],
])('whether a container that %s is another guest', (_, before, now, cause, expected) => {
  expect(isAnotherGuest(container(before), container(now), cause)).toBe(expected)
})
