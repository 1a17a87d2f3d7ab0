import { createPrivateKey, X509Certificate } from 'node:crypto'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { hostname } from 'node:os'
import { join } from 'node:path'
import PQueue from 'p-queue'
import { ConfigError, type Config } from '../../config.ts'
import { dayMs, type Clock } from '../../runtime/clock.ts'
import type { CertificateWithKey } from './authority.ts'
import { toCertificateName, listOwnHostNames, permitsName, nameConstraintsFor } from './names.ts'
import { readSuppliedCertificate } from './supplied-files.ts'

/** The TLS certificate of this server, which may be renewed while it runs. */
export type ServerCertificate = {
  shown(): CertificateWithKey
  isFor(host: string): boolean
  /** Steward's own root certificate in PEM; null if an administrator supplied the certificate. */
  root(): string | null
  /** Whether the certificate was created by a release without a certificate authority. `replaceRoot` creates one. */
  isEarlier(): boolean
  /**
   * Reloads or renews the certificate if its files or the machine's addresses have changed, or it expires soon. `host`
   * is a name that a visitor has just used.
   */
  look(host?: string): Promise<void>
  /** Creates a new root certificate, which must then be installed on every device. */
  replaceRoot(host: string): Promise<void>
  onChange(listener: (pair: CertificateWithKey) => void): void
}

/** Where the certificate comes from: supplied files, or Steward's own certificate authority. */
type Source = {
  read(host: string | null): Promise<CertificateWithKey>
  root(): string | null
  replaceRoot(host: string): Promise<void>
}

/** Loads or creates the server's certificate. Returns null if this server does not use TLS. */
export async function openCertificate(config: Config, clock: Clock): Promise<ServerCertificate | null> {
  const { tls } = config
  if (tls.mode === 'off') return null
  const source = tls.mode === 'files' ? givenFiles(tls) : ownAuthority(config, clock)
  // Concurrent calls would each issue a certificate.
  const turns = new PQueue({ concurrency: 1 })
  const listeners: ((pair: CertificateWithKey) => void)[] = []
  let pair = await source.read(null)
  let parsed = new X509Certificate(pair.cert)

  async function look(host: string | null) {
    const next = await source.read(host)
    if (next.cert === pair.cert && next.key === pair.key) return
    pair = next
    parsed = new X509Certificate(pair.cert)
    for (const listener of listeners) listener(pair)
  }
  return {
    shown: () => pair,
    isFor: (host) => isFor(parsed, host),
    root: () => source.root(),
    isEarlier: () => tls.mode === 'own' && source.root() === null,
    look: (host) => turns.add(() => look(host ?? null)),
    replaceRoot: (host) =>
      turns.add(async () => {
        await source.replaceRoot(host)
        await look(host)
      }),
    onChange: (listener) => void listeners.push(listener),
  }
}

function isFor(certificate: X509Certificate, host: string): boolean {
  const name = toCertificateName(host)
  if (name === null) return false
  return (isIP(name) === 0 ? certificate.checkHost(name) : certificate.checkIP(name)) !== undefined
}

function givenFiles({ certFile, keyFile }: { certFile: string; keyFile: string }): Source {
  return {
    read: async () => readSuppliedCertificate(certFile, keyFile),
    root: () => null,
    replaceRoot: () => Promise.resolve(),
  }
}

const renewMs = 30 * dayMs
/**
 * A renewed certificate keeps up to this many earlier names, because behind NAT they can only be learnt from visitors.
 */
const maxNames = 40

/** Loaded on demand: the X.509 library takes 25 MB of memory and is needed once a year. */
const authority = () => import('./authority.ts')

type Root = CertificateWithKey & { permitted: readonly string[] }

