import type { TranslatableMessage } from '@steward/contracts'
import { onNodes } from '../../channel/manual-step.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { shellLine } from '../../shell-words.ts'
import type { Step } from '../../step.ts'
import { touched } from '../../touched.ts'
import { readDatasets } from './datasets.ts'

/** Snapshots of another tool, oldest first. */
export type ForeignSnapshots = { dataset: string; names: readonly string[] }

/** A terminal takes lines of up to 4,096 characters, and a name such as sanoid's has about 40. */
export const maxDestroyedSnapshots = 80

export const describeForeignSnapshots = ({ dataset, names }: ForeignSnapshots): TranslatableMessage =>
  say('zfs-snapshots.named', { dataset, count: names.length, names: names.join(', ') })

/**
 * Never over SSH: anyone with Steward's key could then erase the owner's history. The command lists each snapshot,
 * because a range would include those that were taken after the plan, or by PVE.
 */
export function destroySnapshotsStep(node: string, { dataset, names }: ForeignSnapshots): Step {
  async function whatIsLeft(pve: PveReader): Promise<TranslatableMessage | null> {
    const listed = await readDatasets(pve, { node, of: dataset, withSnapshots: true })
    if (!listed) return say('zfs-snapshots.unlisted', { node })
    const left = listed.find(({ name }) => name === dataset)?.snapshots.find(({ name }) => names.includes(name))
    return left ? say('zfs-snapshots.still-there', { snapshot: `${dataset}@${left.name}` }) : null
  }
  return {
    id: 'zfs-snapshots',
    title: say('zfs-snapshots.step', { count: names.length, dataset }),
    act: {
      kind: 'person',
      touches: [touched.node(node, 'storage')],
      noEffects: 'the current data stays, and the plan names each snapshot',
      says: say('zfs-snapshots.says'),
      risk: say('safety.zfs-costs'),
      commands: [onNodes([node], [shellLine(['zfs', 'destroy', `${dataset}@${names.join(',')}`])])],
    },
    deletes: names.map((name) => `${dataset}@${name}`),
    isAlreadyDone: async (pve) => (await whatIsLeft(pve)) === null,
    verify: whatIsLeft,
    undo: { notPossible: say('snapshot.undo-delete') },
  }
}
