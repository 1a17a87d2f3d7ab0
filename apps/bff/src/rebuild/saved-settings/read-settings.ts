import type { ClusterState } from '@steward/cluster-state'
import type { SaveFailure } from '@steward/contracts'
import {
  guestConfigPath,
  maskPasswords,
  parseNodeReport,
  type NodeReport,
  type SavedGuest,
  type SavedSettings,
  missingSecretsOf,
} from '@steward/pve-format'
import { isNodeFile, parseNodeFiles, type PveReader } from '@steward/runbooks'
import { backupVerdict } from '@steward/verdicts'
import type { NodeInstallation } from '../../data/store/tables/saved-settings.ts'
import { findOwnLocation } from '../../clusters/own-location.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { guestReads, nodeReads, recordReplies, type Reads } from './record-replies.ts'
import { completeGuestFiles, type SecretSources } from '../installations/secrets.ts'
import { isReportTooHeavy, readWithoutReport } from './without-report.ts'

type Reader = Pick<PveReader, 'get'>
type Poller = Pick<ClusterPoller, 'clusterState' | 'gathered' | 'readings'>

export class SaveRefused extends Error {
  readonly reason: SaveFailure['reason']

  constructor(reason: SaveFailure['reason'], detail: string) {
    super(detail)
    this.reason = reason
  }
}

/** Not the list of processes, whose arguments may hold passwords, nor the subscription key. */
const usefulOutput =
  /^(ip |ethtool |findmnt|df |lsblk|ls -l \/dev\/disk|pvs|lvs|vgs|zpool|zfs list|proxmox-boot-tool|lspci|pveversion|pvesm status)/

/** The report asks every storage, and would block one of the node's three workers. Stalled metrics are the first sign. */
export function findHangingStorage(
  { storages, nodes }: Pick<ClusterState, 'storages' | 'nodes'>,
  node: string,
): string | null {
  const hanging = [...storages.values()].find((row) => row.node === node && row.fault?.reason === 'hangs')
  return hanging?.storage ?? (nodes.get(node)?.stalledSince ? 'pvestatd' : null)
}

export async function readReport(pve: Reader, node: string): Promise<NodeReport> {
  const { files, outputs, failed } = parseNodeReport(await pve.get('/nodes/{node}/report', { node }))
  const fstab = files['/etc/fstab']
  const useful = Object.entries(outputs).filter(([command]) => usefulOutput.test(command))
  return {
    files: { ...files, ...(fstab && { '/etc/fstab': maskPasswords(fstab) }) },
    outputs: Object.fromEntries(useful.map(([command, text]) => [command, maskPasswords(text)])),
    failed: failed.filter((command) => usefulOutput.test(command) || /^(cat |output |====)/.test(command)),
  }
}

/** PVE prints failures into the report, and skips a directory that it cannot open without a word. */
export const gapsIn = (
  { files, failed }: NodeReport,
  guests: readonly Pick<SavedGuest, 'kind' | 'vmid'>[],
): string[] => [
  ...['/etc/hosts', '/etc/network/interfaces', ...guests.map(guestConfigPath)].filter((path) => !(path in files)),
  ...failed.filter((command) => !usefulOutput.test(command)),
]

/** PVE hides backups from Steward's token, so a storage's list is as old as the last sign-in of an administrator. */
export function unlistedBackups(
  { backupRecords, inputs }: ReturnType<Poller['gathered']>,
  vmid: number,
): SavedGuest['backups'] {
  const newest = new Map<string, number>()
  for (const { node, storage, results, startedAt } of backupRecords.values()) {
    if (storage === null) continue
    const { read } = inputs.newestBackups
    const known = newest.get(storage) ?? (read.get(storage) ?? read.get(`${node}/${storage}`))?.readAt ?? 0
    if (startedAt > known && results.some((result) => result.vmid === vmid && result.isOk))
      newest.set(storage, startedAt)
  }
  return [...newest].map(([storage, takenAt]) => ({ volid: `${storage}:`, takenAt }))
}

