import { imageDefaults, type CloudImage } from '../image.ts'

const folderOf = (release: string): string => `https://dl-cdn.alpinelinux.org/alpine/v${release}/releases/cloud/`

/** File names changed with 3.24.2, so the newest file must be looked up in the index. */
const alpine = (release: string): CloudImage => ({
  ...imageDefaults,
  id: `alpine-${release}`,
  name: `Alpine Linux ${release}`,
  builds: {
    index: folderOf(release),
    pattern: /href="alpine-(\d+\.\d+\.\d+-x86_64-cloudinit-r\d+)\.qcow2"/g,
    url: `${folderOf(release)}alpine-{build}.qcow2`,
  },
  latest: null,
  sums: '{file}.sha512',
  user: 'alpine',
  firmware: ['bios', 'uefi'],
  console: 'serial',
  download: 158e6,
  trouble: 'no-sudo',
})

export const alpine325: CloudImage = alpine('3.25')
export const alpine324: CloudImage = alpine('3.24')
