import { expect, test } from 'vitest'
import { createRedactor } from './redact.ts'

test('hidden guests and storages are removed from every text of a finding', () => {
  const byId = (...rows: Record<string, string>[]) => new Map(rows.map((row) => [row['id'], row]))
  const own = { id: '101', name: 'web' }
  const all = { guests: byId(own, { id: '102', name: 'mail' }), storages: byId({ id: 'ash/nas', storage: 'nas' }) }
  const redactor = createRedactor(all as never, { guests: byId(own), storages: byId() } as never, [])
  const finding = (text: string, vmid: unknown) => ({
    params: { text, vmid, guest: vmid, other: vmid, first: vmid, count: 102 },
    evidence: [{ what: text, value: text, call: text }],
    snooze: { reason: text },
    onPurpose: { reason: text },
  })
  expect(redactor.finding(finding('web 101, mail on nas:vm-102-disk-0', 102) as never)).toEqual(
    finding('web 101, … on …:vm-…-disk-0', '…'),
  )
})
