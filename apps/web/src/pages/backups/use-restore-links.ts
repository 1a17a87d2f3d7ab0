import type { GuestBackup, GuestRow, StorageRow } from '@steward/contracts'
import { isStorageActive } from '@steward/verdicts'
import { useClusterId, useStorages } from '../../cluster/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'

/**
 * The two ways to restore a backup: as a new guest, which loses nothing, or in place of `guest`, which is null if it has
 * been removed. A way that is not offered is null.
 */
export function useRestoreLinks({ volid: archive, node, storage, formerVmid }: GuestBackup, guest: GuestRow | null) {
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const from = restoreNodeOf(useStorages().rows, { storage, listedBy: node, home: guest?.node })
  // A guest is only replaced by a backup with its own VMID.
  const mayReplace = guest !== null && !guest.template && formerVmid === undefined && offered.has('guest-restore')
  return {
    // The form's defaults suit most restores, and its plan leads back to it.
    asNew: offered.has('backup-restore')
      ? paths.askRun(cluster, { runbook: 'backup-restore', given: { archive, from }, step: 'plan' })
      : null,
    inPlace: mayReplace
      ? paths.planRun(
          cluster,
          toPlanSearch({ runbook: 'guest-restore', input: { vmid: guest.vmid, archive, from, over: true } }),
        )
      : null,
  }
}

/** The copy belongs beside its original. If that node is offline, any other can read a shared backup. */
export function restoreNodeOf(
  storages: readonly StorageRow[],
  { storage, listedBy, home }: { storage: string; listedBy: string; home: string | undefined },
): string {
  const nodes = storages.flatMap((row) =>
    row.storage === storage && row.shared && isStorageActive(row) ? row.node : [],
  )
  return nodes.find((node) => node === home) ?? (nodes.includes(listedBy) ? listedBy : (nodes[0] ?? listedBy))
}
