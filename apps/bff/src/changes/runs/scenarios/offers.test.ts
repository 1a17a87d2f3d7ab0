import { rules } from '@steward/diagnostics'
import { configFixesByRule, offerTitle } from '@steward/runbooks'
import { describe, expect, test } from 'vitest'
import { offersFor as repairsFor } from '../../../health/problems/offers.ts'

const subject = { kind: 'guest', id: '105/lock' } as const
const offersFor = (request: Parameters<typeof repairsFor>[0]) =>
  repairsFor(request).map(({ runbook, input }) => ({ runbook, input }))

describe('each offered fix exists:', () => {
  test.each([
    ['end-waiting-shutdown', 'guest-rescue'],
    ['protect-former-backups', 'backup-protect-former'],
    ['clear-left-over-lock', 'guest-clear-lock'],
    ['unmount-container', 'guest-clear-lock'],
    ['unmount-mounted', 'guest-clear-lock'],
    ['remove-half-made-guest', 'guest-delete'],
    ['remove-half-made', 'guest-delete'],
    ['resume-hibernated', 'guest-power'],
    ['resume-hibernated-guest', 'guest-power'],
    ['make-room-and-resume', 'guest-power'],
    ['resume-after-io-error', 'guest-power'],
    ['stop-frozen-guest', 'guest-rescue'],
    ['end-frozen-guest', 'guest-rescue'],
    ['end-shut-guest', 'guest-power'],
    ['restart-broken-guest', 'guest-rescue'],
    ['resume-paused', 'guest-power'],
    ['resume-or-stop', 'guest-power'],
    ['restart-service', 'guest-power'],
    ['check-start', 'guest-power'],
    ['reset-ha-error', 'ha-clear-error'],
    ['clear-ha-error', 'ha-clear-error'],
    ['install-guest-agent', 'guest-agent'],
    ['regenerate-cloud-init', 'guest-cloudinit'],
    ['install-agent-in-clones', 'guest-cloudinit-custom'],
    ['apply-pending-changes', 'guest-power'],
    ['update-guest', 'guest-update'],
    ['make-like-template', 'guest-like-template'],
    ['fix-boot-order', 'guest-boot-order'],
  ])('the guide %s offers %s, with a title of its own', (guide, runbook) => {
    const [offer] = repairsFor({ guide, subject })
    expect(offer).toMatchObject({ runbook, input: { vmid: 105 } })
    expect(offer && offerTitle(offer, 'web').key).not.toMatch(/^offer\.(any|repair)$/)
  })

  test.each(Object.keys(configFixesByRule))('%s is a rule whose guide offers its fix', (rule) => {
    const found = rules.find((candidate) => candidate.id === rule)
    expect(found).toBeDefined()
    expect(offersFor({ guide: found?.fix ?? '', subject, rule })).toContainEqual({
      runbook: 'guest-fix',
      input: { vmid: 105, rule },
    })
  })
})

test('a stopped service can be started on its node if the list of services has it', () => {
  const given = { guide: 'repair-service', subject: { kind: 'node', id: 'pve2/api' } } as const
  const [offer, ...more] = repairsFor({ ...given, params: { node: 'pve2', service: 'pve-cluster' } })
  expect(more).toEqual([])
  expect(offer).toMatchObject({ runbook: 'node-start-service', input: { node: 'pve2', service: 'pve-cluster' } })
  expect(offer && offerTitle(offer, 'pve2').key).toBe('service.title')
  expect(offersFor({ ...given, params: { service: 'syslog' } })).toEqual([])
})

test('problems that no configuration change fixes, and those not about a guest, offer no run', () => {
  expect(offersFor({ guide: 'adjust-disk-options', subject, rule: 'disk-on-ide' })).toEqual([])
  expect(offersFor({ guide: 'install-guest-agent', subject: { kind: 'node', id: '105' } })).toEqual([])
  expect(offersFor({ guide: 'restore-quorum', subject })).toEqual([])
  expect(offersFor({ guide: 'ask-why-stuck', subject, rule: 'lock-owner-unseen' })).toEqual([])
  const several = { count: 2, snapshots: 'one, two' }
  expect(offersFor({ guide: 'remove-unfinished-snapshot', subject, params: several })).toEqual([])
})

test('a hanging shutdown offers Force stop, also after it has timed out', () => {
  const given = { guide: 'shut-down-otherwise', subject, rule: 'shutdown-stuck' }
  expect(offersFor(given)[0]).toEqual({ runbook: 'guest-rescue', input: { vmid: 105, after: 'off' } })
  expect(offersFor({ ...given, params: { context: 'ended' } })).toEqual([
    { runbook: 'guest-power', input: { vmid: 105, action: 'stop' } },
  ])
})

test('an unfinished snapshot is deleted without force first', () => {
  const offers = offersFor({ guide: 'remove-unfinished-snapshot', subject, params: { count: 1, snapshots: 'x1' } })
  expect(offers.map(({ input }) => input)).toEqual([
    { vmid: 105, name: 'x1' },
    { vmid: 105, name: 'x1', force: true },
  ])
})

test('pending network changes can be applied or discarded where they are reported', () => {
  const subject = { kind: 'node' as const, id: 'pve2' }
  expect(offersFor({ guide: 'apply-network', subject }).map(({ runbook }) => runbook)).toEqual([
    'network-apply',
    'network-discard',
  ])
})

test('a guest that does not shut down is offered a forced stop where earlier releases offered it', () => {
  const given = { guide: 'ask-why-stuck', subject: { kind: 'guest', id: '105' }, rule: 'shutdown-stuck' } as const
  expect(offersFor(given)).toEqual([
    { runbook: 'guest-rescue', input: { vmid: 105, after: 'off' } },
    { runbook: 'guest-rescue', input: { vmid: 105, after: 'start' } },
  ])
})
