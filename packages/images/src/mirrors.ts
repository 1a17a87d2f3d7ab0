import type { CloudImage } from './image.ts'

/** The vendors' directories that mirrors copy, and their usual place on a mirror. */
const trees = {
  ubuntu: ['https://cloud-images.ubuntu.com/', 'ubuntu-cloud-images/'],
  debian: ['https://cloud.debian.org/images/cloud/', 'debian-cdimage/cloud/'],
  fedora: ['https://dl.fedoraproject.org/pub/fedora/linux/', 'fedora/'],
  rocky: ['https://dl.rockylinux.org/pub/rocky/', 'rocky/'],
  almalinux: ['https://repo.almalinux.org/almalinux/', 'almalinux/'],
  arch: ['https://geo.mirror.pkgbuild.com/images/', 'archlinux/images/'],
  alpine: ['https://dl-cdn.alpinelinux.org/alpine/', 'alpine/'],
} as const
const { ubuntu, debian, fedora, rocky, arch, alpine } = trees

export type Mirror = { id: string; root: string; trees: readonly (readonly [vendor: string, path: string])[] }

export const imageMirrors: readonly Mirror[] = [
  { id: 'nju', root: 'https://mirror.nju.edu.cn/', trees: Object.values(trees) },
  { id: 'ustc', root: 'https://mirrors.ustc.edu.cn/', trees: [ubuntu, debian, fedora, rocky, arch] },
  { id: 'tuna', root: 'https://mirrors.tuna.tsinghua.edu.cn/', trees: [fedora, arch, alpine] },
]

/** Whether a mirror has an image. For `other`, whether mirrors of it exist at all. */
export const mirrorHasImage = (id: string, { builds }: CloudImage): boolean =>
  builds !== null && mirrorsFor(id, '/').some((mirror) => urlOnMirror(mirror, builds.url) !== null)

/** The layouts to try: the address of an `other` mirror may be its root, or its copy of one vendor's directory. */
export function mirrorsFor(id: string, address = ''): Mirror[] {
  if (id !== 'other') return imageMirrors.filter((mirror) => mirror.id === id)
  const root = address.replace(/\/?$/, '/')
  const all = Object.values(trees)
  return [
    { id, root, trees: all },
    { id, root, trees: all.map(([vendor]) => [vendor, '']) },
  ]
}

/** The URL of a vendor's file or directory on a mirror, or null if it has none. */
export function urlOnMirror(mirror: Mirror, url: string): string | null {
  const tree = mirror.trees.find(([vendor]) => url.startsWith(vendor))
  return tree ? mirror.root + tree[1] + url.slice(tree[0].length) : null
}

/** The same for a build. Mirrors lag by hours, so a permanent URL there may not match the vendor's checksum. */
export function mirrorUrlOf(id: string, { url, build }: { url: string; build: string | null }): string | null {
  const [mirror] = mirrorsFor(id)
  return mirror && build !== null ? urlOnMirror(mirror, url) : null
}
