import { expect, test } from 'vitest'
import { now, paramsOf, subjectsOf, testReading } from '../../testing/inputs.ts'
import { ownTokenExpiring } from './own-token-expiring.ts'

const day = 86_400
const facts = (expire: number, tokenid = 'steward-ups-1') => ({
  users: testReading([{ userid: 'root@pam', tokens: [{ tokenid, expire }] }]),
})

test('reports a token of Steward from two weeks before its expiry on', () => {
  expect(subjectsOf(ownTokenExpiring, facts(now + 15 * day))).toEqual([])
  expect(paramsOf(ownTokenExpiring, facts(now + 14 * day))).toEqual({ token: 'root@pam!steward-ups-1', days: 14 })
  expect(paramsOf(ownTokenExpiring, facts(now - day))).toMatchObject({ days: 0 })
})

test('accepts a token without an expiry, a disabled one, and those of others', () => {
  for (const accepted of [facts(0), facts(1), facts(now + day, 'terraform')])
    expect(subjectsOf(ownTokenExpiring, accepted)).toEqual([])
})
