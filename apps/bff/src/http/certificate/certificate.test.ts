import { X509Certificate } from 'node:crypto'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { dayMs } from '../../runtime/clock.ts'
import { startTimeMs } from '../../testing/clock.ts'
import { createRootCertificate } from './authority.ts'
import { openOwnCertificate, serve, connectTrustingRoot } from './testing/helpers.ts'

/** Creates a data directory as a release without a certificate authority left it. */
async function withoutRoot(dataDir: string): Promise<string> {
  const { cert, key } = await createRootCertificate('nas', ['nas.lan'], startTimeMs())
  writeFileSync(join(dataDir, 'steward-cert.pem'), cert)
  writeFileSync(join(dataDir, 'steward-key.pem'), key)
  return cert
}

test('a device that trusts only the root accepts the server and its later certificates, without a restart', async () => {
  const { certificate, clock, dataDir } = await openOwnCertificate()
  const root = certificate.root() ?? ''
  const server = await serve(certificate.shown(), certificate)
  try {
    const first = await connectTrustingRoot(server, root, 'localhost')
    expect(first).toBe(new X509Certificate(certificate.shown().cert).fingerprint256)
    const { validFromDate, validToDate } = new X509Certificate(certificate.shown().cert)
    expect((validToDate.getTime() - validFromDate.getTime()) / dayMs).toBeLessThanOrEqual(397)

    await certificate.look()
    expect(await connectTrustingRoot(server, root, 'localhost')).toBe(first)
    clock.jump(370 * 86_400)
    await certificate.look()
    expect(await connectTrustingRoot(server, root, 'localhost')).not.toBe(first)
    expect(certificate.root()).toBe(root)
    // Reopening simulates a restart.
    const again = await openOwnCertificate({}, dataDir)
    expect(again.certificate.root()).toBe(root)
  } finally {
    server.close()
  }
})

test('an address that a visitor uses is added to the certificate and kept', async () => {
  const { certificate, dataDir } = await openOwnCertificate()
  expect(certificate.isFor('192.168.7.20')).toBe(false)
  await certificate.look('192.168.7.20')
  await certificate.look('nas.lan')
  await certificate.look()
  expect(['192.168.7.20', 'nas.lan', 'localhost'].map((host) => certificate.isFor(host))).toEqual([true, true, true])
  expect((await openOwnCertificate({}, dataDir)).certificate.isFor('192.168.7.20')).toBe(true)
})

test('a name that the root does not permit needs a new root', async () => {
  const { certificate } = await openOwnCertificate()
  const before = certificate.root()
  await certificate.look('nas')
  expect(certificate.isFor('nas')).toBe(false)
  await certificate.replaceRoot('nas')
  expect(certificate.isFor('nas')).toBe(true)
  expect(certificate.root()).not.toBe(before)
})

test('renewed files are loaded when both are there', async () => {
  const [first, second] = [await openOwnCertificate(), await openOwnCertificate()]
  const [certFile, keyFile] = ['cert.pem', 'key.pem'].map((name) => join(first.dataDir, name))
  const write = (file: string | undefined, text: string) => writeFileSync(file ?? '', text)
  write(certFile, first.certificate.shown().cert)
  write(keyFile, first.certificate.shown().key)
  const { certificate } = await openOwnCertificate({ STEWARD_TLS: `${certFile},${keyFile}` })
  expect(certificate.root()).toBeNull()
  write(certFile, second.certificate.shown().cert)
  await expect(certificate.look()).rejects.toThrow(/are not a certificate and its key/)
  expect(certificate.shown()).toEqual(first.certificate.shown())
  write(keyFile, second.certificate.shown().key)
  await certificate.look()
  expect(certificate.shown()).toEqual(second.certificate.shown())
})

test('the certificate of an earlier release is used until it expires or a root is made', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-tls-'))
  const earlier = await withoutRoot(dataDir)
  const { certificate, clock } = await openOwnCertificate({}, dataDir)
  await certificate.look('nas.lan')
  expect(certificate.shown().cert).toBe(earlier)
  expect([certificate.isEarlier(), certificate.root()]).toEqual([true, null])
  clock.jump(3650 * 86_400)
  await certificate.look()
  expect(certificate.shown().cert).not.toBe(earlier)

  const other = mkdtempSync(join(tmpdir(), 'steward-tls-'))
  await withoutRoot(other)
  const replaced = (await openOwnCertificate({}, other)).certificate
  await replaced.replaceRoot('nas.lan')
  expect(replaced.isEarlier()).toBe(false)
  expect(await connectTrustingRoot(await serve(replaced.shown()), replaced.root() ?? '', 'localhost')).toMatch(
    /^[0-9A-F:]+$/,
  )
})

test('the certificate of an earlier release is not used once devices may have a root', async () => {
  const { certificate, dataDir } = await openOwnCertificate()
  await withoutRoot(dataDir)
  expect((await openOwnCertificate({}, dataDir)).certificate.shown()).toEqual(certificate.shown())
})
