// oxlint-disable steward/inline-text -- the mirrors have their own names in every language
/** A mirror of Debian's packages, and possibly of Proxmox's. */
export type PackageMirror = { id: string; name: string; debian: string; security: string; pve: string }

const proxmox = 'http://download.proxmox.com/debian/pve'
const university = (id: string, name: string, host: string): PackageMirror => ({
  id,
  name,
  debian: `https://${host}/debian`,
  security: `https://${host}/debian-security`,
  pve: `https://${host}/proxmox/debian/pve`,
})

/** The only mirrors whose speed is measured. Users cannot add others. */
export const packageMirrors: readonly PackageMirror[] = [
  {
    id: 'official',
    name: 'Debian, Proxmox',
    debian: 'http://deb.debian.org/debian',
    security: 'http://security.debian.org/debian-security',
    pve: proxmox,
  },
  university('tuna', 'TUNA 清华大学', 'mirrors.tuna.tsinghua.edu.cn'),
  university('ustc', 'USTC 中国科学技术大学', 'mirrors.ustc.edu.cn'),
  university('bfsu', 'BFSU 北京外国语大学', 'mirrors.bfsu.edu.cn'),
  // Aliyun does not mirror Proxmox's packages.
  { ...university('aliyun', 'Aliyun 阿里云', 'mirrors.aliyun.com'), pve: proxmox },
]

/** The URL of the index file that every mirror has, and that each `apt-get update` fetches. */
export const mirrorIndexUrl = ({ debian }: PackageMirror): string => `${debian}/dists/stable/InRelease`
