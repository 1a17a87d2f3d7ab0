import { expect, test } from 'vitest'
import { PveError } from '@steward/pve-client'
import { trustCertificate } from './address-trust.ts'

const refusal = new PveError({ kind: 'unauthorized', reason: '', call: 'version', path: '/version' })
const cluster = { record: { endpoints: [] }, reader: () => null, api: () => ({ call: () => Promise.reject(refusal) }) }
function useCode(code: string) {
  throw new Error(`${code} is wrong`)
}

test.each([
  ['a ticket of root that PVE refuses', { rootTicket: {} }, 'does not know this certificate'],
  ['a wrong code', { proof: { code: 'ABCD' } }, 'ABCD is wrong'],
])('%s does not confirm a new certificate', async (_, given, message) => {
  const deps = { cluster, useCode, ...given } as never
  await expect(trustCertificate({ host: '127.0.0.1' } as never, 'new', deps)).rejects.toThrow(message)
})
