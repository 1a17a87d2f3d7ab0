import { expect, test, vi } from 'vitest'
import { trustCertificate } from './address-trust.ts'

const probeCertificate = vi.hoisted(() => vi.fn())
vi.mock('@steward/pve-client', async (original) => ({ ...(await original<object>()), probeCertificate }))

const cluster = { record: { endpoints: [] }, reader: () => null } as never
const deps = { cluster, proof: undefined, useCode: () => {}, isTerminal: false, rootTicket: null }

test.each([
  ['pve.example.org', { trustedBySystem: true, fingerprint: 'new' }, 'trusted'],
  ['pve.example.org', { trustedBySystem: true, fingerprint: 'other' }, 'proof-needed'],
  ['pve.example.org', { trustedBySystem: false, fingerprint: 'new' }, 'proof-needed'],
  ['127.0.0.1', { trustedBySystem: true, fingerprint: 'new' }, 'proof-needed'],
])('if %s presents %j, the submitted fingerprint is %s', async (host, presented, expected) => {
  probeCertificate.mockResolvedValue(presented)
  const endpoint = { host, port: 8006, node: 'pve', fingerprint: 'old', from: 'person' } as const
  const outcome = await trustCertificate(endpoint, 'new', deps).then(
    () => 'trusted',
    ({ code }) => code,
  )
  expect(outcome).toBe(expected)
})