export function guestsOf(poller: Poller, node: string): SavedGuest[] {
  const { backups } = poller.gathered()
  const listed = Map.groupBy([...backups.listings().values()].flat(), ({ vmid }) => vmid)
  return [...poller.clusterState().guests.values()]
    .filter((guest) => guest.node === node)
    .map(({ id, vmid, kind, name, state }) => ({
      vmid,
      kind,
      name: name ?? id,
      wasRunning: state === 'running',
      backups: (listed.get(vmid) ?? [])
        .filter((backup) => backupVerdict({ verified: backup.verified, ...backups.marksOf(backup) }).isGood)
        .map(({ volid, takenAt }) => ({ volid, takenAt }))
        .concat(unlistedBackups(poller.gathered(), vmid))
        .toSorted((a, b) => b.takenAt - a.takenAt),
    }))
}

/** While SSH access fails, the files keep their earlier content. */
function ownFiles(output: string | null, earlier: SavedSettings | null): Pick<SavedSettings, 'files' | 'unread'> {
  if (output === null) return { files: {}, unread: [] }
  const { files, unread, isWhole } = parseNodeFiles(output)
  if (isWhole) return { files, unread }
  const carried = Object.entries(earlier?.files ?? {}).filter(([path]) => isNodeFile(path))
  return { files: { ...Object.fromEntries(carried), ...files }, unread: [...unread, 'SSH'] }
}

function refuseWhileHanging(poller: Poller, node: string): void {
  const hanging = findHangingStorage(poller.clusterState(), node)
  if (hanging !== null) throw new SaveRefused('storage-hangs', hanging)
}

type Sources = SecretSources & {
  nodeFiles: () => Promise<string | null>
  poller: Poller
  earlier: SavedSettings | null
}
type Read = Omit<SavedSettings, 'installation' | 'savedAt'> & Pick<NodeInstallation, 'unreadSecrets'>

/** @throws SaveRefused rather than return settings that would displace better ones */
export async function readSettings(node: string, sources: Sources): Promise<Read> {
  const { pve, poller, earlier, nodeFiles, secretsReaderOf } = sources
  const permissions = await pve.get('/access/permissions')
  const may = (path: string, privilege: string) => hasPrivilegeAt(permissions, path, privilege)
  if (!may('/vms', 'VM.Audit')) throw new SaveRefused('forbidden', 'VM.Audit')
  const record = (reads: Reads) => recordReplies({ ...pve, may }, reads, earlier?.replies ?? {})
  refuseWhileHanging(poller, node)
  // Before the report: once that has timed out, the node's disks are not asked for a while.
  const ofNode = await record(nodeReads(node))
  refuseWhileHanging(poller, node)
  const whole = await readReport(pve, node).catch((error: unknown) => {
    if (isReportTooHeavy(error)) return null
    throw error
  })
  const guests = guestsOf(poller, node)
  const gaps = whole ? gapsIn(whole, guests) : []
  if (gaps.length > 0) throw new SaveRefused('incomplete', gaps.slice(0, 3).join(', '))
  const report = whole ?? (await readWithoutReport(pve, { node, guests, earlier, secretsReaderOf }))
  const completed = await completeGuestFiles({ node, guests, files: report.files, isReport: whole !== null }, sources)
  const missing = guests.flatMap((guest) =>
    missingSecretsOf(completed.files[guestConfigPath(guest)] ?? '').map(({ name }) => `${guest.vmid}: ${name}`),
  )
  const guestsWithFirewall = guests.filter(({ vmid }) => !whole || `/etc/pve/firewall/${vmid}.fw` in whole.files)
  const ofGuests = await record(guestReads(node, guestsWithFirewall))
  const carried = Object.entries(earlier?.outputs ?? {}).filter(([command]) => report.failed.includes(command))
  const bySsh = ownFiles(await nodeFiles(), earlier)
  const own = findOwnLocation(poller)
  return {
    node,
    version: (await pve.get('/nodes/{node}/version', { node })).version,
    clusterName: poller.readings().status?.find(({ type }) => type === 'cluster')?.name ?? null,
    files: whole ? { ...bySsh.files, ...completed.files } : { ...completed.files, ...bySsh.files },
    digests: completed.digests,
    unreadSecrets: completed.unread,
    outputs: { ...Object.fromEntries(carried), ...report.outputs },
    replies: { ...ofNode.replies, ...ofGuests.replies },
    unread: [...missing, ...report.failed, ...ofNode.unread, ...ofGuests.unread, ...bySsh.unread],
    ...(!whole && { withoutReport: earlier?.withoutReport ?? { lastAt: earlier?.savedAt ?? null } }),
    guests,
    ownVmid: own.node === node ? own.vmid : null,
  }
}
