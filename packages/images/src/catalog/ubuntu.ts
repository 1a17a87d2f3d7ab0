import { imageDefaults, type CloudImage } from '../image.ts'

/**
 * Release builds of a supported LTS are never deleted; the daily ones, which most guides use, are deleted after six
 * days.
 */
const ubuntu = (version: string, codename: string, download: number): CloudImage => {
  const folder = `https://cloud-images.ubuntu.com/releases/${codename}/`
  const file = `ubuntu-${version}-server-cloudimg-amd64.img`
  return {
    ...imageDefaults,
    id: `ubuntu-${version}`,
    name: `Ubuntu ${version} LTS`,
    builds: { index: folder, pattern: /href="release-(\d{8}(?:\.\d+)?)\/"/g, url: `${folder}release-{build}/${file}` },
    latest: `${folder}release/${file}`,
    sums: 'SHA256SUMS',
    user: 'ubuntu',
    download,
    trouble: 'no-agent',
  }
}

export const ubuntu2404 = ubuntu('24.04', 'noble', 621e6)
export const ubuntu2204 = ubuntu('22.04', 'jammy', 660e6)
/** The initramfs of 26.04 blocks the interface when cloud-init renames it (canonical/cloud-init#6887). */
export const ubuntu2604: CloudImage = { ...ubuntu('26.04', 'resolute', 859e6), trouble: 'static-address' }
