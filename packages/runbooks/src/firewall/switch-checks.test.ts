import { cardsOf } from '@steward/verdicts/firewall'
import { expect, test } from 'vitest'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testSkipping, testSteps, testVerify } from '../testing/step-tables.ts'
import { planIn, plannedStep } from '../testing/tables.ts'
import { accessFrom, firewallOf, protectedCluster } from './testing/situation.ts'

const off = (level: Parameters<typeof firewallOf>[0], more = {}) => firewallOf(level, { enable: '0', ...more })
const hosts = await readerFor(protectedCluster).firewall.hosts()
const config = { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
const cardOff = {
  config,
  'firewall.hosts': { ...hosts, guests: hosts.guests.map((guest) => ({ ...guest, cards: cardsOf(config) })) },
}

test.each<[string, boolean, Situation, string]>([
  ['datacenter', false, {}, 'opens-everything'],
  ['datacenter', true, off('datacenter'), 'has-trial closes-nodes filters-guests'],
  ['datacenter', true, { ...off('datacenter', { policy_in: 'ACCEPT' }), ...off('guest') }, 'has-trial'],
  ['datacenter', true, { ...off('datacenter'), ...cardOff }, 'has-trial closes-nodes'],
  ['node/cedar', false, {}, 'opens'],
  ['node/cedar', true, off('nodes'), 'closes-nodes'],
  ['guest/101', true, { ...off('guest'), ...off('datacenter') }, 'no-effect'],
  ['guest/101', true, { ...off('guest'), ...cardOff }, 'no-card'],
  ['guest/101', true, off('guest', { rules: 'OUT ACCEPT\nIN DROP\n|IN ACCEPT' }), 'closes-guest-fully'],
  ['guest/101', true, off('guest', { rules: 'OUT ACCEPT\nIN SSH(ACCEPT)' }), 'closes-guest'],
  ['guest/101', true, off('guest', { policy_in: 'ACCEPT' }), ''],
])('setting the firewall of %s to %s says what it opens or closes (%#)', async (scope, enable, more, expected) => {
  const { checks } = (await planIn('firewall-switch', combine(protectedCluster, more, { input: { scope, enable } })))
    .plan
  const own = checks.filter(({ id }) => ['switch', 'trial', 'services', 'guests'].includes(id))
  expect(own.map(({ says }) => says.key.replace('firewall.', '')).join(' ')).toBe(expected)
})

const enabling = combine(protectedCluster, off('datacenter'), { input: { enable: true } })
const inTrial = { ...firewallOf('datacenter', { enable: '1000' }), 'GET /nodes/{node}/time': { time: 1030 } }
const fromVpn = { ...accessFrom('192.0.2.20', '10.8.0.2'), input: { keepAccess: true } }

testSteps('firewall-switch', enabling, [
  [
    'one node of three uses nftables',
    { 'GET /nodes/{node}/firewall/options': ({ node }) => ({ nftables: Number(node === 'cedar') }) },
    'write-1',
  ],
])
testVerify('firewall-switch', 'access', { ...enabling, 'GET /nodes/{node}/time': { time: 1030 } }, [
  ['the trial has ended', {}, 'fails'],
])
testVerify('firewall-switch', 'keep', enabling, [
  ['it is still on trial', inTrial, 'fails'],
  ['it is on for good', firewallOf('datacenter'), 'succeeds'],
])
testSkipping('firewall-switch', 'keep', enabling, [['it is still on trial', inTrial, 'runs']])

test('the user has the minute of PVE’s trial to confirm', async () => {
  const { confirmation } = await plannedStep('firewall-switch', 'keep', enabling)
  expect(confirmation).toMatchObject({ withinSec: 60, since: 'trial' })
  expect(await confirmation?.over(readerFor(combine(enabling, inTrial)), false)).toBeNull()
  expect(await confirmation?.over(readerFor(enabling), false)).toMatchObject({ doubtful: false })
})

test('a failed trial is undone without asking, with the rules that were added for it', async () => {
  expect((await plannedStep('firewall-switch', 'trial', enabling)).undo).toMatchObject({ harmless: true })
  const { book, input, plan } = await planIn('firewall-switch', combine(enabling, fromVpn))
  expect(book.automaticRollback?.(input, plan.readings)).toMatchObject({ onFailureOf: ['access', 'keep'] })
})
