// @peculiar/x509 needs this polyfill at load time.
import 'reflect-metadata'
import { createPrivateKey, KeyObject, randomBytes, webcrypto } from 'node:crypto'
import { isIP } from 'node:net'
import { AsnConvert } from '@peculiar/asn1-schema'
import {
  GeneralName,
  GeneralSubtree,
  GeneralSubtrees,
  id_ce_nameConstraints,
  NameConstraints,
} from '@peculiar/asn1-x509'
import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  Extension,
  KeyUsageFlags,
  KeyUsagesExtension,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509Certificate,
  X509CertificateGenerator,
} from '@peculiar/x509'
import { dayMs } from '../../runtime/clock.ts'

const rootDays = 3650
/** Browsers and Apple's systems reject certificates that are valid for longer. */
const leafDays = 397
/** Certificates are backdated, because a tablet's clock may be slow. */
const earlyMs = dayMs

const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }

export type CertificateWithKey = { cert: string; key: string }

/**
 * Creates a certificate authority that is constrained to the names and addresses of the home network, so that a stolen
 * key cannot be used to impersonate public sites on devices that trust it.
 */
export async function createRootCertificate(
  host: string,
  permitted: readonly string[],
  now: number,
): Promise<CertificateWithKey> {
  const keys = await makeKeys()
  const cert = await X509CertificateGenerator.createSelfSigned({
    // Devices list roots by name, so a replacement root needs a different one.
    name: [{ CN: [`Steward ${host} ${randomBytes(2).toString('hex')}`] }],
    notBefore: new Date(now - earlyMs),
    notAfter: new Date(now + rootDays * dayMs),
    keys,
    extensions: [
      new BasicConstraintsExtension(true, 0, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, true),
      new Extension(id_ce_nameConstraints, true, AsnConvert.serialize(constraintsFor(permitted))),
      await SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  })
  return inPem(cert, keys)
}

/** Issues the server's certificate. The root must permit all of `names`. */
export async function issueServerCertificate(
  root: CertificateWithKey,
  names: readonly string[],
  now: number,
): Promise<CertificateWithKey> {
  const [keys, authority] = [await makeKeys(), new X509Certificate(root.cert)]
  const signingKey = await webcrypto.subtle.importKey(
    'pkcs8',
    createPrivateKey(root.key).export({ format: 'der', type: 'pkcs8' }),
    algorithm,
    false,
    ['sign'],
  )
  const notBefore = now - earlyMs
  const cert = await X509CertificateGenerator.create({
    subject: [{ CN: ['Steward'] }],
    issuer: authority.subjectName,
    notBefore: new Date(notBefore),
    notAfter: new Date(Math.min(notBefore + leafDays * dayMs, authority.notAfter.getTime())),
    publicKey: keys.publicKey,
    signingKey,
    extensions: [
      new BasicConstraintsExtension(false, undefined, true),
      new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
      new ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth]),
      new SubjectAlternativeNameExtension(
        names.map((value) => ({ type: isIP(value) === 0 ? ('dns' as const) : ('ip' as const), value })),
      ),
      await AuthorityKeyIdentifierExtension.create(authority.publicKey),
      await SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  })
  return inPem(cert, keys)
}

const makeKeys = () => webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])

const inPem = (cert: X509Certificate, { privateKey }: webcrypto.CryptoKeyPair): CertificateWithKey => ({
  cert: `${cert.toString('pem')}\n`,
  key: KeyObject.from(privateKey).export({ format: 'pem', type: 'pkcs8' }).toString(),
})

const constraintsFor = (permitted: readonly string[]) =>
  new NameConstraints({
    permittedSubtrees: new GeneralSubtrees(
      permitted.map(
        (name) =>
          new GeneralSubtree({
            base: new GeneralName(isIP(name.split('/')[0] ?? '') === 0 ? { dNSName: name } : { iPAddress: name }),
          }),
      ),
    ),
  })
