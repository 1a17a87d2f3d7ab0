import { rules } from '@steward/diagnostics'
import { en } from '@steward/diagnostics/messages/en'
import { findRunbook, configFixesByRule, offersByGuide, offersFor, offerTitle } from '@steward/runbooks'
import { describe, expect, test } from 'vitest'

const guides = new Set(
  Object.keys(en.guides).flatMap((key) => (key.endsWith('.title') ? [key.slice(0, -'.title'.length)] : [])),
)
const subject = { kind: 'guest', id: '105/lock' } as const
/** The rules that lead to this guide; none for the answer to "why is it stuck?". */
const rulesOf = (guide: string) => rules.filter((rule) => rule.fix === guide).map((rule) => rule.id)

describe('each offered fix exists:', () => {
  test.each(Object.keys(offersByGuide))('%s is a guide, and its runbooks accept the offered input', (guide) => {
    expect(guides).toContain(guide)
    const given = [undefined, ...rulesOf(guide)].map((rule) => ({
      guide,
      subject,
      params: { count: 1, snapshots: 'before-update' },
      ...(rule !== undefined && { rule }),
    }))
    const offers = given.flatMap(offersFor)
    expect(offers.length).toBeGreaterThan(0)
    for (const { runbook, input } of offers) {
      expect(input).toMatchObject({ vmid: 105 })
      expect(findRunbook(runbook)?.input.safeParse(input), `${runbook} ${JSON.stringify(input)}`).toMatchObject({
        success: true,
      })
    }
  })

  test.each(Object.keys(configFixesByRule))('%s is a rule whose guide offers its fix', (rule) => {
    const found = rules.find((one) => one.id === rule)
    expect(found).toBeDefined()
    expect(offersFor({ guide: found?.fix ?? '', subject, rule })).toContainEqual({
      runbook: 'guest-fix',
      input: { vmid: 105, rule },
    })
  })
})

test('a stopped service can be started on its node if the list of services has it', () => {
  const given = { guide: 'repair-service', subject: { kind: 'node', id: 'pve2/api' } } as const
  const [offer, ...more] = offersFor({ ...given, params: { node: 'pve2', service: 'pve-cluster' } })
  expect(more).toEqual([])
  expect(offer).toEqual({ runbook: 'node-start-service', input: { node: 'pve2', service: 'pve-cluster' } })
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

test("an offer is shown with the guest's name before it is planned", () => {
  const offers = Object.keys(offersByGuide).flatMap((guide) =>
    [undefined, ...rulesOf(guide)].flatMap((rule) =>
      offersFor({ guide, subject, params: { count: 1, snapshots: 'x1' }, ...(rule !== undefined && { rule }) }),
    ),
  )
  const unsaid = offers.filter((offer) => offerTitle(offer, 'web').key === 'offer.any')
  expect(unsaid).toEqual([])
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
