import { expect, test } from 'vitest'
import { datacenterTarget } from '../../shared/firewall/read-config.ts'
import { countDone, writablePart } from './firewall.ts'

const withSet = (...cidrs: string[]) => ({ ipset: [{ name: 'home' }], 'ipset/home': cidrs.map((cidr) => ({ cidr })) })

test('an IP set is restored whatever the order of its addresses', () => {
  const wanted = writablePart(datacenterTarget, withSet('dc/desk', '192.0.2.7'))
  expect(countDone(datacenterTarget, wanted, withSet('192.0.2.7', 'dc/desk'))).toBe(3)
  expect(countDone(datacenterTarget, wanted, withSet('192.0.2.8'))).toBeNull()
})
