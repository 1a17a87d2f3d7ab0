import { imageDefaults, type CloudImage } from '../image.ts'

const rocky = (version: string, own: Pick<CloudImage, 'cpu' | 'download' | 'trouble'>): CloudImage => {
  const folder = `https://dl.rockylinux.org/pub/rocky/${version}/images/x86_64/`
  return {
    ...imageDefaults,
    id: `rocky-${version}`,
    name: `Rocky Linux ${version}`,
    builds: {
      index: folder,
      pattern: /href="Rocky-\d+-GenericCloud-Base-(\d+\.\d+-\d{8}\.\d+)\.x86_64\.qcow2"/g,
      url: `${folder}Rocky-${version}-GenericCloud-Base-{build}.x86_64.qcow2`,
    },
    latest: `${folder}Rocky-${version}-GenericCloud-Base.latest.x86_64.qcow2`,
    sums: '{file}.CHECKSUM',
    user: 'rocky',
    console: 'serial',
    agent: true,
    minGib: 12,
    ...own,
  }
}

export const rocky10 = rocky('10', { cpu: 3, download: 545e6, trouble: 'needs-v3' })
export const rocky9 = rocky('9', { cpu: 2, download: 646e6, trouble: 'serial' })
