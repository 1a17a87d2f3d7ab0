import { expect, test } from 'vitest'
import { findingsOf, now, subjectsOf } from '../../testing/inputs.ts'
import { certificateInputs } from '../../testing/maintenance.ts'
import { certificateExpiring } from './certificate-expiring.ts'

const day = 86_400
const of = (notafter: number | undefined) => certificateInputs([{ filename: 'pveproxy-ssl.pem', notafter }])
const living = (filename: string, days: number, left: number) =>
  certificateInputs([{ filename, notbefore: now + (left - days) * day, notafter: now + left * day }])

test('reports a certificate from the threshold on', () => {
  expect(subjectsOf(certificateExpiring, of(now + 31 * day))).toEqual([])
  expect(findingsOf(certificateExpiring, of(now + 30 * day))[0]).toMatchObject({
    severity: 'notice',
    params: { node: 'alder', file: 'pveproxy-ssl.pem', days: 30 },
  })
  expect(findingsOf(certificateExpiring, of(now + 8 * day))[0]?.severity).toBe('notice')
  expect(findingsOf(certificateExpiring, of(now + 7 * day))[0]?.severity).toBe('warning')
})

test('leaves expired certificates to their own rule', () => {
  expect(subjectsOf(certificateExpiring, of(now))).toEqual([])
})

test('accepts self-signed certificates', () => {
  const own = certificateInputs([
    { filename: 'pve-ssl.pem', issuer: '/CN=x', subject: '/CN=x', notafter: now + 400 * day },
  ])
  expect(subjectsOf(certificateExpiring, own)).toEqual([])
})

test('reports nothing for a missing date', () => {
  expect(subjectsOf(certificateExpiring, of(undefined))).toEqual([])
})

test('ignores certificates that PVE will still renew', () => {
  expect(subjectsOf(certificateExpiring, living('pve-ssl.pem', 730, 14))).toEqual([])
  expect(subjectsOf(certificateExpiring, living('pve-ssl.pem', 730, 12))).toHaveLength(1)
  expect(subjectsOf(certificateExpiring, living('pveproxy-ssl.pem', 90, 29))).toEqual([])
  expect(subjectsOf(certificateExpiring, living('pveproxy-ssl.pem', 90, 27))).toHaveLength(1)
  expect(subjectsOf(certificateExpiring, living('pveproxy-ssl.pem', 45, 15))).toEqual([])
  expect(subjectsOf(certificateExpiring, living('pveproxy-ssl.pem', 45, 12))).toHaveLength(1)
  // An uploaded certificate is not renewed automatically.
  expect(subjectsOf(certificateExpiring, living('pveproxy-ssl.pem', 365, 29))).toHaveLength(1)
})
