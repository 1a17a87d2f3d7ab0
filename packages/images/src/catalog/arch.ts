import { imageDefaults, type CloudImage } from '../image.ts'

const folder = 'https://geo.mirror.pkgbuild.com/images/'

export const arch: CloudImage = {
  ...imageDefaults,
  id: 'arch',
  name: 'Arch Linux',
  builds: {
    index: folder,
    pattern: /href="v(\d{8}\.\d+)\/"/g,
    url: `${folder}v{build}/Arch-Linux-x86_64-cloudimg-{build}.qcow2`,
  },
  latest: `${folder}latest/Arch-Linux-x86_64-cloudimg.qcow2`,
  sums: '{file}.SHA256',
  user: 'arch',
  firmware: ['bios', 'uefi'],
  console: 'serial',
  agent: true,
  download: 577e6,
  trouble: 'rolling',
}