function ownAuthority({ dataDir, names }: Config, clock: Clock): Source {
  const rootFile = join(dataDir, 'steward-root.pem')
  const serverFile = join(dataDir, 'steward-server.pem')
  let root: Root | null = null

  async function renewRoot(host: string | null): Promise<Root> {
    const permitted = nameConstraintsFor([...listOwnHostNames(names), ...(host === null ? [] : [host])])
    const made = await (await authority()).createRootCertificate(hostname(), permitted, clock.now())
    keep(rootFile, made, `${permits}${permitted.join(' ')}\n`)
    return { ...made, permitted }
  }
  return {
    async read(host) {
      const earlier = existsSync(rootFile) || existsSync(serverFile) ? null : openEarlier(dataDir)
      if (earlier && leftMs(earlier, clock) > dayMs) return earlier
      const now = openRoot(rootFile)
      root = now && leftMs(now, clock) > dayMs ? now : await renewRoot(null)
      const { permitted } = root
      const isPermitted = (name: string) => permitsName(permitted, name)
      const visited = host === null ? null : toCertificateName(host)
      const wanted = [...(visited === null ? [] : [visited]), ...listOwnHostNames(names)].filter(isPermitted)
      const server = open(serverFile)
      const shown = server && new X509Certificate(server.cert)
      const isGood =
        server !== null &&
        shown?.verify(new X509Certificate(root.cert).publicKey) === true &&
        leftMs(server, clock) > renewMs &&
        wanted.every((name) => isFor(shown, name))
      if (server && isGood) return server
      const before = shown ? namesOf(shown).filter(isPermitted) : []
      const all = [...new Set([...wanted, ...before])].slice(0, maxNames)
      const issued = await (await authority()).issueServerCertificate(root, all, clock.now())
      keep(serverFile, issued)
      return issued
    },
    root: () => root?.cert ?? null,
    async replaceRoot(host) {
      await renewRoot(toCertificateName(host))
    },
  }
}

/** The prefix of the first line in the root's file, which lists the names that the root may sign. */
const permits = 'permits '

function openRoot(file: string): Root | null {
  const pair = open(file)
  const [line = ''] = pair ? readPem(file).split('\n', 1) : []
  return pair && line.startsWith(permits) ? { ...pair, permitted: line.slice(permits.length).split(' ') } : null
}

const leftMs = ({ cert }: CertificateWithKey, clock: Clock): number =>
  new X509Certificate(cert).validToDate.getTime() - clock.now()

/** Node formats alternative names as "DNS:nas, IP Address:192.0.2.1". */
const namesOf = ({ subjectAltName = '' }: X509Certificate): string[] =>
  subjectAltName.split(', ').flatMap((part) => toCertificateName(part.replace(/^[^:]*:/, '')) ?? [])

/** Writes the certificate and its key to one file, so that neither can exist without the other. */
function keep(file: string, { cert, key }: CertificateWithKey, about = '') {
  writeFileSync(`${file}.new`, about + cert + key, { mode: 0o600 })
  renameSync(`${file}.new`, file)
}

function open(file: string): CertificateWithKey | null {
  if (!existsSync(file)) return null
  const text = readPem(file)
  const part = (kind: string) => new RegExp(`-----BEGIN ${kind}-----[^-]*-----END ${kind}-----\n`).exec(text)?.[0] ?? ''
  const pair = { cert: part('CERTIFICATE'), key: part('PRIVATE KEY') }
  return belongTogether(pair) ? pair : null
}

/**
 * Loads the certificate from a release without a certificate authority. Clients may have pinned it, so it stays in use
 * until it expires or is replaced. It is ignored once there is a root, which devices may have installed.
 */
function openEarlier(dataDir: string): CertificateWithKey | null {
  const [certFile, keyFile] = [join(dataDir, 'steward-cert.pem'), join(dataDir, 'steward-key.pem')]
  if (!existsSync(certFile) || !existsSync(keyFile)) return null
  const pair = { cert: readPem(certFile), key: readPem(keyFile) }
  return belongTogether(pair) ? pair : null
}

function belongTogether({ cert, key }: CertificateWithKey): boolean {
  try {
    return new X509Certificate(cert).checkPrivateKey(createPrivateKey(key))
  } catch {
    return false
  }
}

function readPem(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    throw new ConfigError(`The certificate file ${file} cannot be read. Check the path and its permissions.`)
  }
}
