import { imageDefaults, type CloudImage } from '../image.ts'

const folder = 'https://stable.release.flatcar-linux.net/amd64-usr/'

/** The vendor's own build for PVE: it reads name, user, keys and network from the cloud-init drive. */
export const flatcar: CloudImage = {
  ...imageDefaults,
  id: 'flatcar',
  name: 'Flatcar Container Linux',
  builds: {
    index: `${folder}current/version.txt`,
    pattern: /FLATCAR_VERSION=(\d+\.\d+\.\d+)/g,
    url: `${folder}{build}/flatcar_production_proxmoxve_image.img`,
  },
  latest: `${folder}current/flatcar_production_proxmoxve_image.img`,
  sums: '{file}.DIGESTS',
  user: 'core',
  firmware: ['bios', 'uefi'],
  download: 480e6,
  minGib: 12,
  trouble: 'ignition',
  checked: '2026-12-18',
}
