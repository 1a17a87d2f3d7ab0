import { createPrivateKey, X509Certificate } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createTestDirectory } from '../../data/store/testing/data.ts'
import { issueServerCertificate, createRootCertificate } from './authority.ts'
import { nameConstraintsFor } from './names.ts'
import { readSuppliedCertificate } from './supplied-files.ts'

const root = await createRootCertificate('test', nameConstraintsFor(['localhost']), Date.now())
const { cert, key } = await issueServerCertificate(root, ['localhost'], Date.now())
const utf16 = (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')

function read(certificate: string | Buffer, privateKey: string | Buffer) {
  const [certFile, keyFile] = [join(createTestDirectory(), 'cert'), join(createTestDirectory(), 'key')]
  writeFileSync(certFile, certificate)
  writeFileSync(keyFile, privateKey)
  return readSuppliedCertificate(certFile, keyFile)
}

test('files in UTF-16 are read', () => {
  expect(read(utf16(cert), utf16(key)).key).toBe(key.replaceAll('\n', '\r\n'))
})

const locked = createPrivateKey(key).export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'word' })
test.each([
  ['is protected by a passphrase', cert, locked],
  ['is in DER format', new X509Certificate(cert).raw, key],
  ['is a PKCS #12', Buffer.from('30820a4f020103', 'hex'), key],
  ['is empty', cert, ''],
  ['in the wrong order', root.cert + cert, key],
  ['has no certificate', key, cert],
  ['incomplete certificate', cert.slice(0, 200), key],
  ['belongs to another certificate', cert, root.key],
])('a refusal names the cause: %s', (cause, certificate, privateKey) => {
  expect(() => read(certificate, privateKey)).toThrow(cause)
})
