import type { TranslatableMessage } from '@steward/contracts'
import { membersOfPool } from '@steward/verdicts/disks'
import { onNodes } from '../channel/manual-step.ts'
import { block, defineRunbook, listChecks, noImpact } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { shellLine } from '../shell-words.ts'
import { touched } from '../touched.ts'
import { hasDamagedData, PoolInput, whyPoolIsBusy } from './pool-state.ts'
import { readPool } from '../shared/node/disk-layout.ts'
import { diskLocks, diskPermissions } from './target.ts'

async function isClear({ node, pool }: PoolInput, pve: PveReader): Promise<boolean> {
  const found = await readPool(pve, node, pool)
  return found !== null && !membersOfPool(found).some(({ hasErrors }) => hasErrors)
}

/** ZFS keeps its error counters after their cause has gone. They are evidence, so only the user resets them. */
export const zfsClearErrors = defineRunbook<PoolInput, { obstacle: TranslatableMessage | null; isDamaged: boolean }>({
  id: 'zfs-clear-errors',
  changes: ['disk-pools'],
  input: PoolInput.describe('Reset the error counters of a ZFS pool'),
  async read(input, pve) {
    const found = await readPool(pve, input.node, input.pool)
    return { obstacle: whyPoolIsBusy(input, found), isDamaged: hasDamagedData(found) }
  },
  title: (input) => say('zfs-clear.title', input),
  checks: (input, { obstacle, isDamaged }) =>
    listChecks(
      obstacle && block('pool', obstacle, 'node-disks'),
      isDamaged && block('data', say('zfs.damaged', input)),
    ),
  locks: ({ node, pool }) => diskLocks(node, [pool]),
  steps: (input) => [
    {
      id: 'clear',
      title: say('zfs-clear.title', input),
      act: {
        kind: 'person',
        touches: [touched.node(input.node, 'storage')],
        noEffects: 'resets only the error counters',
        says: say('zfs-clear.says'),
        risk: say('zfs-clear.risk'),
        commands: [onNodes([input.node], [shellLine(['zpool', 'clear', input.pool])])],
      },
      isAlreadyDone: (pve) => isClear(input, pve),
      verify: async (pve) => ((await isClear(input, pve)) ? null : say('zfs-clear.still', input)),
      undo: { notPossible: say('zfs-clear.risk') },
    },
  ],
  impact: () => ({ ...noImpact, says: say('zfs-clear.says') }),
  next: (input) => [{ title: say('zfs-scrub.title', input), runbook: 'zfs-scrub', input }],
  permissions: diskPermissions.slice(0, 2),
})
