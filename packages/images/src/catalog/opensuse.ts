import { imageDefaults, type CloudImage } from '../image.ts'

/** openSUSE deletes builds with versioned names after a few days. */
const opensuse = { ...imageDefaults, builds: null, sums: '{file}.sha256', console: 'serial' } as const

/** Leap 16 has a different default user from all other openSUSE images. */
export const leap16: CloudImage = {
  ...opensuse,
  id: 'opensuse-leap-16.0',
  name: 'openSUSE Leap 16.0',
  latest: 'https://download.opensuse.org/distribution/leap/16.0/appliances/Leap-16.0-Minimal-VM.x86_64-Cloud.qcow2',
  user: 'sles',
  cpu: 2,
  download: 340e6,
  trouble: 'user-sles',
}

export const tumbleweed: CloudImage = {
  ...opensuse,
  id: 'opensuse-tumbleweed',
  name: 'openSUSE Tumbleweed',
  latest: 'https://download.opensuse.org/tumbleweed/appliances/openSUSE-Tumbleweed-Minimal-VM.x86_64-Cloud.qcow2',
  user: 'opensuse',
  download: 317e6,
  trouble: 'rolling',
}
