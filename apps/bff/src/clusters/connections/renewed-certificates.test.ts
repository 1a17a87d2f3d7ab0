import { expect, test } from 'vitest'
import type { StoredEndpoint } from '../../data/store/tables/connections.ts'
import { renewedCertificates } from './renewed-certificates.ts'

const pinned: StoredEndpoint = { node: 'pve', host: 'pve.example.org', port: 8006, fingerprint: 'AA', from: 'person' }
const renewed = async (more: Partial<StoredEndpoint>, trustedBySystem: boolean) => [
  ...(
    await renewedCertificates([{ ...pinned, ...more }], async () => ({ fingerprint: 'BB', trustedBySystem }))
  ).values(),
]

test('a new certificate is accepted if the system trusts it for the name', async () => {
  expect(await renewed({}, true)).toEqual(['BB'])
})

test('an untrusted certificate, an IP address and a removed node still need a user', async () => {
  expect(await renewed({}, false)).toEqual([])
  expect(await renewed({ host: '192.0.2.1' }, true)).toEqual([])
  expect(await renewed({ removedAt: 1 }, true)).toEqual([])
})

test('an address that does not respond keeps its certificate', async () => {
  expect((await renewedCertificates([pinned], () => Promise.reject(new Error('refused')))).size).toBe(0)
})
