import { noQuorum } from '../testing/rows.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks } from '../testing/tables.ts'

const matcher = (target: string): Situation => ({
  'GET /cluster/notifications/endpoints/webhook': [],
  'GET /cluster/notifications/matchers': [{ name: 'steward-all', target: [target] }],
})

testChecks('pve-notifications', { input: { url: 'http://steward.example/hook' }, ...matcher('steward') }, [
  noQuorum,
  ['a matcher of that name sends elsewhere', matcher('mail-to-root'), 'notify.taken'],
])
