import { hash, seededHex } from '../sim/random.ts'
import type { World } from '../world/world.ts'
import {
  findVendorFile,
  listVendorDirectory,
  publishedChecksum,
  vendorFaultAt,
  vendorVersionFiles,
  type VendorFile,
} from './files.ts'
import { guestPageStatus } from './guest-pages.ts'

export interface WebResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
  /** The beginning of a file. */
  readonly start?: Buffer
}

const page = (body: string): WebResponse => ({ status: 200, headers: { 'Content-Type': 'text/plain' }, body })
const missing: WebResponse = { status: 404, headers: {}, body: 'Not Found' }

/** A file of which only the size and the beginning matter. */
const file = (bytes: number, url: string): WebResponse => ({
  status: 200,
  headers: { 'Content-Length': String(bytes) },
  body: '',
  start: startOf(url),
})

const magics: readonly (readonly [RegExp, string])[] = [
  [/\.(?:gz|tgz)$/, '\x1f\x8b'],
  [/\.zip$/, 'PK\x03\x04'],
  [/\.xz$/, '\xfd7zXZ'],
  [/\.vmdk$/, 'KDMV'],
  [/\.zst$/, '\x28\xb5\x2f\xfd'],
  [/\.bz2$/, 'BZh'],
  [/\.raw$/, ''],
]

/** A sign-in page, which some hosts return instead of a file. */
const signIn = Buffer.from('<html><body>Please sign in</body></html>\n')

/** The first bytes of a file. Unknown extensions are treated as qcow2, like most distribution images. */
function startOf(url: string): Buffer {
  const { pathname } = new URL(url)
  if (pathname.endsWith('.iso')) return Buffer.concat([Buffer.alloc(32_769), Buffer.from('CD001')])
  if (pathname.endsWith('.tar')) return Buffer.concat([Buffer.alloc(257), Buffer.from('ustar')])
  const start = Buffer.alloc(1024)
  start.write(magics.find(([ending]) => ending.test(pathname))?.[1] ?? 'QFI\xfb\0\0\0\x03', 'latin1')
  return start
}

/**
 * Responds to a URL in the simulated internet. URLs that contain `redirect` redirect, those with `nope` are not found,
 * and those with `sign-in` return a web page whatever the file is called.
 */
export function simulateWebResponse(world: World, url: string): WebResponse | 'broken' | 'slow' {
  const trouble = vendorFaultAt(world, url)
  if (trouble === 'slow' || trouble === 'broken') return trouble
  if (trouble === 'away') return { status: 503, headers: {}, body: 'Service Unavailable' }
  const status = guestPageStatus(world, url)
  if (status !== null) return { ...page(''), status }
  const { hostname, pathname } = new URL(url)
  const [, account] = /^\/([\w.-]+)\.keys$/.exec(pathname) ?? []
  if (/^git(hub|lab)\.com$/.test(hostname) && account !== undefined) return keysOf(account)
  if (hostname === 'hc-ping.com') return page('OK')
  // The file that apt reads first, and by which the speed of mirrors is measured.
  if (pathname.endsWith('/InRelease')) return page('Origin: Debian\n'.repeat(4096))
  const found = findVendorFile(url)
  if (found) return file(found.bytes, url)
  const text = vendorVersionFiles[url]
  if (text !== undefined) return page(text)
  const list = sumsAt(world, url) ?? folderAt(url)
  if (list) return list
  if (url.includes('nope') || /sum|\.sha/i.test(url)) return missing
  if (pathname.startsWith('/redirect/'))
    return { status: 302, headers: { Location: `https://cdn.example.org${pathname.slice(9)}` }, body: '' }
  if (pathname.startsWith('/sign-in/'))
    return { status: 200, headers: { 'Content-Length': String(signIn.length) }, body: String(signIn), start: signIn }
  return file(345_000_000, url)
}

function folderAt(url: string): WebResponse | null {
  const names = url.endsWith('/') ? listVendorDirectory(url) : []
  return names.length === 0 ? null : page(names.map((name) => `<a href="${name}">${name}</a>`).join('\n'))
}

const named = (candidate: VendorFile, name: string, sum: string): string =>
  `SHA256 (${name}) = ${sum}\n# ${name}: ${candidate.bytes} bytes`

/** Each vendor has its own format of checksums. */
function sumsAt(world: World, url: string): WebResponse | null {
  const [, image, ending] = /^(.*)\.(sha256|SHA256|sha512|CHECKSUM|SHA256SUM|DIGESTS)$/.exec(url) ?? []
  const own = image === undefined ? undefined : findVendorFile(image)
  if (own && image !== undefined) {
    const name = image.split('/').at(-1) ?? ''
    if (ending === 'DIGESTS')
      return page(
        `# MD5 HASH\n${seededHex(hash(name), 32)}  ${name}\n# SHA512 HASH\n${publishedChecksum(world, own, 'sha512')}  ${name}\n`,
      )
    if (ending === 'sha512') return page(`${publishedChecksum(world, own, 'sha512')}\n`)
    const sum = publishedChecksum(world, own, 'sha256')
    return page(ending === 'CHECKSUM' || ending === 'SHA256SUM' ? named(own, name, sum) : `${sum}  ${name}\n`)
  }
  const [, folder, list] = /^(.*\/)([^/]*(?:SUMS|CHECKSUM))$/.exec(url) ?? []
  if (folder === undefined || list === undefined) return null
  const inside = listVendorDirectory(folder).flatMap((name) => {
    const other = findVendorFile(folder + name)
    return other ? [{ one: other, name }] : []
  })
  if (inside.length === 0) return null
  if (list === 'SHA512SUMS')
    return page(inside.map(({ one, name }) => `${publishedChecksum(world, one, 'sha512')}  ${name}`).join('\n'))
  if (list === 'SHA256SUMS')
    return page(inside.map(({ one, name }) => `${publishedChecksum(world, one, 'sha256')} *${name}`).join('\n'))
  const lines = inside.map(({ one, name }) => named(one, name, publishedChecksum(world, one, 'sha256')))
  return page(
    ['-----BEGIN PGP SIGNED MESSAGE-----', 'Hash: SHA256', '', ...lines, '-----BEGIN PGP SIGNATURE-----'].join('\n'),
  )
}

/** The user `nobody` has no account. */
function keysOf(account: string): WebResponse {
  if (account === 'nobody') return missing
  const key = Buffer.from(`\0\0\0\x0bssh-ed25519\0\0\0 ${seededHex(hash(account), 32)}`, 'latin1').toString('base64')
  return page(`ssh-ed25519 ${key}\n`)
}
