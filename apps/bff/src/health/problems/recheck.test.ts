import { expect, test } from 'vitest'
import { readingsToRecheck } from './recheck.ts'

const withRules = (...rules: object[]) => ({ value: { config: { rules } } })
const firewalls = {
  nodeFirewalls: { read: new Map([['alder', withRules()]]) },
  guestFirewalls: {
    read: new Map([
      ['100', withRules()],
      ['101', withRules({ action: 'ACCEPT' })],
    ]),
  },
}
const targetsOf = (finding: object) =>
  readingsToRecheck(
    [{ state: 'open', severity: 'warning', params: {}, ...finding } as never],
    firewalls as never,
    0,
  ).map(({ round, target }) => `${round} ${target}`)

test('reads both guests that share an address', () => {
  const finding = {
    rule: 'cloud-init-address-duplicate',
    subject: { kind: 'guest', id: '101' },
    params: { other: '100' },
  }
  expect(targetsOf(finding)).toEqual(['guestConfigs 101', 'guestConfigs 100'])
})

test('reads the firewalls whose rules the datacenter does not apply', () => {
  const finding = { rule: 'firewall-rules-inactive', subject: { kind: 'cluster', id: 'firewall' } }
  expect(targetsOf(finding).slice(1)).toEqual(['guestFirewalls 101'])
})

test('the readings beyond the cap take turns', () => {
  const findings = [100, 101, 102, 103, 104, 105].map((id) => ({
    rule: 'mac-duplicate',
    state: 'open',
    subject: { kind: 'guest', id: String(id) },
    params: {},
    firstSeenAt: 0,
  }))
  const turns = [0, 60_000].map((now) =>
    readingsToRecheck(findings as never, firewalls as never, now)
      .map(({ target }) => target)
      .join(),
  )
  expect(turns).toEqual(['100,101,102,103,104', '100,101,102,103,105'])
})
