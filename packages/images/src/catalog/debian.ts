import { imageDefaults, type CloudImage } from '../image.ts'

/** `generic` has the full kernel: unlike `genericcloud`, it supports a display and USB. */
const debian = (version: string, codename: string, download: number): CloudImage => ({
  ...imageDefaults,
  id: `debian-${version}`,
  name: `Debian ${version}`,
  builds: {
    index: `https://cloud.debian.org/images/cloud/${codename}/`,
    pattern: /href="(\d{8}-\d+)\/"/g,
    url: `https://cloud.debian.org/images/cloud/${codename}/{build}/debian-${version}-generic-amd64-{build}.qcow2`,
  },
  latest: `https://cloud.debian.org/images/cloud/${codename}/latest/debian-${version}-generic-amd64.qcow2`,
  sums: 'SHA512SUMS',
  user: 'debian',
  download,
  trouble: 'no-agent',
})

export const debian13 = debian('13', 'trixie', 439e6)
export const debian12 = debian('12', 'bookworm', 430e6)
