/** A mirror, with the vendor URL prefixes that it replaces. */
export type Mirror = { id: string; trees: readonly (readonly [vendor: string, mirror: string])[] }

const ubuntu = 'https://cloud-images.ubuntu.com/'
const debian = 'https://cloud.debian.org/images/cloud/'
const fedora = 'https://dl.fedoraproject.org/pub/fedora/linux/'
const rocky = 'https://dl.rockylinux.org/pub/rocky/'
const almalinux = 'https://repo.almalinux.org/almalinux/'
const arch = 'https://geo.mirror.pkgbuild.com/images/'
const alpine = 'https://dl-cdn.alpinelinux.org/alpine/'

export const imageMirrors: readonly Mirror[] = [
  {
    id: 'nju',
    trees: [
      [ubuntu, 'https://mirror.nju.edu.cn/ubuntu-cloud-images/'],
      [debian, 'https://mirror.nju.edu.cn/debian-cdimage/cloud/'],
      [fedora, 'https://mirror.nju.edu.cn/fedora/'],
      [rocky, 'https://mirror.nju.edu.cn/rocky/'],
      [almalinux, 'https://mirror.nju.edu.cn/almalinux/'],
      [arch, 'https://mirror.nju.edu.cn/archlinux/images/'],
      [alpine, 'https://mirror.nju.edu.cn/alpine/'],
    ],
  },
  {
    id: 'ustc',
    trees: [
      [ubuntu, 'https://mirrors.ustc.edu.cn/ubuntu-cloud-images/'],
      [debian, 'https://mirrors.ustc.edu.cn/debian-cdimage/cloud/'],
      [fedora, 'https://mirrors.ustc.edu.cn/fedora/'],
      [rocky, 'https://mirrors.ustc.edu.cn/rocky/'],
      [arch, 'https://mirrors.ustc.edu.cn/archlinux/images/'],
    ],
  },
  {
    id: 'tuna',
    trees: [
      [fedora, 'https://mirrors.tuna.tsinghua.edu.cn/fedora/'],
      [arch, 'https://mirrors.tuna.tsinghua.edu.cn/archlinux/images/'],
      [alpine, 'https://mirrors.tuna.tsinghua.edu.cn/alpine/'],
    ],
  },
]

/**
 * Returns the URL of the same file on a mirror, or null if it has none. Mirrors lag by hours, so a permanent URL there
 * may not match the vendor's checksum.
 */
export function mirrorUrlOf(id: string, { url, build }: { url: string; build: string | null }): string | null {
  if (build === null) return null
  const tree = imageMirrors.find((mirror) => mirror.id === id)?.trees.find(([vendor]) => url.startsWith(vendor))
  return tree ? tree[1] + url.slice(tree[0].length) : null
}
