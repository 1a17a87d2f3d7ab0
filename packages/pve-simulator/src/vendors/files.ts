import { createHash } from 'node:crypto'
import type { World } from '../world/world.ts'
import type { VendorFault } from './faults.ts'

/** An image that a distribution publishes. */
export interface VendorFile {
  /** The URL of this build. */
  readonly url: string
  /** The URL that always points to the newest build. */
  readonly moving?: string
  readonly bytes: number
  /** The size of the disk in the image. */
  readonly virtualBytes: number
  /** Whether the guest agent is installed. */
  readonly agent: boolean
}

const gib = 1024 ** 3
const file = (
  url: string,
  size: { megabytes: number; gib: number },
  more: { moving?: string; agent?: boolean } = {},
): VendorFile => ({
  url,
  bytes: size.megabytes * 1e6,
  virtualBytes: size.gib * gib,
  agent: more.agent ?? false,
  ...(more.moving === undefined ? {} : { moving: more.moving }),
})

const ubuntu = (codename: string, version: string, megabytes: number): VendorFile[] => {
  const folder = `https://cloud-images.ubuntu.com/releases/${codename}`
  const name = `ubuntu-${version}-server-cloudimg-amd64.img`
  return [
    file(`${folder}/release-20260905/${name}`, { megabytes: megabytes - 4, gib: 3.5 }),
    file(`${folder}/release-20261016/${name}`, { megabytes, gib: 3.5 }, { moving: `${folder}/release/${name}` }),
  ]
}

const debian = (codename: string, version: string, build: string): VendorFile => {
  const folder = `https://cloud.debian.org/images/cloud/${codename}`
  return file(
    `${folder}/${build}/debian-${version}-generic-amd64-${build}.qcow2`,
    { megabytes: 439, gib: 3 },
    { moving: `${folder}/latest/debian-${version}-generic-amd64.qcow2` },
  )
}

const enterprise = (
  folder: string,
  { build, latest, megabytes }: { build: string; latest: string; megabytes: number },
): VendorFile => file(`${folder}/${build}`, { megabytes, gib: 10 }, { moving: `${folder}/${latest}`, agent: true })

const fedora = (version: string, build: string): VendorFile =>
  file(
    `https://dl.fedoraproject.org/pub/fedora/linux/releases/${version}/Cloud/x86_64/images/Fedora-Cloud-Base-Generic-${build}.x86_64.qcow2`,
    { megabytes: 584, gib: 5 },
    { agent: true },
  )

const rocky = (version: string, build: string, megabytes: number): VendorFile =>
  enterprise(`https://dl.rockylinux.org/pub/rocky/${version}/images/x86_64`, {
    build: `Rocky-${version}-GenericCloud-Base-${build}.x86_64.qcow2`,
    latest: `Rocky-${version}-GenericCloud-Base.latest.x86_64.qcow2`,
    megabytes,
  })

const almalinux = (version: string, build: string, arch: string): VendorFile =>
  enterprise(`https://repo.almalinux.org/almalinux/${version}/cloud/${arch}/images`, {
    build: `AlmaLinux-${version}-GenericCloud-${build}.${arch}.qcow2`,
    latest: `AlmaLinux-${version}-GenericCloud-latest.${arch}.qcow2`,
    megabytes: 498,
  })

const centos = (version: string): VendorFile =>
  enterprise(`https://cloud.centos.org/centos/${version}-stream/x86_64/images`, {
    build: `CentOS-Stream-GenericCloud-x86_64-${version}-20261019.0.x86_64.qcow2`,
    latest: `CentOS-Stream-GenericCloud-x86_64-${version}-latest.x86_64.qcow2`,
    megabytes: 900,
  })

