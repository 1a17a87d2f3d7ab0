import type { FirewallEntry } from '@steward/verdicts/firewall'
import { assert, expect, test } from 'vitest'
import { datacenterTarget } from '../shared/firewall/read-config.ts'
import { combine, readerFor } from '../testing/situation.ts'
import { testSkipping, testVerify } from '../testing/step-tables.ts'
import { plannedStep, testGuard } from '../testing/tables.ts'
import { findObstacle, writeSteps } from './steps.ts'
import { accessFrom, firewallOf, protectedCluster } from './testing/situation.ts'
import { reverseOf, type FirewallWrite } from './writes.ts'

const user = '10.8.0.2'
const fromVpn = (settings: Record<string, string> = {}) =>
  combine(
    protectedCluster,
    accessFrom('192.0.2.20', user),
    firewallOf('datacenter', {
      'ipset.management': '[management]\n10.8.0.0/24',
      'ipset.blacklist': '[blacklist]',
      ...settings,
    }),
  )
const add = (set: string, cidr: string, more: FirewallEntry = {}): FirewallWrite => ({
  section: `ipset/${set}`,
  from: null,
  to: { cidr, ...more },
})
const addRule = (enable: string): FirewallWrite => ({
  section: 'rules',
  from: null,
  to: { type: 'in', action: 'DROP', enable },
  rule: { list: [], position: 0, newPosition: 0 },
})
const andBack = (write: FirewallWrite) => [write, reverseOf(write)]
const lab = add('blacklist', '10.9.0.1')

test.each<[string, FirewallWrite[], boolean]>([
  ['a rule that is removed again', andBack(addRule('1')), true],
  ['the same while it is disabled', andBack(addRule('0')), false],
  [
    'an alias that is removed again',
    andBack({ section: 'aliases', from: null, to: { name: 'local_network', cidr: user } }),
    true,
  ],
  [
    'an address that is removed before its replacement is added',
    [reverseOf(add('management', '10.8.0.0/24')), add('management', user)],
    true,
  ],
  ['the other way round', [add('management', user), reverseOf(add('management', '10.8.0.0/24'))], false],
  [
    'a network whose exception comes later',
    [add('blacklist', '10.0.0.0/8'), add('blacklist', user, { nomatch: '1' })],
    true,
  ],
  ['the last of several addresses', [lab, add('blacklist', user)], true],
  ['a harmless last write', [add('blacklist', user), addRule('0')], true],
])('every state between the writes is checked: %s', async (_, writes, isCut) => {
  expect((await findObstacle(readerFor(fromVpn()), datacenterTarget, writes))?.key).toBe(
    isCut ? 'firewall.cuts' : undefined,
  )
})

test('the first write is refused for a later one, even if it has no effect itself', async () => {
  const [first] = writeSteps(datacenterTarget, [addRule('0'), add('blacklist', user)])
  expect(await first?.guard?.(readerFor(fromVpn()))).toMatchObject({ key: 'firewall.cuts' })
})

test('the undo of a later write is checked too', async () => {
  const undo = writeSteps(datacenterTarget, [lab, add('management', '10.8.0.0/24')])[1]?.undo
  assert(typeof undo === 'object' && 'act' in undo)
  expect(await undo.guard?.(readerFor(fromVpn()))).toMatchObject({ key: 'firewall.cuts' })
})

const twoWrites = combine(fromVpn(), { input: { lines: { 'alias.lab': '10.9.0.1', rules: 'IN DROP -source lab' } } })
const afterFirst = fromVpn({ 'alias.lab': '10.9.0.1' })
testGuard('firewall-put-back', 'write-2', { ...twoWrites, atStep: afterFirst }, [
  ['the new alias is changed to the user', fromVpn({ 'alias.lab': user }), 'firewall.cuts'],
])
testVerify('firewall-put-back', 'write-1', twoWrites, [
  ['nothing was stored', {}, 'fails'],
  ['the alias exists', afterFirst, 'succeeds'],
])
testSkipping('firewall-put-back', 'write-1', twoWrites, [['the alias is missing', {}, 'runs']])

test('options are written with their digest', async () => {
  const situation = combine(protectedCluster, {
    input: { policy_in: 'REJECT' },
    'GET /cluster/firewall/options': { enable: 1, digest: 'd7' },
  })
  const step = await plannedStep('firewall-options', 'write-1', situation)
  expect(await step.digest?.(readerFor(situation))).toBe('d7')
})
