import { expect, test } from 'vitest'
import { findingsOf, now, subjectsOf } from '../../testing/inputs.ts'
import { certificateInputs } from '../../testing/maintenance.ts'
import { certificateExpired } from './certificate-expired.ts'

const day = 86_400
const file = (filename: string, notafter: number | undefined) => ({ filename, notafter })

test('reports a certificate from the second of its end', () => {
  expect(subjectsOf(certificateExpired, certificateInputs([file('pve-ssl.pem', now + 1)]))).toEqual([])
  expect(findingsOf(certificateExpired, certificateInputs([file('pve-ssl.pem', now - 2 * day)]))).toMatchObject([
    { severity: 'critical', subject: { id: 'alder/pve-ssl.pem' }, params: { node: 'alder', days: 2 } },
  ])
  expect(subjectsOf(certificateExpired, certificateInputs([file('pve-ssl.pem', now)]))).toHaveLength(1)
})

test('has a lower severity for browser certificates, and checks the authority once for all nodes', () => {
  const files = [file('pveproxy-ssl.pem', now - day), file('pve-root-ca.pem', now - day)]
  const found = findingsOf(certificateExpired, certificateInputs(files, ['alder', 'birch']))
  expect(found.map((finding) => [finding.subject.id, finding.severity])).toEqual([
    ['alder/pveproxy-ssl.pem', 'warning'],
    ['pve-root-ca.pem', 'critical'],
    ['birch/pveproxy-ssl.pem', 'warning'],
  ])
})

test('reports nothing for missing dates and files', () => {
  expect(subjectsOf(certificateExpired, certificateInputs([file('pve-ssl.pem', undefined)]))).toEqual([])
  expect(subjectsOf(certificateExpired, certificateInputs([]))).toEqual([])
})
