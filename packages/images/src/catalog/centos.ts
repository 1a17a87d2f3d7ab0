import { imageDefaults, type CloudImage } from '../image.ts'

/** The file with `x86_64` in the middle of its name boots with UEFI; the one without it only with BIOS. */
const centos = (version: string, cpu: CloudImage['cpu']): CloudImage => {
  const folder = `https://cloud.centos.org/centos/${version}-stream/x86_64/images/`
  const name = `CentOS-Stream-GenericCloud-x86_64-${version}-`
  return {
    ...imageDefaults,
    id: `centos-stream-${version}`,
    name: `CentOS Stream ${version}`,
    builds: {
      index: folder,
      pattern: /href="CentOS-Stream-GenericCloud-x86_64-\d+-(\d{8}\.\d+)\.x86_64\.qcow2"/g,
      url: `${folder}${name}{build}.x86_64.qcow2`,
    },
    latest: `${folder}${name}latest.x86_64.qcow2`,
    sums: '{file}.SHA256SUM',
    user: 'cloud-user',
    cpu,
    firmware: ['uefi', 'secure-boot'],
    console: 'serial',
    agent: true,
    download: null,
    minGib: 12,
    trouble: 'uefi-only',
  }
}

export const centos10 = centos('10', 3)
export const centos9 = centos('9', 2)
