import { expect, test } from 'vitest'
import { firewallsOf } from '../../testing/firewall.ts'
import { findingsOf } from '../../testing/inputs.ts'
import { firewallRuleInvalid } from './firewall-rule-invalid.ts'

const rules = 'IN ACCEPT -source dc/office'

test.each([
  [{ guest: { rules } }, ['guest/100']],
  [{ guest: { rules }, datacenter: { 'alias.Office': '10.0.0.1' } }, []],
  [{ guest: { rules: `|${rules}` } }, []],
  [{ node: { rules: 'GROUP gone' } }, ['node/alder']],
  [{ datacenter: { 'ipset.lab': '[lab]\noffice' } }, ['datacenter']],
])('%j has skipped entries in %j', (files, scopes) => {
  expect(findingsOf(firewallRuleInvalid, firewallsOf(files)).map(({ params }) => params['scope'])).toEqual(scopes)
})
