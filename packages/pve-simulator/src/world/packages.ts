import type { PackageDescription, PveVersion } from './description.ts'
import type { Node } from './node.ts'
import type { World } from './world.ts'

const on92 = {
  'proxmox-ve': '9.2.0',
  'pve-manager': '9.2.11',
  'qemu-server': '9.2.6',
  'pve-container': '6.1.10',
  'pve-cluster': '9.1.6',
  'libpve-storage-perl': '9.1.7',
}

const packageVersions: Readonly<Record<PveVersion, typeof on92>> = {
  '9.3': {
    'proxmox-ve': '9.3.0',
    'pve-manager': '9.3.1',
    'qemu-server': '9.2.26',
    'pve-container': '6.1.30',
    'pve-cluster': '9.1.17',
    'libpve-storage-perl': '9.1.26',
  },
  '9.2': on92,
  '9.1': on92,
  '8.4': {
    'proxmox-ve': '8.4.0',
    'pve-manager': '8.4.21',
    'qemu-server': '8.4.10',
    'pve-container': '5.3.5',
    'pve-cluster': '8.1.3',
    'libpve-storage-perl': '8.3.8',
  },
}

/** The versions of PVE's own packages before any update. */
export const packageVersionsOf = ({ pve }: Pick<World, 'pve'>): typeof on92 => packageVersions[pve]

export const initialQemuOf = ({ pve }: Pick<World, 'pve'>): string => (pve === '8.4' ? '9.2.0-7' : '10.0.13-1')

/** A VM keeps the QEMU with which it was started, and reports it without the package's revision. */
export const runningQemuOf = (world: Pick<World, 'pve'>, node: Node, startedAt: number): string =>
  (node.qemuUpdates.findLast(({ at }) => at <= startedAt)?.version ?? initialQemuOf(world)).replace(/-.*/, '')

export function installPackage(world: Pick<World, 'now'>, node: Node, name: string, version: string): void {
  node.installed.set(name, version)
  node.nextKernel = /^proxmox-kernel-(\d.*-pve)/.exec(name)?.[1] ?? node.nextKernel
  if (name === 'pve-qemu-kvm') node.qemuUpdates.push({ at: world.now(), version })
}

/** Simulates `apt-get dist-upgrade`, and returns its output. A new kernel waits for the next boot. */
export function installUpdates(world: Pick<World, 'now'>, node: Node): string[] {
  const log = node.updates.flatMap(({ Package, Version, changed }) => [
    `Setting up ${Package} (${Version}) ...`,
    ...(changed === undefined ? [] : keepsOld(changed)),
  ])
  for (const { Package, Version } of node.updates) installPackage(world, node, Package, Version)
  node.updates = []
  return log
}

/** dpkg's output when it keeps a modified configuration file (src/main/configure.c). */
const keepsOld = (file: string): string[] => [
  `Configuration file '${file}'`,
  ' ==> Modified (by you or by a script) since installation.',
  ' ==> Package distributor has shipped an updated version.',
  ' ==> Keeping old config file as default.',
]

/** A package's changelog as Debian's and Proxmox's servers provide it: all entries, newest first. */
export function changelogOf({ Package, Version, OldVersion, changes = ['new build'] }: PackageDescription): string {
  const entry = (version: string, lines: readonly string[], day: string) =>
    [
      `${Package} (${version}) trixie; urgency=medium`,
      '',
      ...lines.map((line) => `  * ${line}`),
      '',
      ` -- Package Support <support@example.org>  ${day}`,
      '',
    ].join('\n')
  return [
    entry(Version, changes, 'Tue, 15 Dec 2026 10:12:31 +0100'),
    ...(OldVersion === undefined
      ? []
      : [entry(OldVersion, ['fix CVE-2024-0001 of long ago'], 'Mon, 02 Nov 2026 09:00:00 +0100')]),
  ].join('\n')
}
