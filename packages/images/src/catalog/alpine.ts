import { imageDefaults, type CloudImage } from '../image.ts'

/** File names changed with 3.24.2, so the newest file must be looked up in the index. */
const folder = 'https://dl-cdn.alpinelinux.org/alpine/v3.24/releases/cloud/'

export const alpine: CloudImage = {
  ...imageDefaults,
  id: 'alpine-3.24',
  name: 'Alpine Linux 3.24',
  builds: {
    index: folder,
    pattern: /href="alpine-(3\.24\.\d+-x86_64-cloudinit-r\d+)\.qcow2"/g,
    url: `${folder}alpine-{build}.qcow2`,
  },
  latest: null,
  sums: '{file}.sha512',
  user: 'alpine',
  firmware: ['bios', 'uefi'],
  console: 'serial',
  download: 158e6,
  trouble: 'no-sudo',
}
