import { parseAclRoles, parseNodeInterface, type NodeReport } from '@steward/pve-format'
import type { BackupFile, CommandOutput, GuestNow, LiveTask, SnapshotNow, StuckNow } from '../pve-reader.ts'

export const now = Date.UTC(2026, 11, 20) / 1000
export const gib = 1024 ** 3
export const disk = 'fast:vm-101-disk-0'
export const password = 'correct horse'

export const stopped = { status: 'stopped', qmp: null, uptime: 0 } satisfies Partial<GuestNow>
export const managed = (state: string): Partial<GuestNow> => ({ ha: { managed: true, state } })

export const vmConfig = {
  name: 'web',
  scsi0: `${disk},size=8G`,
  net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
  memory: '1024',
}
export const containerConfig = { hostname: 'web', rootfs: `${disk},size=8G`, unprivileged: '1' }
/** The network card by which another guest with the same VMID and name is recognised. */
export const otherIdentity = { net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr0' }

/** Settings that occupy every slot of a kind. */
export const slots = (kind: string, count: number, line: string): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`${kind}${at}`, line]))

/** A backup of guest 101 from a day between 10 and 19 December. */
export const backup = (day: number, changes: Partial<BackupFile> = {}): BackupFile => ({
  volid: `nas:backup/vzdump-qemu-${changes.vmid ?? 101}-2026_12_${day}-00_00_00.vma.zst`,
  vmid: 101,
  takenAt: Date.UTC(2026, 11, day) / 1000,
  bytes: gib,
  protected: false,
  ...changes,
})
export const archive = backup(19).volid
export const file = (volid: string): BackupFile => backup(19, { volid })

export const task = (type: string, changes: Partial<LiveTask> = {}): LiveTask => ({
  upid: `UPID:alder:00000001:00000001:00000001:${type}:101:lena@pve:`,
  type,
  id: '101',
  user: 'lena@pve',
  startedAt: now - 3600,
  ...changes,
})

export const snapshot = (name: string, changes: Partial<SnapshotNow> = {}): SnapshotNow => ({
  name,
  parent: null,
  takenAt: now - 3600,
  memory: false,
  state: null,
  ...changes,
})

export const verdict = (name: string, ...missing: string[]): StuckNow => ({ verdict: name, params: {}, missing })
/** Outputs of different lengths have different digests. */
export const printed = (output: string): CommandOutput => ({
  node: 'alder',
  status: 0,
  output,
  digest: String(output.length).padStart(64, '0'),
})
export const nic = (iface: string, type: string, settings: object = {}): ReturnType<typeof parseNodeInterface> =>
  parseNodeInterface({ iface, type, active: 1, ...settings })

export const nodeNames = ['alder', 'beech', 'cedar'] as const
export const corosyncText = [
  'nodelist {',
  ...nodeNames.map((name, at) => `node {\nname: ${name}\nquorum_votes: 1\nring0_addr: 192.0.2.${at + 1}\n}`),
  '}\ntotem {\nconfig_version: 3\n}\n',
].join('\n')

/** PVE's access list for roles by path and holder, as versions store them. */
export const aclRows = (byPath: Record<string, Record<string, string>>): object[] =>
  Object.entries(byPath).flatMap(([path, lines]) =>
    Object.entries(lines).flatMap(([ugid, line]) =>
      [...parseAclRoles(line)].map(([roleid, isInherited]) => ({ path, ugid, roleid, propagate: Number(isInherited) })),
    ),
  )

export const printMounts = (...mounts: string[]): string =>
  ['TARGET SOURCE FSTYPE', '/ /dev/mapper/pve-root ext4', ...mounts]
    .map((line) => `${line.replace(/^\S+/, (path) => path.padEnd(20))} OPTIONS`)
    .join('\n')
export const reportWithMounts = (...mounts: string[]): NodeReport => ({
  files: {},
  outputs: { 'findmnt --ascii': printMounts(...mounts) },
  failed: [],
})
