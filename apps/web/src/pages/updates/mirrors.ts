import type { PackageMirror } from '@steward/images'

export type SourceForm = 'sources' | 'list'
export type SourceFile = { path: string; text: string }

/** Both files that a node without a subscription needs. `release`: that of PVE, which is based on one of Debian. */
export function sourceFiles({ debian, security, pve }: PackageMirror, release: string, form: SourceForm): SourceFile[] {
  const suite = release.startsWith('8') ? 'bookworm' : 'trixie'
  const parts = 'main contrib non-free-firmware'
  const folder = '/etc/apt/sources.list.d'
  if (form === 'list')
    return [
      {
        path: '/etc/apt/sources.list',
        text: [
          `deb ${debian} ${suite} ${parts}`,
          `deb ${debian} ${suite}-updates ${parts}`,
          `deb ${security} ${suite}-security ${parts}`,
        ].join('\n'),
      },
      { path: `${folder}/proxmox.list`, text: `deb ${pve} ${suite} pve-no-subscription` },
    ]
  const stanza = (uri: string, suites: string, components: string, keyring: string) =>
    [
      'Types: deb',
      `URIs: ${uri}`,
      `Suites: ${suites}`,
      `Components: ${components}`,
      `Signed-By: /usr/share/keyrings/${keyring}-archive-keyring.gpg`,
    ].join('\n')
  return [
    {
      path: `${folder}/debian.sources`,
      text: [
        stanza(debian, `${suite} ${suite}-updates`, parts, 'debian'),
        stanza(security, `${suite}-security`, parts, 'debian'),
      ].join('\n\n'),
    },
    { path: `${folder}/proxmox.sources`, text: stanza(pve, suite, 'pve-no-subscription', 'proxmox') },
  ]
}
