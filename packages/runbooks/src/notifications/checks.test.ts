import { noQuorum } from '../testing/rows.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks } from '../testing/tables.ts'

const matcher = (target: string): Situation => ({
  'cluster.notifications': { webhooks: [], matchers: [{ name: 'steward-all', targets: [target] }] },
})

testChecks('pve-notifications', { input: { url: 'http://steward.example/hook' }, ...matcher('steward') }, [
  noQuorum,
  ['a matcher of that name sends elsewhere', matcher('mail-to-root'), 'notify.taken'],
])