const files: readonly VendorFile[] = [
  ...ubuntu('noble', '24.04', 621),
  ...ubuntu('jammy', '22.04', 660),
  ...ubuntu('resolute', '26.04', 859),
  debian('trixie', '13', '20261026-2643'),
  debian('bookworm', '12', '20261026-2644'),
  fedora('45', '45-1.4'),
  fedora('44', '44-1.7'),
  rocky('10', '10.2-20260525.0', 545),
  rocky('9', '9.8-20260525.0', 646),
  almalinux('10', '10.3-20261116.0', 'x86_64'),
  almalinux('10', '10.3-20261116.0', 'x86_64_v2'),
  almalinux('9', '9.9-20261117', 'x86_64'),
  centos('10'),
  centos('9'),
  file('https://download.opensuse.org/distribution/leap/16.1/appliances/Leap-16.1-Minimal-VM.x86_64-Cloud.qcow2', {
    megabytes: 342,
    gib: 1.5,
  }),
  file('https://download.opensuse.org/distribution/leap/16.0/appliances/Leap-16.0-Minimal-VM.x86_64-Cloud.qcow2', {
    megabytes: 340,
    gib: 1.5,
  }),
  file('https://download.opensuse.org/tumbleweed/appliances/openSUSE-Tumbleweed-Minimal-VM.x86_64-Cloud.qcow2', {
    megabytes: 317,
    gib: 2,
  }),
  file(
    'https://geo.mirror.pkgbuild.com/images/v20261201.432100/Arch-Linux-x86_64-cloudimg-20261201.432100.qcow2',
    { megabytes: 577, gib: 2 },
    { agent: true, moving: 'https://geo.mirror.pkgbuild.com/images/latest/Arch-Linux-x86_64-cloudimg.qcow2' },
  ),
  file('https://dl-cdn.alpinelinux.org/alpine/v3.25/releases/cloud/alpine-3.25.1-x86_64-cloudinit-r0.qcow2', {
    megabytes: 158,
    gib: 0.5,
  }),
  file('https://dl-cdn.alpinelinux.org/alpine/v3.24/releases/cloud/alpine-3.24.4-x86_64-cloudinit-r0.qcow2', {
    megabytes: 158,
    gib: 0.5,
  }),
  file(
    'https://stable.release.flatcar-linux.net/amd64-usr/4459.2.1/flatcar_production_proxmoxve_image.img',
    { megabytes: 480, gib: 8.5 },
    { moving: 'https://stable.release.flatcar-linux.net/amd64-usr/current/flatcar_production_proxmoxve_image.img' },
  ),
  file(
    'https://github.com/home-assistant/operating-system/releases/download/18.4/haos_ova-18.4.ova',
    { megabytes: 960, gib: 32 },
    { agent: true },
  ),
  file(
    'https://factory.talos.dev/image/ce4c980550dd2ab1b17bbf2b08801c7eb59418eafe8f279833297925d67c7515/v1.14.10/nocloud-amd64.qcow2',
    { megabytes: 180, gib: 1.3 },
    { agent: true },
  ),
]

/** Small files with a vendor's newest version. */
export const vendorVersionFiles: Readonly<Record<string, string>> = {
  'https://stable.release.flatcar-linux.net/amd64-usr/current/version.txt':
    'FLATCAR_BUILD=4459\nFLATCAR_VERSION=4459.2.1\n',
  'https://version.home-assistant.io/stable.json':
    '{"channel": "stable", "hassos": {"ova": "18.4", "rpi5-64": "18.4"}}',
  'https://factory.talos.dev/versions': '["v1.13.9","v1.14.4","v1.14.10","v1.15.0-beta.1"]',
}

const addressesOf = ({ url, moving }: VendorFile): string[] => (moving === undefined ? [url] : [url, moving])
/** Mirrors keep each vendor's tree in a different directory, so files are matched by the end of the URL. */
const tail = (url: string): string => url.split('/').slice(-2).join('/')
const isMirror = (url: string): boolean => /^https:\/\/mirrors?\./.test(url)

export const findVendorFile = (url: string): VendorFile | undefined =>
  files.find((candidate) =>
    isMirror(url) ? tail(candidate.url) === tail(url) : addressesOf(candidate).some((address) => address === url),
  )

/** Lists the file names in a directory, without subdirectories. */
export function listVendorDirectory(folder: string): string[] {
  const below = files.flatMap(addressesOf).flatMap((url) => (url.startsWith(folder) ? [url.slice(folder.length)] : []))
  return [...new Set(below.map((name) => (name.includes('/') ? `${name.split('/')[0] ?? ''}/` : name)))]
}

export const vendorFaultAt = (world: World, url: string): VendorFault | undefined =>
  [...world.vendorTroubles].find(([part]) => url.includes(part))?.[1]

type Algorithm = 'sha256' | 'sha512'
const digest = (algorithm: string, text: string): string => createHash(algorithm).update(text).digest('hex')

/**
 * The checksum in the vendor's list. It only differs from that of the download if a vendor fault is being simulated.
 */
export function publishedChecksum(world: World, { url }: VendorFile, algorithm: Algorithm): string {
  return digest(algorithm, `${url} ${world.published.has(url) ? 'new' : ''}`)
}
export function downloadedChecksum(world: World, candidate: VendorFile, algorithm: string): string {
  const trouble = vendorFaultAt(world, candidate.url)
  if (trouble === 'other-file') return digest(algorithm, `${candidate.url} of somebody else`)
  if (trouble === 'published') world.published.add(candidate.url)
  return digest(algorithm, `${candidate.url} ${world.published.has(candidate.url) ? 'new' : ''}`)
}
