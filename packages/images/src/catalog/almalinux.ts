import { imageDefaults, type CloudImage } from '../image.ts'

const almalinux = (version: string, build: 'x86_64' | 'x86_64_v2', own: Partial<CloudImage>): CloudImage => {
  const folder = `https://repo.almalinux.org/almalinux/${version}/cloud/${build}/images/`
  return {
    ...imageDefaults,
    id: `almalinux-${version}`,
    name: `AlmaLinux ${version}`,
    builds: {
      index: folder,
      pattern: /href="AlmaLinux-\d+-GenericCloud-(\d+\.\d+-\d{8}(?:\.\d+)?)\.x86_64(?:_v2)?\.qcow2"/g,
      url: `${folder}AlmaLinux-${version}-GenericCloud-{build}.${build}.qcow2`,
    },
    latest: `${folder}AlmaLinux-${version}-GenericCloud-latest.${build}.qcow2`,
    sums: 'CHECKSUM',
    user: 'almalinux',
    cpu: 2,
    agent: true,
    download: 498e6,
    minGib: 12,
    trouble: 'first-boot',
    ...own,
  }
}

export const almalinux10 = almalinux('10', 'x86_64', { cpu: 3, trouble: 'needs-v3' })
/** AlmaLinux is the only distribution of its family that is also built for older CPUs. */
export const almalinux10v2 = almalinux('10', 'x86_64_v2', {
  id: 'almalinux-10-v2',
  name: 'AlmaLinux 10 (x86-64-v2)',
  trouble: 'for-v2',
})
export const almalinux9 = almalinux('9', 'x86_64', { download: 573e6 })
