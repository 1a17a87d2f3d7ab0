import { onNodes } from '../../channel/manual-step.ts'
import { provenByReceipt } from '../../channel/receipt.ts'
import { createSafetyContext } from '../../effects/result.ts'
import { isInSnapshot, storedDisks } from '../../effects/stored-disks.ts'
import { datasetOf, listSnapshotsCommand } from '../../effects/zfs-snapshots.ts'
import type { GuestNow, PveReader, SnapshotNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { receiptCommand, shellWord } from '../../shell-words.ts'
import type { Step } from '../../step.ts'
import { touched } from '../../touched.ts'

/** The datasets that a rollback to this snapshot affects. */
export async function readRollbackDatasets(guest: GuestNow, name: string, pve: PveReader): Promise<string[]> {
  const disks = await storedDisks(await pve.guest.snapshotConfig(guest, name), createSafetyContext(pve), isInSnapshot)
  // A child run gets the storages of the last poll, which may lack a new one.
  const traits = await pve.safety.storageTraits({ isFresh: true })
  return disks.flatMap((disk) => datasetOf({ ...disk, traits: traits.get(disk.storage) }) ?? [])
}

type Rollback = { name: string; datasets: readonly string[]; snapshots: readonly SnapshotNow[] }

/** The line only reaches its receipt if, apart from PVE's own snapshots, the wanted one is the newest of each dataset. */
export function rollbackCheckStep(guest: GuestNow, { name, datasets, snapshots }: Rollback): Step {
  const others = snapshots.flatMap((snapshot) => (snapshot.name === name ? [] : snapshot.name)).toSorted()
  const ofPve = shellWord(`@(${['__replicate_.*', ...others].join('|')})$`)
  const lines = datasets.flatMap((dataset) => {
    const newest = `${listSnapshotsCommand(dataset)} | grep -vE ${ofPve} | tail -n 1`
    return [newest, `${newest} | grep -q ${shellWord(`@${name}$`)}`]
  })
  const receipt = `rollback-check-${guest.vmid}`
  return {
    id: 'check-zfs',
    title: say('snapshot.step-check-zfs'),
    act: {
      kind: 'person',
      touches: [touched.guest(guest)],
      noEffects: 'only lists snapshots',
      says: say('snapshot.check-zfs', { snapshot: name }),
      commands: [onNodes([guest.node], [...lines, receiptCommand(receipt)])],
    },
    ...provenByReceipt(guest.node, receipt),
    undo: 'nothing-to-undo',
  }
}
