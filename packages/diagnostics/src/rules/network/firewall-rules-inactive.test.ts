import { expect, test } from 'vitest'
import { firewallsOf } from '../../testing/firewall.ts'
import { findingsOf } from '../../testing/inputs.ts'
import { firewallRulesInactive } from './firewall-rules-inactive.ts'

const [rule, off] = [{ rules: 'IN SSH(ACCEPT)' }, { enable: '0' }]

test.each([
  [{ guest: rule }, []],
  [{ datacenter: off, guest: { ...off, rules: '|IN DROP' } }, []],
  [{ datacenter: off, node: rule, guest: { ...rule, ...off } }, [{ scope: 'datacenter', count: 2 }]],
  [{ datacenter: rule, node: off }, [{ scope: 'node/alder' }]],
  [{ guest: { ...rule, ...off } }, [{ scope: 'guest/100' }]],
  [{ guest: rule, card: 'firewall=0' }, [{ nic: 'net0' }]],
])('%j names the switches %j', (files, expected) => {
  expect(findingsOf(firewallRulesInactive, firewallsOf(files)).map(({ params }) => params)).toMatchObject(expected)
})
