/** Sizes are in bytes. null stands for what the listing does not have. */
export type ZfsSnapshot = {
  name: string
  takenAt: number | null
  /** What it holds alone. */
  bytes: number | null
  /** ZFS refuses to destroy a snapshot with a hold, and so the volume too. */
  isHeld: boolean
}

/** A file system or a volume. Sizes are in bytes. null stands for what the listing does not have. */
export type ZfsDataset = {
  name: string
  /** Includes its children, and the next three. */
  usedBytes: number | null
  ownBytes: number | null
  snapshotBytes: number | null
  /** The part of its reservation that is not written yet. */
  reservedBytes: number | null
  hasReservation: boolean | null
  /** Since its newest snapshot. */
  writtenBytes: number | null
  mountPoint: string | null
  /** Oldest first. */
  snapshots: ZfsSnapshot[]
}

/** The properties that `parseZfsDatasets` expects. */
export const zfsColumns =
  'name,used,usedbysnapshots,usedbyrefreservation,usedbydataset,refreservation,written,userrefs,creation,mountpoint'

const numberIn = (word = ''): number | null => (/^\d{1,18}$/.test(word) ? Number(word) : null)
const mountPointIn = (word = ''): string | null => (word.startsWith('/') ? word : null)

function datasetOf([name = '', ...words]: readonly string[]): ZfsDataset {
  const [used, snapshots, reserved, own, reservation, written] = words
  return {
    name,
    usedBytes: numberIn(used),
    ownBytes: numberIn(own),
    snapshotBytes: numberIn(snapshots),
    reservedBytes: numberIn(reserved),
    hasReservation: reservation === undefined ? null : (numberIn(reservation) ?? 0) > 0,
    writtenBytes: numberIn(written),
    mountPoint: mountPointIn(words[8]),
    snapshots: [],
  }
}

/** The output of `zfs list -Hp -o` with `zfsColumns`. Other lines, such as warnings, are left out. */
export function parseZfsDatasets(output: string): ZfsDataset[] {
  const datasets = new Map<string, ZfsDataset>()
  for (const line of output.split(/\r?\n/)) {
    const words = line.split('\t')
    const [, name, snapshot] = /^([A-Za-z][\w.:/ -]*)(?:@([\w.: -]+))?$/.exec(words[0] ?? '') ?? []
    if (name === undefined || (snapshot === undefined && numberIn(words[1]) === null)) continue
    const known = datasets.get(name) ?? datasetOf([name])
    datasets.set(name, snapshot === undefined ? { ...datasetOf(words), snapshots: known.snapshots } : known)
    if (snapshot !== undefined)
      known.snapshots.push({
        name: snapshot,
        bytes: numberIn(words[1]),
        isHeld: (numberIn(words[7]) ?? 0) > 0,
        takenAt: numberIn(words[8]),
      })
  }
  return [...datasets.values()]
}

/** A size as ZFS rounds it, such as `3M`, `1.21G` or `0B`. */
export function parseZfsSize(text = ''): number | null {
  const [, amount, unit = 'B'] = /^(\d{1,18}(?:[.,]\d+)?)([BKMGTPE])?$/.exec(text) ?? []
  return amount === undefined ? null : Math.round(Number(amount.replace(',', '.')) * 1024 ** 'BKMGTPE'.indexOf(unit))
}

/** The table of a plain `zfs list`, which is in a node's report. It has no snapshots. */
export const parseZfsTable = (output: string): ZfsDataset[] =>
  output.split(/\r?\n/).flatMap((line) => {
    const [, name, used, own, mountPoint] = /^(\S+(?: \S+)*) {2,}(\d\S*) +\S+ +(\d\S*) +(\S.*)$/.exec(line) ?? []
    if (name === undefined) return []
    const sizes = { usedBytes: parseZfsSize(used), ownBytes: parseZfsSize(own) }
    return { ...datasetOf([name]), ...sizes, mountPoint: mountPointIn(mountPoint?.trimEnd()) }
  })

/** The volume of a guest that a dataset or a path belongs to, by PVE's names (pve-storage: ZFSPoolPlugin.pm). */
export function guestVolumeIn(path: string): { volume: string; vmid: number } | null {
  const [, volume, vmid] = /\/((?:vm|subvol|base|basevol)-(\d{3,9})-[\w.-]+)(?:[/:@]|$)/.exec(path) ?? []
  return volume === undefined ? null : { volume, vmid: Number(vmid) }
}

/** A damaged file, or a damaged volume as `DATASET:<0x1>`. `vmid` is null for what belongs to no guest. */
export type ZfsDamage = { path: string; vmid: number | null; isInSnapshot: boolean }

/** The list at the end of `zpool status -v`; null if the output has none. */
export function parseZfsDamage(output: string): ZfsDamage[] | null {
  const [, list] = output.split(/^errors: Permanent errors have been detected in the following files:$/m)
  return (
    list
      ?.split('\n')
      .flatMap((line) => line.trim() || [])
      .map((path) => ({ path, vmid: guestVolumeIn(path)?.vmid ?? null, isInSnapshot: /^[^/][^:]*@/.test(path) })) ??
    null
  )
}
