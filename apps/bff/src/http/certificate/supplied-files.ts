import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { decodeTextFile } from '@steward/contracts'
import { ConfigError } from '../../config.ts'
import type { CertificateWithKey } from './authority.ts'

const refuse = (file: string, cause: string) => new ConfigError(`${file} in STEWARD_TLS ${cause}`)

/** Reads the files of `STEWARD_TLS`. Throws ConfigError with the cause if they are not a certificate and its key. */
export function readSuppliedCertificate(certFile: string, keyFile: string): CertificateWithKey {
  const pair = { cert: readPem(certFile), key: readPem(keyFile) }
  const chain = parseChain(certFile, pair.cert)
  const key = parseKey(keyFile, pair.key)
  const position = chain.findIndex((certificate) => certificate.checkPrivateKey(key))
  if (position > 0)
    throw refuse(
      certFile,
      'has its certificates in the wrong order. Put the one of the server first, then the authorities.',
    )
  // During a renewal, one file may be newer than the other.
  if (position < 0)
    throw new ConfigError(
      `${certFile} and ${keyFile} are not a certificate and its key: the key belongs to another certificate. Check STEWARD_TLS.`,
    )
  return pair
}

function readPem(file: string): string {
  let bytes: Buffer
  try {
    bytes = readFileSync(file)
  } catch {
    throw new ConfigError(`The certificate file ${file} cannot be read. Check the path and its permissions.`)
  }
  const text = decodeTextFile(bytes)
  if (text?.trim() === '') throw refuse(file, 'is empty. Copy it again.')
  if (text !== null) return text
  // Text outside the PEM blocks, such as names added by an export, may be in any code page.
  if (bytes.includes('-----BEGIN ')) return bytes.toString('latin1')
  throw refuse(file, describeBinary(bytes, file))
}

function describeBinary(bytes: Buffer, file: string): string {
  if (bytes[0] !== 0x30) return 'is not UTF-8 text. Save it as UTF-8, in PEM format.'
  // In PKCS #12, the length is followed by the version number 3 (RFC 7292, section 4).
  if (bytes.subarray(2, 8).includes(Buffer.from([0x02, 0x01, 0x03])))
    return `is a PKCS #12 (.pfx) file. Convert it to PEM: openssl pkcs12 -in ${file} -noenc -out both.pem`
  const tool = succeeds(() => new X509Certificate(bytes)) ? 'x509' : 'pkey'
  return `is in DER format. Convert it to PEM: openssl ${tool} -inform der -in ${file} -out converted.pem`
}

function succeeds(attempt: () => unknown): boolean {
  try {
    attempt()
    return true
  } catch {
    return false
  }
}

function parseChain(file: string, text: string): X509Certificate[] {
  const blocks = text.match(/-----BEGIN (TRUSTED |X509 )?CERTIFICATE-----[^-]*(-----END [A-Z0-9 ]+-----)?/g)
  if (!blocks) throw refuse(file, 'has no certificate. Name the certificate first, then the key.')
  try {
    return blocks.map((block) => new X509Certificate(block))
  } catch {
    throw refuse(file, 'has a damaged or incomplete certificate. Copy it again.')
  }
}

function parseKey(file: string, text: string): KeyObject {
  if (/BEGIN ENCRYPTED PRIVATE KEY|Proc-Type: 4,ENCRYPTED/.test(text))
    throw refuse(file, `is protected by a passphrase. Remove it: openssl pkey -in ${file} -out plain.key`)
  if (!text.includes('PRIVATE KEY-----'))
    throw refuse(file, 'has no private key. Name the certificate first, then the key.')
  try {
    return createPrivateKey(text)
  } catch {
    throw refuse(file, 'has a private key that is incomplete or not in PEM format. Copy it again.')
  }
}
