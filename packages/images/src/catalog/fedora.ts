import { imageDefaults, type CloudImage } from '../image.ts'

/** Avoids download.fedoraproject.org, which redirects to an arbitrary mirror. */
const fedora = (version: string): CloudImage => {
  const folder = `https://dl.fedoraproject.org/pub/fedora/linux/releases/${version}/Cloud/x86_64/images/`
  return {
    ...imageDefaults,
    id: `fedora-${version}`,
    name: `Fedora ${version}`,
    builds: {
      index: folder,
      pattern: /href="Fedora-Cloud-Base-Generic-(\d+-[\d.]+)\.x86_64\.qcow2"/g,
      url: `${folder}Fedora-Cloud-Base-Generic-{build}.x86_64.qcow2`,
    },
    latest: null,
    sums: 'Fedora-Cloud-{build}-x86_64-CHECKSUM',
    user: 'fedora',
    agent: true,
    download: 584e6,
    trouble: 'short-lived',
  }
}

export const fedora45 = fedora('45')
export const fedora44 = fedora('44')
