import type { FindingRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { createMask, withoutFreeText } from './mask.ts'

const row = {
  subject: { kind: 'node', id: 'attic' },
  params: { node: 'attic', name: 'tax-2025', nodes: 'attic, cellar', percent: 3 },
  evidence: [{ what: 'comment', value: 'call Anna', call: '', readAt: null }],
  snooze: { until: 1, reason: 'Anna is away', by: 'lena@pve' },
  onPurpose: null,
} as unknown as FindingRow

test.each([
  ['fd00:10::a1 and 2a02:8108:1:2:3:4:5:6', '2001:db8::1 and 2001:db8::1'],
  ['fe80::1%vmbr0', '2001:db8::1'],
  ['at 12:34:56, 2026-01-02T10:20:30.000Z', 'at 12:34:56, 2026-01-02T10:20:30.000Z'],
  ['10.1.2.3 BC:24:11:00:11:22', '192.0.2.1 AA:BB:CC:DD:EE:FF'],
  ['lxc.mount.entry on lxc.example.org', 'lxc.mount.entry on host-1'],
  ['pve-ssl.pem from download.proxmox.com', 'pve-ssl.pem from download.proxmox.com'],
])('%s becomes %s', (text, masked) => {
  expect(createMask([])(text)).toBe(masked)
})

test('names, accounts and hosts go, and the same one is always the same', () => {
  const masked = createMask([row])(
    'tax-2025 on attic, cellar: lena@pve!x via nas.example.org, again nas.example.org; attics',
  )
  expect(masked).not.toMatch(/tax-2025|attic\b|cellar|lena|example/)
  expect(masked).toContain('attics')
  const hosts = masked.match(/host-\d+/g) ?? []
  expect(hosts).toHaveLength(2)
  expect(new Set(hosts).size).toBe(1)
})

test('text that users wrote is masked', () => {
  expect(JSON.stringify(withoutFreeText(row))).not.toMatch(/Anna|lena/)
})
