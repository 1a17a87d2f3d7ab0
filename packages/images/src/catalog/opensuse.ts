import { imageDefaults, type CloudImage } from '../image.ts'

/** openSUSE deletes builds with versioned names after a few days. */
const opensuse = { ...imageDefaults, builds: null, sums: '{file}.sha256', console: 'serial' } as const

/** Leap 16 has a different default user from all other openSUSE images. */
const leap16 = (release: string): CloudImage => ({
  ...opensuse,
  id: `opensuse-leap-${release}`,
  name: `openSUSE Leap ${release}`,
  latest: `https://download.opensuse.org/distribution/leap/${release}/appliances/Leap-${release}-Minimal-VM.x86_64-Cloud.qcow2`,
  user: 'sles',
  cpu: 2,
  download: 340e6,
  trouble: 'user-sles',
})

export const leap161: CloudImage = leap16('16.1')
export const leap160: CloudImage = leap16('16.0')

export const tumbleweed: CloudImage = {
  ...opensuse,
  id: 'opensuse-tumbleweed',
  name: 'openSUSE Tumbleweed',
  latest: 'https://download.opensuse.org/tumbleweed/appliances/openSUSE-Tumbleweed-Minimal-VM.x86_64-Cloud.qcow2',
  user: 'opensuse',
  download: 317e6,
  trouble: 'rolling',
}
