import type { TranslatableMessage } from '@steward/contracts'
import { decodeBytes, reportOutput, type NodeReport, type SavedSettings } from '@steward/pve-format'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { nullIfRefused, type Context } from './context.ts'
import { readList } from './settings/lists.ts'
import { nameOfSource, sourceOfPath, type Source } from './storages/sources.ts'

/** What PVE's API sets in /etc/network/interfaces. */
const restoredOption =
  /^(?:auto|source|address|netmask|gateway|mtu|bridge.(?:ports|stp|fd|vlan.aware|vids)|bond.(?:slaves|miimon|mode|primary|xmit\S+)|vlan-\S+) |^iface .* (?:manual|static|loopback)$/

/** The lines of a file that a user may have added; for a kernel's command line, its words. */
function entriesIn(path: string, text: string): string[] {
  if (path.endsWith('/cmdline'))
    return text.split(/\s+/).filter((word) => !/^(?:$|BOOT_IMAGE=|initrd=|root=|boot=|ro$|quiet$)/.test(word))
  const lines = text.split('\n').map((line) => line.trim().replaceAll(/\s+/g, ' '))
  return lines.filter((line) => line !== '' && !line.startsWith('#'))
}

/** Positions instead of lines, because a run is not stored encrypted. `isCompared`: the new file could be read. */
export type FileDifference = { path: string; positions: number[]; isCompared: boolean }

export function compareFiles(saved: SavedSettings, report: NodeReport, mounted: readonly Source[]): FileDifference[] {
  function isHandled(path: string, line: string): boolean {
    if (path === '/etc/network/interfaces') return restoredOption.test(line)
    if (path !== '/etc/fstab') return false
    const target = line.split(' ')[1] ?? ''
    if (!/^\/(?!boot\b|proc$)/.test(target)) return true
    const source = sourceOfPath(saved, target)
    return source.kind === 'boot' || mounted.map(nameOfSource).includes(nameOfSource(source))
  }
  const isStandardSource = (path: string, text: string) =>
    path.startsWith('/etc/apt/') &&
    (text.match(/\w+:\/\/[^/\s]+/g) ?? []).every((url) => /\.(?:debian\.org|proxmox\.com)$/.test(url))
  return Object.entries(saved.files)
    .filter(
      ([path, text]) =>
        (!path.startsWith('/etc/pve/') || (saved.clusterName === null && /\/sdn\/.*\.cfg$/.test(path))) &&
        !isStandardSource(path, text),
    )
    .toSorted(([a], [b]) => a.localeCompare(b))
    .flatMap(([path, text]) => {
      const present = entriesIn(path, report.files[path] ?? '')
      const positions = entriesIn(path, text).flatMap((line, index) =>
        present.includes(line) || isHandled(path, line) ? [] : index,
      )
      const isCompared = path in report.files || /^\/etc\/(?:apt|network|pve)\//.test(path)
      return positions.length > 0 ? { path, positions, isCompared } : []
    })
}

export const linesOfDifference = ({ path, positions }: FileDifference, { files }: SavedSettings): string[] =>
  entriesIn(path, files[path] ?? '')
    .filter((_, index) => positions.includes(index))
    .map(decodeBytes)

/** What no part of the rebuild restores. */
export async function readLeftovers(context: Context): Promise<(TranslatableMessage | false)[]> {
  const { node, saved, former, installation, isMember } = context
  const [formerDns, dns] = await Promise.all(
    [former, installation].map(async (pve) => {
      const { dns1, dns2, dns3 } = (await pve.get('/nodes/{node}/dns', { node }).catch(nullIfRefused)) ?? {}
      return [dns1, dns2, dns3].filter(Boolean).join(', ')
    }),
  )
  const config = await former.get('/nodes/{node}/config', { node }).catch(nullIfRefused)
  const resources = isMember ? [] : await readList(former, 'ha')
  return [
    // The former server may have been a guest that is not back.
    Boolean(formerDns) && formerDns !== dns && say('rebuild.todo-dns', { names: formerDns ?? '' }),
    !isMember && Object.keys(config ?? {}).some((key) => key.startsWith('acme')) && say('rebuild.todo-acme'),
    resources.length > 0 && say('rebuild.todo-ha', { names: listNames(resources.map(({ id }) => id)) }),
    /^\s*device\s*\{/m.test(saved.files['/etc/pve/corosync.conf'] ?? '') && say('rebuild.todo-qdevice'),
    /^ceph: \d/m.test(reportOutput(saved, 'pveversion') ?? '') && say('rebuild.todo-ceph'),
    say(isMember ? 'rebuild.todo-unsaved-member' : 'rebuild.todo-unsaved'),
  ]
}
