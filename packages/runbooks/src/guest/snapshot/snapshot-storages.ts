import type { GuestKind, TranslatableMessage } from '@steward/contracts'
import { parseDisks, type Disk } from '@steward/pve-format'
import type { FormContext } from '../../form/field-types.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'

/** Keys of the disks that prevent a snapshot. `ofNode`: bind mounts and host disks, which no move can help. */
export type SnapshotObstacles = { unable: readonly string[]; ofNode: readonly string[] }

const ofFiles = new Set(['dir', 'nfs', 'cifs', 'cephfs'])
const without = new Set(['lvm', 'iscsi', 'iscsidirect'])
const notCopied: ReadonlySet<string> = new Set(['cdrom', 'cloudinit', 'unused'])

const hasNone = (volid: string, kind: string | null) =>
  (ofFiles.has(kind ?? '') || without.has(kind ?? '')) && !volid.endsWith('.qcow2')

function obstaclesIn(all: readonly Disk[], kindOf: (storage: string) => string | null): SnapshotObstacles {
  const disks = all.filter(({ role }) => !notCopied.has(role))
  return {
    unable: disks.flatMap(({ key, volume, storage }) =>
      storage !== null && hasNone(volume, kindOf(storage)) ? [key] : [],
    ),
    ofNode: disks.flatMap(({ key, volume }) => (volume.startsWith('/') ? [key] : [])),
  }
}

export async function readSnapshotObstacles(
  { node }: GuestNow,
  disks: readonly Disk[],
  pve: PveReader,
): Promise<SnapshotObstacles> {
  const storages = await pve.storage.on(node)
  return obstaclesIn(disks, (id) => storages.find(({ storage }) => storage === id)?.kind ?? pve.storage.kind(node, id))
}

/** Explains which disks prevent a snapshot; null if no disk does. */
export function snapshotObstacleMessage(
  kind: GuestKind,
  { unable, ofNode }: SnapshotObstacles,
): TranslatableMessage | null {
  if (ofNode.length > 0)
    return say(kind === 'lxc' ? 'snapshot.not-able-bind' : 'snapshot.not-able-host', { disks: ofNode.join(', ') })
  return unable.length > 0 ? say('snapshot.not-able-disks', { disks: unable.join(', ') }) : null
}

/** Why the form's guest cannot have a snapshot, so that the form can say so when it opens. */
export function whyNoSnapshot({ guest, config, storages }: FormContext): TranslatableMessage | null {
  const kinds = new Map(storages.filter(({ node }) => node === guest?.node).map((row) => [row.storage, row.kind]))
  return snapshotObstacleMessage(
    guest?.kind ?? 'qemu',
    obstaclesIn(parseDisks(config ?? {}), (id) => kinds.get(id) ?? null),
  )
}
